package dev.hedgerow.schema.value;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.schema.Json;
import dev.hedgerow.schema.ValueType;
import java.util.Base64;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Pattern;

/** Parses texts, and values that raw rows write as text. */
public final class TextParser {
    private static final Pattern UUID_FORM =
            Pattern.compile("[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}");

    private static final String BASE64 = "base64:";

    private TextParser() {}

    static ParseResult string(Object raw) {
        if (raw instanceof Map<?, ?> map && map.containsKey("$bytes")) {
            return new ParseResult.Mismatch(
                    "a string", "decode the bytes, or make the property a Blob");
        }
        if (!(raw instanceof String text)) {
            return new ParseResult.Mismatch("a string", "write it in quotes");
        }
        return JsonTree.isWellFormed(text)
                ? new ParseResult.Good(text)
                : new ParseResult.Bad("contains an unpaired surrogate");
    }

    static ParseResult bool(Object raw) {
        return switch (raw) {
            case Boolean flag -> new ParseResult.Good(flag);
            case String text when text.toLowerCase(Locale.ROOT).equals("true") ->
                    new ParseResult.Good(true);
            case String text when text.toLowerCase(Locale.ROOT).equals("false") ->
                    new ParseResult.Good(false);
            default -> new ParseResult.Mismatch("true or false", "");
        };
    }

    static ParseResult enumeration(Object raw, ValueType.Enumeration type) {
        if (raw instanceof String text) {
            if (type.values().contains(text)) {
                return new ParseResult.Good(text);
            }
            String fix =
                    SpellingSuggester.word(text, type.values()).isPresent()
                            ? SpellingSuggester.fix(text, type.values())
                            : "use one of them, or add the word";
            return new ParseResult.Bad("is not one of " + shown(type), fix);
        }
        return new ParseResult.Bad("is not one of " + shown(type));
    }

    private static String shown(ValueType.Enumeration type) {
        int max = 20;
        String all = String.join(", ", type.values().stream().limit(max).toList());
        return type.values().size() > max ? all + ", …" : all;
    }

    static ParseResult uuid(Object raw) {
        return switch (raw) {
            case UUID uuid -> new ParseResult.Good(uuid);
            case String text when UUID_FORM.matcher(text).matches() ->
                    new ParseResult.Good(UUID.fromString(text));
            default ->
                    new ParseResult.Bad(
                            "is not a UUID", "write it as 8-4-4-4-12 hexadecimal digits");
        };
    }

    static ParseResult blob(Object raw) {
        if (raw instanceof Blob blob) {
            return new ParseResult.Good(blob);
        }
        Object content = raw instanceof Map<?, ?> map && map.size() == 1 ? map.get("$bytes") : raw;
        if (content instanceof String text) {
            try {
                return new ParseResult.Good(
                        new Blob(Base64.getDecoder().decode(withoutPrefix(text))));
            } catch (IllegalArgumentException _) {
                return notBase64();
            }
        }
        return notBase64();
    }

    /** Removes the prefix {@code base64:}, which other products write before a blob. */
    private static String withoutPrefix(String text) {
        return text.startsWith(BASE64) ? text.substring(BASE64.length()) : text;
    }

    private static ParseResult notBase64() {
        return new ParseResult.Bad("is not base64", "use A-Z a-z 0-9 + / with = at the end");
    }

    /**
     * Parses a text that begins like an object or a list as JSON, because CSV has no other form.
     * Every other text is a JSON string.
     */
    static ParseResult json(Object raw) {
        if (raw instanceof Json json) {
            return new ParseResult.Good(json);
        }
        Object tree = raw instanceof JsonTree(String content) ? content : raw;
        if (raw instanceof String text && (text.startsWith("{") || text.startsWith("["))) {
            var parsed = JsonTree.parse(text);
            if (parsed.isEmpty()) {
                return new ParseResult.Bad("starts with { or [ but is not valid JSON");
            }
            tree = parsed.get().root();
        }
        return CanonicalJson.canonical(tree)
                .<ParseResult>map(text -> new ParseResult.Good(new Json(text)))
                .orElseGet(() -> new ParseResult.Bad("is not JSON of at most 64 levels"));
    }
}
