package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.item.ItemChange.WriteKind;
import java.util.List;
import java.util.Map;

/**
 * Checks the members of PutItem, UpdateItem and DeleteItem that need no table. Each validation
 * layer reports the errors in its own order and with its own messages.
 */
final class SingleWriteValidation {
    private enum Member {
        CAPACITY,
        VALUES,
        METRICS,
        TABLE,
        ITEM,
        KEY,
        LOGIC,
        ON_FAILURE
    }

    private static final List<Member> NEWER = List.of(Member.values());
    private static final Map<WriteKind, List<Member>> OLDER =
            Map.of(
                    WriteKind.PUT,
                    List.of(
                            Member.VALUES,
                            Member.LOGIC,
                            Member.ITEM,
                            Member.ON_FAILURE,
                            Member.CAPACITY,
                            Member.METRICS,
                            Member.TABLE),
                    WriteKind.DELETE,
                    List.of(
                            Member.VALUES,
                            Member.LOGIC,
                            Member.ON_FAILURE,
                            Member.CAPACITY,
                            Member.METRICS,
                            Member.TABLE,
                            Member.KEY),
                    WriteKind.UPDATE,
                    List.of(
                            Member.CAPACITY,
                            Member.VALUES,
                            Member.LOGIC,
                            Member.ON_FAILURE,
                            Member.METRICS,
                            Member.TABLE,
                            Member.KEY));

    private final WriteKind writeKind;
    private final Parameters p;
    private final boolean older;

    SingleWriteValidation(WriteKind writeKind, Parameters parameters) {
        this.writeKind = writeKind;
        this.p = parameters;
        this.older = p.older || (writeKind == WriteKind.UPDATE && p.key == null);
    }

    /** Whether the older layer answers: values are nested very deeply, or an update has no key. */
    boolean isOlder() {
        return older;
    }

    void check() {
        if (!older) {
            ParameterValidation.tableGiven(p.tableName);
            if (writeKind == WriteKind.UPDATE) {
                // this operation stops at the first error
                new ParameterValidation().returnValues(p.returnValues).check();
            }
        }
        var parameterValidation = new ParameterValidation();
        for (Member member : older ? OLDER.getOrDefault(writeKind, NEWER) : NEWER) {
            check(member, parameterValidation);
        }
        if (p.expected != null) {
            for (var each : p.expected.entrySet()) {
                parameterValidation.oneOf(
                        "expected." + each.getKey() + ".member.comparisonOperator",
                        each.getValue().comparisonOperator,
                        ParameterValidation.COMPARISONS);
            }
        }
        parameterValidation.check();
    }

    private void check(Member member, ParameterValidation parameterValidation) {
        boolean put = writeKind == WriteKind.PUT;
        var _ =
                switch (member) {
                    case CAPACITY ->
                            parameterValidation.oneOf(
                                    "returnConsumedCapacity",
                                    p.returnConsumedCapacity,
                                    ParameterValidation.CAPACITY);
                    case VALUES ->
                            older
                                    ? parameterValidation.oneOf(
                                            "returnValues",
                                            p.returnValues,
                                            ParameterValidation.VALUES)
                                    : parameterValidation.returnValues(p.returnValues);
                    case METRICS ->
                            parameterValidation.oneOf(
                                    "returnItemCollectionMetrics",
                                    p.returnItemCollectionMetrics,
                                    ParameterValidation.METRICS);
                    case TABLE -> tableName(parameterValidation);
                    case ITEM -> put ? parameterValidation.notNull("item", p.item) : member;
                    case KEY -> put ? member : parameterValidation.notNull("key", p.key);
                    case LOGIC ->
                            older
                                    ? parameterValidation.oneOf(
                                            "conditionalOperator",
                                            p.conditionalOperator,
                                            ParameterValidation.LOGIC)
                                    : parameterValidation.logic(p.conditionalOperator);
                    case ON_FAILURE ->
                            parameterValidation.oneOf(
                                    "returnValuesOnConditionCheckFailure",
                                    p.returnValuesOnConditionCheckFailure,
                                    ParameterValidation.ON_FAILURE);
                };
    }

    private ParameterValidation tableName(ParameterValidation parameterValidation) {
        String place = "tableName";
        var found = parameterValidation.notNull(place, p.tableName);
        if (p.tableName != null && p.tableName.isEmpty()) {
            return found.chars(place, p.tableName, 1, Integer.MAX_VALUE);
        }
        return writeKind == WriteKind.UPDATE
                ? found.tableNameOfUpdate(p.tableName)
                : found.tableName(place, p.tableName);
    }
}
