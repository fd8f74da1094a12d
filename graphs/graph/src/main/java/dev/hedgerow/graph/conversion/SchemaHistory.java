package dev.hedgerow.graph.conversion;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The stored versions of a graph's schema, and which parts rows can have. Not thread-safe. */
public final class SchemaHistory {
    private final IntFunction<Schema> versions;
    private final IntFunction<Set<Integer>> lineage;
    private final IntFunction<BitSet> droppedByType;
    private final Schemas.Expressions expressions;
    private final Map<Integer, BitSet> dropped = new HashMap<>();
    private final Map<Integer, Set<Integer>> ancestors = new HashMap<>();

    /**
     * @param lineage gives a version and those that it was made from
     * @param droppedByType gives the properties that any version has dropped, and 0 for the type
     */
    public SchemaHistory(
            IntFunction<Schema> versions,
            IntFunction<Set<Integer>> lineage,
            IntFunction<BitSet> droppedByType,
            Schemas.Expressions expressions) {
        this.droppedByType = droppedByType;
        this.versions = versions;
        this.lineage = lineage;
        this.expressions = expressions;
    }

    public Schema schema(int version) {
        return versions.apply(version);
    }

    public Schemas.Expressions expressions() {
        return expressions;
    }

    private Stream<EntityType> past(int version, int type) {
        return ancestors.computeIfAbsent(version, lineage::apply).stream()
                .flatMap(each -> schema(each).find(type).stream());
    }

    /** Whether a branch with this version can have stored rows of the type. */
    public boolean hadType(int version, int type) {
        return schema(version).find(type).isPresent()
                || (wasDropped(type, 0) && past(version, type).findAny().isPresent());
    }

    /** The same for values of a property. */
    public boolean hadProperty(int version, int type, int property) {
        Predicate<EntityType> has = each -> each.shape().find(property).isPresent();
        return schema(version).find(type).filter(has).isPresent()
                || (wasDropped(type, property) && past(version, type).anyMatch(has));
    }

    /**
     * Whether a branch with this version can have outdated entries of an index or unique rule of
     * another schema, because it has had the same one and dropped it.
     */
    public boolean hasOutdatedEntries(int version, Schema other) {
        return Stream.<EntityType>concat(other.nodes().stream(), other.edges().stream())
                .anyMatch(type -> {
                    var added = new HashSet<Constraint>(type.shape().indexes());
                    added.addAll(type.shape().uniques());
                    schema(version)
                            .find(type.number())
                            .ifPresent(own -> own.constraints().forEach(added::remove));
                    return !added.isEmpty()
                            && past(version, type.number())
                                    .flatMap(old -> old.constraints().stream())
                                    .anyMatch(added::contains);
                });
    }

    /** The oldest version that has a type, among one that has it and its ancestors. */
    public Schema firstWith(int version, int type) {
        return ancestors.computeIfAbsent(version, lineage::apply).stream()
                .sorted()
                .map(this::schema)
                .filter(each -> each.find(type).isPresent())
                .findFirst()
                .orElseThrow();
    }

    /** Whether a version is the other one, or was derived from it. */
    public boolean contains(int version, int other) {
        return ancestors.computeIfAbsent(version, lineage::apply).contains(other);
    }

    /** Only a part that some branch has dropped is worth a search of the ancestors. */
    private boolean wasDropped(int type, int property) {
        return dropped.computeIfAbsent(type, droppedByType::apply).get(property);
    }

    /**
     * Whether rows that were stored under one schema are right for a type of another one: what they
     * lack is null or has its filler. They are not if a value must be computed, or if they can
     * still have values of a part that was dropped and comes back.
     */
    public boolean isReadableAs(Schema stored, EntityType type) {
        Optional<EntityType> own = stored.find(type.number());
        if (own.isEmpty()) {
            return !hadType(stored.version(), type.number());
        }
        return type.properties().stream()
                .map(Property::number)
                .filter(number -> own.get().shape().find(number).isEmpty())
                .noneMatch(number ->
                        type.shape().conversions().containsKey(number)
                                || hadProperty(stored.version(), type.number(), number));
    }

    /**
     * The types of a schema whose stored rows a query reads differently under another one: the type
     * or a property is dropped, renamed or converted, or a new property has a filler.
     */
    public List<EntityType> redefined(Schema stored, Schema wanted) {
        return stored.version() == wanted.version()
                ? List.of()
                : Stream.<EntityType>concat(stored.nodes().stream(), stored.edges().stream())
                        .filter(type -> isRedefined(stored, wanted, type.number()))
                        .toList();
    }

    /** The same for one type, by its number; false if the first schema does not have it. */
    public boolean isRedefined(Schema stored, Schema wanted, int number) {
        EntityType old = stored.find(number).orElse(null);
        EntityType now = wanted.find(number).orElse(null);
        if (old == null || now == null) {
            return old != null;
        }
        return !old.declaredName().equals(now.declaredName())
                || !isReadableAs(stored, now)
                || old.properties().stream()
                        .anyMatch(each ->
                                !now.shape()
                                        .find(each.number())
                                        .map(Property::name)
                                        .equals(Optional.of(each.name())))
                || hasNewFiller(stored, now);
    }

    /**
     * Whether {@link #isRedefined} holds for a later schema, or for one on the way to it. After a
     * drop and its revert, a row can read the same as before, but has had no value in between.
     */
    public boolean wasRedefined(Schema stored, Schema later, int number) {
        return isRedefined(stored, later, number)
                || (!dropped.computeIfAbsent(number, droppedByType::apply).isEmpty()
                        && ancestors.computeIfAbsent(later.version(), lineage::apply).stream()
                                .filter(each -> each > stored.version())
                                .anyMatch(each -> isRedefined(stored, schema(each), number)));
    }

    /** Whether a type gives a default to rows that were stored under another schema. */
    public static boolean hasNewFiller(Schema stored, EntityType type) {
        return stored.find(type.number()).stream()
                .anyMatch(old ->
                        type.properties().stream()
                                .filter(each -> each.filler().isPresent())
                                .anyMatch(each -> old.shape().find(each.number()).isEmpty()));
    }

    /** The types of a schema for which {@link #isReadableAs} is false. */
    public List<EntityType> unreadable(Schema stored, Schema wanted) {
        return stored.version() == wanted.version()
                ? List.of()
                : Stream.<EntityType>concat(wanted.nodes().stream(), wanted.edges().stream())
                        .filter(type -> !isReadableAs(stored, type))
                        .toList();
    }
}
