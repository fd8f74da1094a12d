package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.expression.Comparator;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.KeyConditions.KeyTest;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.PathCollector;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.KeyRanges;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The key ranges that a condition of a SELECT leaves. The condition becomes a list of alternatives;
 * each alternative that names a partition is one range. Without a partition in every alternative,
 * the whole table is read.
 *
 * <p>The ranges of a partition ascend and do not overlap. Partitions are in the order in which the
 * condition names them.
 */
final class StatementRanges {
    private static final int ALTERNATIVES_MAX = 300;

    private final long table;
    private final int number;
    private final KeySchema keys;

    /**
     * @param table the number of the table
     * @param number of the table itself or of the index, as in {@link ItemKeys#number}
     */
    StatementRanges(long table, int number, KeySchema keys) {
        this.table = table;
        this.number = number;
        this.keys = keys;
    }

    /**
     * Conditions on key attributes that are combined with AND. Their values can have any type.
     *
     * @param open whether the sort key has other conditions, such as {@code <>}
     */
    private record Alternative(Map<String, List<KeyTest>> tests, boolean open) {
        static final Alternative ANYTHING = new Alternative(Map.of(), false);

        static Alternative of(String name, KeyTest test) {
            return new Alternative(Map.of(name, List.of(test)), false);
        }

        Alternative and(Alternative other) {
            var all = new LinkedHashMap<String, List<KeyTest>>(tests);
            other.tests.forEach((name, more) ->
                    all.merge(
                            name,
                            more,
                            (some, others) ->
                                    Stream.concat(some.stream(), others.stream())
                                            .distinct()
                                            .toList()));
            return new Alternative(all, open || other.open);
        }

        List<KeyTest> of(KeyAttribute part) {
            return tests.getOrDefault(part.name(), List.of());
        }

        /**
         * The tests that can be a range: a value of another type than the key's matches nothing.
         */
        List<KeyTest> typed(KeyAttribute part) {
            return of(part).stream()
                    .filter(test ->
                            test.values().stream().allMatch(value -> value.type() == part.type()))
                    .toList();
        }

        Optional<Value> only(KeyAttribute part) {
            return typed(part).stream().flatMap(test -> test.only().stream()).findFirst();
        }
    }

    /**
     * The ranges to read.
     *
     * @return empty if some alternative has no partition key, so that the complete table must be
     *     read
     */
    Optional<Partitions> of(Optional<Condition> where) {
        List<Alternative> alternatives = where.map(this::alternatives).orElse(List.of());
        checkTypes(alternatives);
        boolean open = alternatives.stream().anyMatch(this::isOpen);
        var partitions = new LinkedHashMap<Tuple, Partition>();
        for (Alternative each : alternatives) {
            Optional<List<Value>> hash = hash(each);
            if (hash.isEmpty()) {
                return Optional.empty();
            }
            Tuple partition = partition(hash.get());
            KeyRange range = range(partition, each);
            if (!range.isEmpty()) {
                var ranges =
                        partitions.computeIfAbsent(
                                partition, _ -> new Partition(hash.get(), new ArrayList<>()));
                add(ranges.ranges(), range, open);
            }
        }
        return where.isEmpty()
                ? Optional.empty()
                : Optional.of(new Partitions(List.copyOf(partitions.values())));
    }

    /** The ranges of one partition key. */
    record Partition(List<Value> hash, List<KeyRange> ranges) {}

    record Partitions(List<Partition> partitions) {
        List<KeyRange> all() {
            return partitions.stream().flatMap(each -> each.ranges().stream()).toList();
        }
    }

    private boolean isOpen(Alternative alternative) {
        return alternative.open()
                || keys.range().stream().anyMatch(part -> alternative.of(part).size() > 1);
    }

    /**
     * Refuses key values of a wrong type. Like DynamoDB, it stops at the first alternative that
     * does not select a range by its key.
     */
    private void checkTypes(List<Alternative> alternatives) {
        for (Alternative each : alternatives) {
            boolean selects =
                    keys.hash().stream()
                            .allMatch(part ->
                                    each.of(part).size() == 1
                                            && each.of(part).getFirst().only().isPresent());
            if (!selects || keys.range().stream().anyMatch(part -> each.of(part).size() > 1)) {
                return;
            }
            for (KeyAttribute part : keys.all()) {
                each.of(part).stream()
                        .flatMap(test -> test.values().stream())
                        .forEach(value -> StatementKeys.checkType(part, value));
            }
        }
    }

    private static void add(List<KeyRange> ranges, KeyRange added, boolean open) {
        KeyRange range = added;
        for (KeyRange other : List.copyOf(ranges)) {
            if (other.intersects(range)) {
                if (!open) {
                    throw StatementMessage.OVERLAP.refusal();
                }
                ranges.remove(other);
                range = union(range, other);
            }
        }
        int at = 0;
        while (at < ranges.size() && ranges.get(at).from().compareTo(range.from()) < 0) {
            at++;
        }
        ranges.add(at, range);
    }

    private List<Alternative> alternatives(Condition condition) {
        return switch (condition) {
            case Condition.And(Condition left, Condition right) -> {
                List<Alternative> some = alternatives(left);
                List<Alternative> others = alternatives(right);
                if (some.size() * others.size() > ALTERNATIVES_MAX) {
                    // each side alone is a larger selection
                    yield some.size() == 1 ? some : others;
                }
                var all = new ArrayList<Alternative>();
                some.forEach(each -> others.forEach(other -> all.add(each.and(other))));
                yield all;
            }
            case Condition.Or(Condition left, Condition right) -> {
                var all = new ArrayList<>(alternatives(left));
                all.addAll(alternatives(right));
                // one side without a key selects everything
                boolean everything = all.stream().anyMatch(each -> each.tests().isEmpty());
                boolean open = all.stream().anyMatch(Alternative::open);
                yield everything || all.size() > ALTERNATIVES_MAX
                        ? List.of(new Alternative(Map.of(), open))
                        : all;
            }
            case Condition.In(Operand operand, List<Operand> candidates) -> in(operand, candidates);
            case Condition.Not _, Condition.Compare _, Condition.Between _, Condition.Test _ ->
                    List.of(test(condition));
        };
    }

    private List<Alternative> in(Operand operand, List<Operand> candidates) {
        for (KeyAttribute part : keys.all()) {
            if (StatementKeys.isAt(operand, part.name())) {
                var all = new ArrayList<Alternative>();
                for (Operand candidate : candidates) {
                    all.add(test(new Condition.Compare(Comparator.EQUAL, operand, candidate)));
                }
                return all;
            }
        }
        return List.of(Alternative.ANYTHING);
    }

    private Alternative test(Condition condition) {
        for (KeyAttribute part : keys.all()) {
            Optional<KeyTest> test = StatementKeys.test(condition, part.name());
            if (test.isPresent()) {
                return Alternative.of(part.name(), test.get());
            }
        }
        boolean open =
                PathCollector.condition(condition).stream()
                        .anyMatch(path ->
                                keys.range().stream()
                                        .anyMatch(part -> part.name().equals(path.head())));
        return new Alternative(Map.of(), open);
    }

    private Optional<List<Value>> hash(Alternative alternative) {
        var hash = new ArrayList<Value>();
        for (KeyAttribute part : keys.hash()) {
            Optional<Value> value = alternative.only(part);
            if (value.isEmpty()) {
                return Optional.empty();
            }
            hash.add(value.get());
        }
        return Optional.of(hash);
    }

    private Tuple partition(List<Value> hash) {
        Object[] elements = hash.stream().map(ItemKeys::element).toArray();
        return ItemKeys.partition(table, number, Tuple.of(elements));
    }

    private KeyRange range(Tuple partition, Alternative alternative) {
        Tuple prefix = partition;
        for (KeyAttribute part : keys.range()) {
            Optional<Value> only = alternative.only(part);
            if (only.isEmpty()) {
                KeyRange range = ItemKeys.prefix(prefix);
                for (KeyTest test : alternative.typed(part)) {
                    KeyRange tested = KeyRanges.range(prefix, test);
                    range = intersection(range, tested);
                }
                return range;
            }
            prefix = prefix.with(ItemKeys.element(only.get()));
        }
        return ItemKeys.prefix(prefix);
    }

    private static KeyRange intersection(KeyRange a, KeyRange b) {
        return new KeyRange(
                a.from().compareTo(b.from()) < 0 ? b.from() : a.from(),
                a.to().compareTo(b.to()) < 0 ? a.to() : b.to());
    }

    private static KeyRange union(KeyRange a, KeyRange b) {
        return new KeyRange(
                a.from().compareTo(b.from()) < 0 ? a.from() : b.from(),
                a.to().compareTo(b.to()) < 0 ? b.to() : a.to());
    }

    /** Whether no key of the range can follow this one in the direction of a read. */
    static boolean isLast(KeyRange range, Tuple key, boolean ascending) {
        KeyRange same = ItemKeys.prefix(key);
        return ascending
                ? same.to().compareTo(range.to()) >= 0
                : same.from().compareTo(range.from()) <= 0;
    }
}
