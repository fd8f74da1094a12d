package dev.hedgerow.dynamodb.vector;

import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.expression.Comparator;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.schema.VectorSchema;
import dev.hedgerow.dynamodb.schema.VectorSchema.SearchAttribute;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The condition of a search: values that attributes of the index must have.
 *
 * @param values by the name of their attribute
 */
record SearchCondition(Map<String, Value> values) {
    static SearchCondition of(Optional<Condition> condition) {
        var comparisons = new ArrayList<Comparison>();
        condition.ifPresent(found -> collect(found, comparisons));
        if (comparisons.stream().anyMatch(comparison -> comparison.path().isNested())) {
            throw VectorMessage.CONDITION_NESTED.refusal();
        }
        var values = new LinkedHashMap<String, Value>();
        for (Comparison comparison : comparisons) {
            if (values.put(comparison.path().head(), comparison.value()) != null) {
                throw VectorMessage.CONDITION_TWICE.refusal();
            }
        }
        return new SearchCondition(values);
    }

    private record Comparison(Path path, Value value) {}

    private static void collect(Condition condition, List<Comparison> comparisons) {
        switch (condition) {
            case Condition.And(Condition left, Condition right) -> {
                collect(left, comparisons);
                collect(right, comparisons);
            }
            case Condition.Compare(
                            var comparator,
                            Operand.At(Path path),
                            Operand.Literal(var value))
                    when comparator == Comparator.EQUAL ->
                    comparisons.add(new Comparison(path, value));
            case Condition.Compare(
                            var comparator,
                            Operand.Literal(var value),
                            Operand.At(Path path))
                    when comparator == Comparator.EQUAL ->
                    comparisons.add(new Comparison(path, value));
            default -> throw VectorMessage.CONDITION_COMPARATOR.refusal();
        }
    }

    /**
     * Checks the condition against the index.
     *
     * @return the value of its partition key, if it has one
     */
    Optional<Value> check(VectorSchema vector) {
        for (String name : values.keySet()) {
            if (vector.search(name).isEmpty()) {
                throw VectorMessage.CONDITION_ATTRIBUTE.refusal(name);
            }
        }
        Optional<SearchAttribute> hash =
                vector.search().stream().filter(SearchAttribute::hash).findFirst();
        return hash.map(attribute -> hash(attribute.name(), attribute.attribute().type()));
    }

    private Value hash(String name, Type type) {
        Value value = values.get(name);
        if (value == null) {
            throw VectorMessage.CONDITION_MISSING.refusal();
        }
        if (value.type() != type) {
            throw VectorMessage.CONDITION_TYPE.refusal(name, value.type(), type);
        }
        if (type != Type.N && value.size() == 0) {
            throw VectorMessage.CONDITION_EMPTY.refusal(name);
        }
        return value;
    }

    boolean accepts(StoredItem entry) {
        for (var each : values.entrySet()) {
            if (!entry.attribute(each.getKey()).equals(Optional.of(each.getValue()))) {
                return false;
            }
        }
        return true;
    }
}
