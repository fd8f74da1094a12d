package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The types and properties of a branch that only its source may change, stored as {@code ((type,
 * property…)…)}.
 *
 * <p>The source writes through the same paths as everyone: mutations, loads and merges. It is known
 * by its {@link CommitPolicy}.
 *
 * <p>Only main stores the ownership, and enforces it for every commit. Other branches enforce it
 * for {@linkplain #ofWrites direct writes}, so that they fail before their merge does.
 */
public final class Ownership {
    /** Stands for all types and the schema, in a clone. No type has an empty name. */
    public static final String ALL = "";

    private static final String CLONE = "the main branch of a clone can be changed only by a pull";
    private static final String CLONE_ADVICE = "create a branch, or write to the origin";

    public static final Ownership NONE = new Ownership(Map.of(), Optional.empty());

    private static final String ADVICE =
            "change it in the source, or detach the source with 'hedgerow source remove'";

    private final Map<String, List<String>> types;

    /** Present for another branch, which may undo a write by taking what main has. */
    private final Optional<Main> main;

    private record Main(Reader reader, BranchKeys space, RowMapper rows) {
        Optional<Map<Integer, Object>> row(Ref ref) {
            return rows.schema()
                    .find(ref.type())
                    .flatMap(_ -> reader.get(space.row(ref)))
                    .map(entry -> rows.values(ref, entry.value()));
        }
    }

    private Ownership(Map<String, List<String>> types, Optional<Main> main) {
        this.types = types;
        this.main = main;
    }

    /** What no commit with this policy may change, not even a merge or a revert. */
    public static Ownership of(CommitPolicy policy, Reader reader, BranchKeys space) {
        return space.branch() != BranchRecord.MAIN || policy.isSource()
                ? NONE
                : new Ownership(read(reader, space), Optional.empty());
    }

    /** What a mutation, a load or a schema change with this policy must not change. */
    public static Ownership ofWrites(GraphContext context, Reader reader, BranchKeys space) {
        if (space.branch() == BranchRecord.MAIN || context.policy().isSource()) {
            return of(context.policy(), reader, space);
        }
        // the merge checks again, so the source's commits need not conflict with this one
        Reader now = reader instanceof Transaction tx ? tx.snapshot() : reader;
        var main = new BranchKeys(context.id(), BranchRecord.MAIN);
        Map<String, List<String>> types = read(now, main);
        if (types.isEmpty() || types.containsKey(ALL)) {
            return NONE;
        }
        RowMapper rows =
                context.rows(BranchRecord.read(now, context.id(), Branch.MAIN).schemaVersion());
        return new Ownership(types, Optional.of(new Main(now, main, rows)));
    }

    /** The names of the properties by type. */
    static Map<String, List<String>> read(Reader reader, BranchKeys main) {
        return reader.get(main.ownership()).map(entry -> decode(entry.tuple())).orElse(Map.of());
    }

    private static Map<String, List<String>> decode(Tuple stored) {
        var types = new TreeMap<String, List<String>>();
        for (int i = 0; i < stored.size(); i++) {
            Tuple type = stored.tuple(i);
            types.put(
                    type.string(0),
                    IntStream.range(1, type.size()).mapToObj(type::string).toList());
        }
        return types;
    }

    public static void write(Transaction tx, GraphId graph, Map<String, Set<String>> types) {
        var space = new BranchKeys(graph, BranchRecord.MAIN);
        BranchRecord main = BranchRecord.read(tx, graph, Branch.MAIN);
        if (main.hasSource() == types.isEmpty()) {
            tx.put(
                    GraphKeys.branch(graph, Branch.MAIN),
                    main.withSource(!types.isEmpty()).value(false));
        }
        if (types.isEmpty()) {
            tx.delete(space.ownership());
            return;
        }
        tx.put(
                space.ownership(),
                Tuple.ofAll(
                        types.entrySet().stream()
                                .map(each ->
                                        Tuple.of(each.getKey()).with(each.getValue().toArray()))
                                .toList()));
    }

    public boolean covers(EntityType type) {
        return types.containsKey(type.name()) || types.containsKey(ALL);
    }

    /** Why a row cannot change from one state to another; null is no row. */
    public Optional<Violation> check(
            EntityType type,
            Ref ref,
            String place,
            @Nullable Map<Integer, Object> before,
            @Nullable Map<Integer, Object> after) {
        if (types.containsKey(ALL) && !Objects.equals(before, after)) {
            return Optional.of(new Violation(place, CLONE, CLONE_ADVICE));
        }
        List<String> properties = types.get(type.name());
        if (properties == null || Objects.equals(before, after)) {
            return Optional.empty();
        }
        List<Property> changed =
                properties.stream()
                        .flatMap(name -> type.property(name).stream())
                        .filter(differs(before, after))
                        .toList();
        boolean isWholeRow = before == null || after == null;
        if ((changed.isEmpty() && !isWholeRow) || isAsOnMain(ref, changed, after)) {
            return Optional.empty();
        }
        String name = type.name() + (isWholeRow ? "" : "." + changed.getFirst().name());
        return Optional.of(
                new Violation(place, name + " is managed by the graph's source", ADVICE));
    }

    private boolean isAsOnMain(
            Ref ref, List<Property> changed, @Nullable Map<Integer, Object> after) {
        return main.filter(each ->
                        each.row(ref)
                                .map(row ->
                                        after != null
                                                && changed.stream().noneMatch(differs(row, after)))
                                .orElse(after == null))
                .isPresent();
    }

    private static Predicate<Property> differs(
            @Nullable Map<Integer, Object> one, @Nullable Map<Integer, Object> other) {
        return each ->
                !Objects.equals(
                        one == null ? null : one.get(each.number()),
                        other == null ? null : other.get(each.number()));
    }

    /**
     * A rename, a drop and a conversion all give a name another number.
     *
     * @throws HedgerowException SCHEMA_INVALID
     */
    public void check(Schema before, Schema after) {
        if (types.containsKey(ALL) && before.version() != after.version()) {
            throw HedgerowException.of(
                    Failure.SCHEMA_INVALID,
                    "Cannot change the schema: %s; %s".formatted(CLONE, CLONE_ADVICE));
        }
        types.forEach((name, properties) -> {
            List<Integer> old = numbers(before, name, properties);
            // a branch that differs from main already must be able to catch up
            if (!old.equals(numbers(after, name, properties))
                    && main.stream()
                            .allMatch(each ->
                                    old.equals(numbers(each.rows().schema(), name, properties)))) {
                throw HedgerowException.of(
                        Failure.SCHEMA_INVALID,
                        "Cannot change %s or its properties %s, which are managed by the graph's source: %s"
                                .formatted(name, properties, ADVICE));
            }
        });
    }

    private static List<Integer> numbers(Schema schema, String name, List<String> properties) {
        return Stream.<EntityType>concat(schema.node(name).stream(), schema.edge(name).stream())
                .flatMap(type ->
                        Stream.concat(
                                Stream.of(type.number()),
                                properties.stream()
                                        .map(each ->
                                                type.property(each)
                                                        .map(Property::number)
                                                        .orElse(0))))
                .toList();
    }
}
