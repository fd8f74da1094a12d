package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.conversion.SchemaHistory;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.PartOrigin;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.RowDefinition.Conversion;
import dev.hedgerow.schema.RowDefinition.NextNumbers;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaLineage;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Entry;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.BitSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A secondary index of the schema versions of a graph, so that a plan reads no other versions. It
 * has the numbers that are taken, the parts that some version has dropped, and the numbers that
 * each {@link PartOrigin} was given.
 *
 * <p>The transaction that writes a version also indexes it. The first version is indexed in memory
 * until then. Not thread-safe.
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
        int firstNew = nextType;
        nextType = Math.max(nextType, schema.nextNumber());
        unwritten.put(GraphKeys.schemaNumbers(graph, WHOLE), Tuple.of(schema.version(), nextType));
        if (parents.isEmpty()) {
            if (schema.isOpen()) {
                types(schema).forEach(type -> addNumbers(type, type.shape().next(), new BitSet()));
            }
            return;
        }
        for (int parent : parents) {
            types(schema(parent)).forEach(old -> addDropped(old, schema.find(old.number())));
        }
        Schema parent = schema(parents.getFirst());
        for (EntityType type : types(schema).toList()) {
            Optional<EntityType> old = parent.find(type.number()).or(() -> original(type));
            if (old.isEmpty() && type.number() >= firstNew) {
                addOrigin(WHOLE, PartOrigin.ofType(type), type.number());
            }
            if (old.filter(each -> each.shape().next().equals(type.shape().next())).isEmpty()) {
                addProperties(old, type);
                addNumbers(type, type.shape().next(), new BitSet());
            }
        }
    }

    /** The type with another key whose rows this one has copied. */
    private Optional<EntityType> original(EntityType type) {
        return Optional.ofNullable(type.shape().conversions().get(RowDefinition.ROWS))
                .flatMap(copy -> schema(copy.from()).find(copy.replaces()));
    }

    /** Records the origins of the properties whose numbers no version has used before. */
    private void addProperties(Optional<EntityType> old, EntityType type) {
        int firstNew = next(type, old.map(this::next).orElse(NextNumbers.FIRST)).property();
        EntityType owner = old.orElse(type);
        for (Property property : type.properties()) {
            if (property.number() >= firstNew) {
                Conversion conversion = type.shape().conversions().get(property.number());
                addOrigin(
                        owner.number(),
                        conversion == null
                                ? PartOrigin.ofProperty(property)
                                : PartOrigin.ofConversion(property, conversion, owner),
                        property.number());
            }
        }
    }

    private void addOrigin(int owner, PartOrigin origin, int number) {
        unwritten.put(
                GraphKeys.schemaOrigin(graph, owner, digest(origin), number), Tuple.of(number));
    }

    private static byte[] digest(PartOrigin origin) {
        return IdempotencyRecord.newDigest().digest(origin.identity().encode());
    }

    private void addDropped(EntityType old, Optional<EntityType> now) {
        var dropped = new BitSet();
        dropped.set(WHOLE, now.isEmpty());
        for (Property each : old.properties()) {
            dropped.set(
                    each.number(), now.flatMap(type -> type.shape().find(each.number())).isEmpty());
        }
        if (!dropped.isEmpty()) {
            addNumbers(old, old.shape().next(), dropped);
        }
    }

    /** A copy shares the counters of its original, since a diff compares their parts by number. */
    private void addNumbers(EntityType type, NextNumbers used, BitSet dropped) {
        NextNumbers next = next(type, used);
        dropped.or(dropped(type.number()));
        unwritten.put(
                GraphKeys.schemaNumbers(graph, type.number()),
                Tuple.of(next.property(), next.constraint(), dropped.toByteArray()));
        original(type).ifPresent(each -> addNumbers(each, next, new BitSet()));
    }

    private Optional<Tuple> numbers(int type) {
        Key key = GraphKeys.schemaNumbers(graph, type);
        return Optional.ofNullable(unwritten.get(key)).or(() -> reader.get(key).map(Entry::tuple));
    }

    private NextNumbers next(EntityType type) {
        return next(type, type.shape().next());
    }

    private NextNumbers next(EntityType type, NextNumbers atLeast) {
        NextNumbers own =
                numbers(type.number())
                        .map(each -> new NextNumbers((int) each.number(0), (int) each.number(1)))
                        .orElse(NextNumbers.FIRST)
                        .max(atLeast);
        return original(type).map(each -> next(each, own)).orElse(own);
    }

    /** The properties of a type that any version has dropped, and bit 0 if one dropped the type. */
    BitSet dropped(int type) {
        return numbers(type).map(each -> BitSet.valueOf(each.bytes(2))).orElseGet(BitSet::new);
    }

    /** The numbers that an origin was given, oldest first. */
    private IntStream numbers(int owner, PartOrigin origin) {
        KeyRange range = GraphKeys.schemaOrigins(graph, owner, digest(origin));
        var numbers = new TreeSet<Integer>();
        reader.stream(range).forEach(entry -> numbers.add((int) entry.tuple().number(0)));
        unwritten
                .subMap(range.from(), range.to())
                .values()
                .forEach(value -> numbers.add((int) value.number(0)));
        return numbers.stream().mapToInt(Integer::intValue);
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
            public OptionalInt typeNumber(PartOrigin origin) {
                return numbers(WHOLE, origin)
                        .filter(type -> !history.hadType(version, type))
                        .findFirst();
            }

            @Override
            public OptionalInt propertyNumber(int type, PartOrigin origin) {
                return numbers(type, origin)
                        .filter(property -> !history.hadProperty(version, type, property))
                        .findFirst();
            }
        };
    }
}
