package dev.hedgerow.dynamodb.vector;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.value.Floats;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.Attributes;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parameters of SearchVectors. */
final class SearchRequest {
    private static final int TOP_MAX = 100;
    private static final int NAME_MIN = 3;
    private static final int NAME_MAX = 255;

    private final Parameters parameters = new Parameters();
    private @Nullable List<Attributes> searchVector;
    private @Nullable Integer topK;

    /** Reads a request and checks it without its expressions. */
    static SearchRequest read(byte[] body) {
        var request = new SearchRequest();
        JsonInput.read(body, request::member);
        request.checkGiven(body.length);
        request.check();
        return request;
    }

    private void member(String name, JsonInput input) {
        switch (name) {
            case "SearchVector" -> searchVector = input.list(() -> input.value(name));
            case "TopK" -> topK = input.integer();
            default -> parameters.member(name, input);
        }
    }

    /** Reports the first missing member with the position of the end of the body, as AWS does. */
    private void checkGiven(int end) {
        checkGiven("IndexName", parameters.indexName, end);
        checkGiven("SearchVector", searchVector, end);
        checkGiven("TableName", parameters.tableName, end);
        checkGiven("TopK", topK, end);
    }

    private static void checkGiven(String name, @Nullable Object value, int end) {
        if (value == null) {
            throw VectorMessage.MEMBER_MISSING.refusal(name, end);
        }
    }

    private void check() {
        ParameterValidation.tableGiven(parameters.tableName);
        int name = index().codePointCount(0, index().length());
        String place = "IndexName";
        new ParameterValidation()
                .found(name < NAME_MIN, VectorMessage.MEMBER_SHORT, place, NAME_MIN)
                .found(name > NAME_MAX, ErrorMessage.MEMBER_LONG_NEWER, place, NAME_MAX)
                .found(elements().isEmpty(), VectorMessage.MEMBER_SHORT, "SearchVector", 1)
                .found(top() < 1, ErrorMessage.MEMBER_LEAST_NEWER, "TopK", 1)
                .check();
        new ParameterValidation().tableName("tableName", parameters.tableName).checkAlone();
        new ParameterValidation()
                .oneOf(
                        "returnConsumedCapacity",
                        parameters.returnConsumedCapacity,
                        ParameterValidation.CAPACITY)
                .checkAlone();
        if (top() > TOP_MAX) {
            throw VectorMessage.TOP.refusal(top(), TOP_MAX);
        }
    }

    Parameters parameters() {
        return parameters;
    }

    String index() {
        return SchemaValidation.require(parameters.indexName);
    }

    int top() {
        return SchemaValidation.require(topK);
    }

    private List<Attributes> elements() {
        return SchemaValidation.require(searchVector);
    }

    /** The vector to compare with. */
    float[] vector() {
        List<Value> values = new ArrayList<>();
        try {
            elements().forEach(element -> values.addAll(element.values().values()));
        } catch (ApiException _) {
            throw VectorMessage.VECTOR.refusal();
        }
        float[] floats = Floats.of(values);
        if (!Floats.areFinite(floats)) {
            throw VectorMessage.VECTOR.refusal();
        }
        return floats;
    }
}
