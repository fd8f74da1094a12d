package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.wire.Attributes;
import dev.hedgerow.dynamodb.wire.JsonInput;
import org.jspecify.annotations.Nullable;

/** A legacy change of one attribute, before validation. */
final class LegacyUpdate {
    @Nullable String action;
    @Nullable Attributes value;

    static LegacyUpdate read(JsonInput input) {
        var update = new LegacyUpdate();
        input.structure((name, member) -> {
            switch (name) {
                case "Action" -> update.action = member.string();
                case "Value" -> update.value = member.value(LegacyCondition.VALUE);
                default -> member.skip();
            }
        });
        return update;
    }
}
