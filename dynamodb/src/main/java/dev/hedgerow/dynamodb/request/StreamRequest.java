package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.schema.StreamDefinition;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The stream settings of a request, before validation. */
public record StreamRequest(@Nullable Boolean enabled, @Nullable String view) {
    private static final List<String> VIEWS =
            List.of("NEW_IMAGE", "OLD_IMAGE", "NEW_AND_OLD_IMAGES", "KEYS_ONLY");

    static StreamRequest read(JsonInput input) {
        var flag = new Boolean[1];
        var view = new String[1];
        input.structure((name, value) -> {
            switch (name) {
                case "StreamEnabled" -> flag[0] = value.bool();
                case "StreamViewType" -> view[0] = value.string();
                default -> value.skip();
            }
        });
        return new StreamRequest(flag[0], view[0]);
    }

    void check(ParameterValidation parameterValidation) {
        parameterValidation
                .notNull("streamSpecification.streamEnabled", enabled)
                .oneOf("streamSpecification.streamViewType", view, VIEWS);
    }

    /** Refuses a stream without a view, and a view without a stream. */
    void checkTogether() {
        if (isOn() && view == null) {
            throw ErrorMessage.STREAM_NO_VIEW.refusal();
        }
        if (!isOn() && view != null) {
            throw ErrorMessage.STREAM_VIEW_ALONE.refusal();
        }
    }

    public boolean isOn() {
        return Boolean.TRUE.equals(enabled);
    }

    public StreamDefinition.View wanted() {
        return StreamDefinition.View.valueOf(SchemaValidation.require(view));
    }
}
