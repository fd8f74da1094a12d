package dev.hedgerow.dynamodb.expression;

import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Items and expressions as JSON with single quotes. */
final class ExpressionFixture {
    private final Map<String, String> names = new LinkedHashMap<>();
    private final Map<String, Value> values = new LinkedHashMap<>();

    static Map<String, Value> item(String json) {
        var read = new LinkedHashMap<String, Value>();
        String body = "{\"i\":" + json.replace('\'', '"') + "}";
        JsonInput.read(
                body.getBytes(StandardCharsets.UTF_8),
                (_, input) -> read.putAll(input.attributes().values()));
        return read;
    }

    static String json(Map<String, Value> item) {
        byte[] body =
                JsonOutput.object(out -> {
                    out.writeName("i");
                    new ValueWriter(out).attributes(item);
                });
        String text = new String(body, StandardCharsets.UTF_8).replace('"', '\'');
        return text.substring(5, text.length() - 1);
    }

    static ExpressionFixture value(String placeholder, String json) {
        return new ExpressionFixture().andValue(placeholder, json);
    }

    static ExpressionFixture values(String json) {
        var expressionFixture = new ExpressionFixture();
        expressionFixture.values.putAll(item(json));
        return expressionFixture;
    }

    static ExpressionFixture name(String placeholder, String name) {
        return new ExpressionFixture().andName(placeholder, name);
    }

    static ExpressionFixture nothing() {
        return new ExpressionFixture();
    }

    ExpressionFixture andValue(String placeholder, String json) {
        values.put(placeholder, item("{'v':" + json + "}").get("v"));
        return this;
    }

    ExpressionFixture andName(String placeholder, String name) {
        names.put(placeholder, name);
        return this;
    }

    Placeholders placeholders() {
        return new Placeholders(
                new Expressions(),
                names.isEmpty() ? Optional.empty() : Optional.of(names),
                values.isEmpty() ? Optional.empty() : Optional.of(values));
    }

    boolean isTrue(String condition, String item) {
        Placeholders bound = placeholders();
        Condition tree = bound.condition(ExpressionKind.CONDITION, condition);
        bound.checkAllUsed();
        return Evaluation.isTrue(tree, ItemView.of(item(item)));
    }

    /** The item after the update, as JSON with single quotes. */
    String update(String expression, String item) {
        Placeholders bound = placeholders();
        Update update = bound.update(expression);
        bound.checkAllUsed();
        return json(update.of(item(item)));
    }
}
