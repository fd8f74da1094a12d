package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.migration.SchemaHistory;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCodec;
import dev.hedgerow.schema.RowDefinition.NextNumbers;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaLineage;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * A secondary index of the schema versions of a graph, so that a plan reads only those that matter
 * to it. It has the numbers that are taken, the parts that some version has dropped, and the
 * versions that define a part, by the hash of its name. Users of the index verify what they find.
 *
 * <p>The transaction that writes a version also indexes it. Versions that the index lacks, the
 * first one and those of earlier builds, are indexed in memory until then. Not thread-safe.
 */
final class SchemaIndex {
    /** In place of a type, the graph; in place of a property, the type. */
    private static final int WHOLE = 0;

    private final GraphId graph;
    private final IntFunction<Schema> versions;
    private final Reader reader;
    private final NavigableMap<Key, Tuple> unwritten = new TreeMap<>();
    private final int newest;
    private int nextType;

    SchemaIndex(GraphId graph, IntFunction<Schema> versions, Reader reader) {
        this.graph = graph;
        this.versions = versions;
        this.reader = reader;
        newest = SchemaVersions.newest(reader, graph);
        Optional<Tuple> head = numbers(WHOLE);
        nextType = head.map(each -> (int) each.number(1)).orElse(0);
        if (head.isEmpty() && schema(newest).isOpen()) {
            // an open schema drops no part, and has continued the numbers of all versions before
            add(schema(newest), List.of());
            return;
        }
        int indexed = head.map(each -> (int) each.number(0)).orElse(0);
        for (int version = indexed + 1; version <= newest; version++) {
            add(schema(version), SchemaVersions.parents(reader, graph, version));
        }
    }

    /** Writes a version that was made from one or two others, in the transaction that it reads. */
    void write(Transaction tx, Schema schema, List<Integer> parents) {
        add(schema, parents);
        unwritten.forEach(tx::put);
        SchemaVersions.write(tx, graph, schema, parents);
    }

    private Schema schema(int version) {
        return versions.apply(version);
    }

    private static Stream<EntityType> types(Schema schema) {
        return Stream.concat(schema.nodes().stream(), schema.edges().stream());
    }

    private void add(Schema schema, List<Integer> parents) {
        nextType = Math.max(nextType, schema.nextNumber());
        unwritten.put(GraphKeys.schemaNumbers(graph, WHOLE), Tuple.of(schema.version(), nextType));
        if (parents.isEmpty()) {
            if (schema.isOpen()) {
                types(schema).forEach(type -> addNumbers(type, new BitSet()));
            }
            return;
        }
        for (int parent : parents) {
            types(schema(parent)).forEach(old -> addDropped(old, schema.find(old.number())));
        }
        Schema parent = schema(parents.getFirst());
        types(schema)
                .forEach(type -> {
                    Optional<EntityType> old = parent.find(type.number());
                    if (old.filter(each -> each.shape().next().equals(type.shape().next()))
                            .isEmpty()) {
                        addNumbers(type, new BitSet());
                    }
                    if (!schema.isOpen()
                            && !old.map(SchemaIndex::definition)
                                    .equals(Optional.of(definition(type)))) {
                        addDefinitions(schema.version(), old, type);
                    }
                });
    }

    private void addDropped(EntityType old, Optional<EntityType> now) {
        var dropped = new BitSet();
        dropped.set(WHOLE, now.isEmpty());
        for (Property each : old.properties()) {
            dropped.set(
                    each.number(), now.flatMap(type -> type.shape().find(each.number())).isEmpty());
        }
        if (!dropped.isEmpty()) {
            addNumbers(old, dropped);
        }
    }

    private void addNumbers(EntityType type, BitSet dropped) {
        NextNumbers next = next(type);
        dropped.or(dropped(type.number()));
        unwritten.put(
                GraphKeys.schemaNumbers(graph, type.number()),
                Tuple.of(next.property(), next.constraint(), dropped.toByteArray()));
    }

    /** Equal definitions share an entry, however many branches have them. */
    private void addDefinitions(int version, Optional<EntityType> old, EntityType type) {
        define(
                name(type),
                Tuple.of(type.number(), definition(type).toString().hashCode()),
                version);
        for (Property property : old.isEmpty() ? List.<Property>of() : type.properties()) {
            Optional<Property> before = old.get().shape().find(property.number());
            List<Integer> rules = rules(type, property);
            if (!before.equals(Optional.of(property))
                    || !rules.equals(rules(old.get(), property))) {
                Tuple definition = Tuple.of(property.number(), rules.hashCode());
                // under its old name too, which no longer means this number
                Stream.concat(Stream.of(property), before.stream())
                        .forEach(each -> define(name(type.number(), each), definition, version));
            }
        }
    }

    private static List<?> definition(EntityType type) {
        return List.of(
                type.declaredName(),
                type.properties(),
                type.constraints(),
                type.annotations(),
                switch (type) {
                    case NodeType node -> node.interfaces();
                    case EdgeType edge -> edge.rules();
                });
    }

    private static List<Integer> rules(EntityType type, Property property) {
        return type.constraints().stream()
                .filter(rule -> rule.properties().contains(property.number()))
                .map(Constraint::number)
                .toList();
    }

    private void define(Tuple name, Tuple definition, int version) {
        unwritten.put(GraphKeys.schemaDefinition(graph, name, definition), Tuple.of(version));
    }

    private static Tuple name(EntityType type) {
        List<String> properties = type.properties().stream().map(Property::name).sorted().toList();
        return Tuple.of(WHOLE, type.declaredName(), properties.hashCode());
    }

    private static Tuple name(int type, Property property) {
        var filler = new TreeMap<String, Object>();
        property.filler().ifPresent(value -> filler.put("", value));
        return Tuple.of(
                type, property.name(), Arrays.hashCode(RowCodec.encodeByName(filler).encode()));
    }

    private Optional<Tuple> numbers(int type) {
        Key key = GraphKeys.schemaNumbers(graph, type);
        return Optional.ofNullable(unwritten.get(key)).or(() -> reader.get(key).map(Entry::tuple));
    }

    private NextNumbers next(EntityType type) {
        return numbers(type.number())
                .map(each -> new NextNumbers((int) each.number(0), (int) each.number(1)))
                .orElse(NextNumbers.FIRST)
                .max(type.shape().next());
    }

    /** The properties of a type that any version has dropped, and bit 0 if one dropped the type. */
    BitSet dropped(int type) {
        return numbers(type).map(each -> BitSet.valueOf(each.bytes(2))).orElseGet(BitSet::new);
    }

    private List<Schema> defining(Tuple name) {
        KeyRange range = GraphKeys.schemaDefinitions(graph, name);
        var numbers = new TreeSet<Integer>();
        reader.stream(range).forEach(entry -> numbers.add((int) entry.tuple().number(0)));
        unwritten
                .subMap(range.from(), range.to())
                .values()
                .forEach(value -> numbers.add((int) value.number(0)));
        return numbers.stream().map(this::schema).toList();
    }

    /** The versions as a branch with this one sees them. Valid as long as the reader. */
    SchemaLineage seenFrom(int version, SchemaHistory history) {
        return new SchemaLineage() {
            @Override
            public int newest() {
                return newest;
            }

            @Override
            public int nextType() {
                return nextType;
            }

            @Override
            public NextNumbers next(EntityType type) {
                return SchemaIndex.this.next(type);
            }

            @Override
            public Schema version(int number) {
                return schema(number);
            }

            @Override
            public List<Schema> withType(EntityType type) {
                return defining(name(type));
            }

            @Override
            public List<Schema> withProperty(int type, Property property) {
                return defining(name(type, property));
            }

            @Override
            public boolean hadType(int type) {
                return history.hadType(version, type);
            }

            @Override
            public boolean hadProperty(int type, int property) {
                return history.hadProperty(version, type, property);
            }
        };
    }
}
