package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.GraphKeys;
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
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The types and properties of a branch that only its source may change, stored as {@code ((type,
 * property…)…)}.
 *
 * <p>The source writes through the same paths as everyone: mutations, loads and merges. It is known
 * by its {@link CommitPolicy}.
 */
public final class Ownership {
    /** Stands for all types and the schema, in a clone. No type has an empty name. */
    public static final String ALL = "";

    private static final String CLONE = "the main branch of a clone can be changed only by a pull";
    private static final String CLONE_ADVICE = "create a branch, or write to the origin";

    private static final Ownership NONE = new Ownership(Map.of());

    private static final String ADVICE =
            "change it in the source, or detach the source with 'hedgerow source remove'";

    private final Map<String, List<String>> types;

    private Ownership(Map<String, List<String>> types) {
        this.types = types;
    }

    /** What a writer with this policy must not change. */
    public static Ownership of(CommitPolicy policy, Reader reader, BranchKeys space) {
        return space.branch() != BranchRecord.MAIN || policy.isSource()
                ? NONE
                : reader.get(space.ownership()).map(entry -> decode(entry.tuple())).orElse(NONE);
    }

    private static Ownership decode(Tuple stored) {
        var types = new TreeMap<String, List<String>>();
        for (int i = 0; i < stored.size(); i++) {
            Tuple type = stored.tuple(i);
            types.put(
                    type.string(0),
                    IntStream.range(1, type.size()).mapToObj(type::string).toList());
        }
        return new Ownership(types);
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
        Optional<String> changed =
                before == null || after == null
                        ? Optional.of(type.name())
                        : properties.stream()
                                .flatMap(name -> type.property(name).stream())
                                .filter(each ->
                                        !Objects.equals(
                                                before.get(each.number()),
                                                after.get(each.number())))
                                .findFirst()
                                .map(each -> type.name() + "." + each.name());
        return changed.map(
                name -> new Violation(place, name + " is managed by the graph's source", ADVICE));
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
            if (!numbers(before, name, properties).equals(numbers(after, name, properties))) {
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
