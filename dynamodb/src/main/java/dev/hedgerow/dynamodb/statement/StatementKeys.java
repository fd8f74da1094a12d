package dev.hedgerow.dynamodb.statement;

import dev.hedgerow.dynamodb.error.StatementMessage;
import dev.hedgerow.dynamodb.expression.Comparator;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.KeyConditions.KeyTest;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.ScalarOrder;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Extracts the key of an item from the condition of a statement. */
final class StatementKeys {
    private final List<Condition> conjuncts = new ArrayList<>();

    StatementKeys(Optional<Condition> where) {
        where.ifPresent(this::collect);
    }

    private void collect(Condition condition) {
        if (condition instanceof Condition.And(Condition left, Condition right)) {
            collect(left);
            collect(right);
        } else {
            conjuncts.add(condition);
        }
    }

    /**
     * The key of the item in the condition.
     *
     * @throws dev.hedgerow.dynamodb.error.ApiException if the condition does not identify one item
     */
    Map<String, Value> key(TableSchema table) {
        var key = new LinkedHashMap<String, Value>();
        for (KeyAttribute part : table.keys().all()) {
            List<Value> values = new ArrayList<>();
            for (Condition each : conjuncts) {
                test(each, part.name()).flatMap(KeyTest::only).ifPresent(values::add);
            }
            if (values.size() != 1) {
                throw StatementMessage.KEY.refusal();
            }
            key.put(part.name(), values.getFirst());
        }
        return key;
    }

    /** Whether the condition only contains the complete key of one item. */
    boolean isKeyOnly(TableSchema table) {
        boolean named =
                table.keyNames().stream()
                        .allMatch(name ->
                                conjuncts.stream()
                                        .anyMatch(each ->
                                                test(each, name)
                                                        .flatMap(KeyTest::only)
                                                        .isPresent()));
        return named && rest(table).isEmpty();
    }

    /** The conditions of the statement besides its key. */
    Optional<Condition> rest(TableSchema table) {
        return conjuncts.stream()
                .filter(each ->
                        table.keyNames().stream()
                                .noneMatch(name ->
                                        test(each, name).flatMap(KeyTest::only).isPresent()))
                .reduce(Condition.And::new);
    }

    /** Refuses key attributes of the item with values that they cannot have. */
    static void checkTypes(TableSchema table, Map<String, Value> attributes) {
        for (KeyAttribute part : table.keys().all()) {
            Value value = attributes.get(part.name());
            if (value != null) {
                checkType(part, value);
            }
        }
    }

    /** Refuses a value that the key attribute cannot have. */
    static void checkType(KeyAttribute part, Value value) {
        if (!value.type().isOrdered()) {
            throw StatementMessage.KEY_SCALAR.refusal(part.name(), value.type());
        }
        if (value.type() != part.type()) {
            throw StatementMessage.KEY_TYPE.refusal(part.name());
        }
    }

    /** The conditions on this attribute alone, as far as key ranges can express them. */
    static Optional<KeyTest> test(Condition condition, String name) {
        return switch (condition) {
            case Condition.Compare(Comparator comparator, Operand left, Operand right)
                    when comparator != Comparator.NOT_EQUAL -> {
                if (isAt(left, name) && right instanceof Operand.Literal(Value value)) {
                    yield Optional.of(new KeyTest.Compare(comparator, value));
                }
                yield isAt(right, name) && left instanceof Operand.Literal(Value value)
                        ? Optional.of(new KeyTest.Compare(comparator.reversed(), value))
                        : Optional.empty();
            }
            case Condition.Between(Operand operand, Operand low, Operand high)
                    when isAt(operand, name)
                            && low instanceof Operand.Literal(Value from)
                            && high instanceof Operand.Literal(Value to)
                            && from.type() == to.type()
                            && from.type().isOrdered()
                            && ScalarOrder.compare(from, to) <= 0 ->
                    Optional.of(new KeyTest.Between(from, to));
            case Condition.Test(Operand.Call(String function, List<Operand> arguments))
                    when function.equals("begins_with")
                            && isAt(arguments.get(0), name)
                            && arguments.get(1) instanceof Operand.Literal(Value prefix)
                            && (prefix instanceof Value.Text || prefix instanceof Value.Binary) ->
                    Optional.of(new KeyTest.BeginsWith(prefix));
            default -> Optional.empty();
        };
    }

    static boolean isAt(Operand operand, String name) {
        return operand instanceof Operand.At(Path path)
                && !path.isNested()
                && path.head().equals(name);
    }
}
