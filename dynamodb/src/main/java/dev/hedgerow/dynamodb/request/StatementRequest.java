package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.partiql.Statement;
import dev.hedgerow.dynamodb.partiql.StatementParser;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.Attributes;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A statement with its parameters, before validation. */
public final class StatementRequest {
    private static final int TEXT_MAX = 8192;
    private static final String PARAMETERS = "Parameters";

    private @Nullable String text;
    private @Nullable List<Attributes> parameters;
    private @Nullable String onFailure;
    private boolean consistent;

    public static StatementRequest read(JsonInput input) {
        var request = new StatementRequest();
        input.structure(request::member);
        return request;
    }

    public void member(String name, JsonInput input) {
        switch (name) {
            case "Statement" -> text = input.string();
            case PARAMETERS -> parameters = input.list(() -> input.value(PARAMETERS));
            case "ConsistentRead" -> consistent = input.bool();
            case "ReturnValuesOnConditionCheckFailure" -> onFailure = input.string();
            default -> input.skip();
        }
    }

    public void check(ParameterValidation parameterValidation, String place) {
        parameterValidation
                .notNull(place + "statement", text)
                .chars(place + "statement", text, 1, TEXT_MAX)
                .length(place + "parameters", parameters, 1, TEXT_MAX)
                .oneOf(
                        place + "returnValuesOnConditionCheckFailure",
                        onFailure,
                        ParameterValidation.ON_FAILURE);
    }

    public Statement parse() {
        return StatementParser.parse(text(), values());
    }

    public List<Value> values() {
        var values = new ArrayList<Value>();
        if (parameters != null) {
            for (Attributes each : parameters) {
                values.addAll(each.values().values());
            }
        }
        return values;
    }

    public String text() {
        return SchemaValidation.require(text);
    }

    public boolean tellsItem() {
        return "ALL_OLD".equals(onFailure);
    }

    public boolean isConsistent() {
        return consistent;
    }
}
