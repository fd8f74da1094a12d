package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.HashSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A tag in a request, before validation. */
public record TagRequest(@Nullable String key, @Nullable String value) {
    public static final int TAGS_MAX = 50;
    static final int KEY_MAX = 128;
    static final int VALUE_MAX = 256;
    private static final String RESERVED = "aws:";

    public static TagRequest read(JsonInput input) {
        var parts = new String[2];
        input.structure((name, member) -> {
            switch (name) {
                case "Key" -> parts[0] = member.string();
                case "Value" -> parts[1] = member.string();
                default -> member.skip();
            }
        });
        return new TagRequest(parts[0], parts[1]);
    }

    /** Checks that the tags can be combined. */
    public static void check(List<TagRequest> tags) {
        var parameterValidation = new ParameterValidation();
        for (int i = 0; i < tags.size(); i++) {
            TagRequest tag = tags.get(i);
            String member = "tags." + (i + 1) + ".member.";
            parameterValidation
                    .notNull(member + "key", tag.key)
                    .chars(member + "key", tag.key, 1, KEY_MAX)
                    .notNull(member + "value", tag.value)
                    .chars(member + "value", tag.value, 0, VALUE_MAX);
        }
        parameterValidation.check();
        var keys = new HashSet<String>();
        for (TagRequest tag : tags) {
            String key = SchemaValidation.require(tag.key);
            if (key.startsWith(RESERVED)) {
                throw ErrorMessage.TAG_RESERVED.refusal(key);
            }
            if (!keys.add(key)) {
                throw ErrorMessage.TAG_TWICE.refusal(key);
            }
        }
        if (tags.size() > TAGS_MAX) {
            throw ErrorMessage.TAGS_TOO_MANY.refusal();
        }
    }
}
