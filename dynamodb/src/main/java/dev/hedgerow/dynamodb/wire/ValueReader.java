package dev.hedgerow.dynamodb.wire;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.value.Decimal;
import dev.hedgerow.dynamodb.value.ScalarOrder;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Utf8;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Parses attribute values. It remembers the first error and continues. */
final class ValueReader {
    private static final Value NOTHING = new Value.Null();

    /** With more levels, the older layer answers the request. */
    private static final int DEEP_LEVELS = 63;

    private final JsonInput input;
    private final JsonParser parser;
    private @Nullable ApiException fault;

    ValueReader(JsonInput input) {
        this.input = input;
        this.parser = input.parser();
    }

    @Nullable ApiException fault() {
        return fault;
    }

    private Value faulty(ApiException apiException) {
        // names are checked before the depth of values
        boolean name = apiException.sentence() == ErrorMessage.NAME_EMPTY;
        if (fault == null || (name && fault.sentence() == ErrorMessage.NESTING)) {
            fault = apiException;
        }
        return NOTHING;
    }

    /** Reads the value of the attribute with this name. */
    Value named(String name, int level) {
        if (name.isEmpty()) {
            faulty(ErrorMessage.NAME_EMPTY.refusal());
        }
        return value(level);
    }

    /** Reads the value at the parser's position. */
    Value value(int level) {
        if (parser.currentToken() == JsonToken.VALUE_NULL) {
            return faulty(ErrorMessage.VALUE_EMPTY.refusal());
        }
        input.expectObject();
        if (level > Value.LEVELS_MAX) {
            if (deepest(level) > DEEP_LEVELS) {
                input.foundDeepValue();
            }
            return faulty(ErrorMessage.NESTING.refusal());
        }
        Value found = null;
        Type foundType = null;
        boolean several = false;
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            Type type = type(parser.currentName());
            JsonToken token = parser.nextToken();
            if (type == null) {
                parser.skipChildren();
            } else if (token != JsonToken.VALUE_NULL) {
                if (type == foundType) {
                    throw ErrorMessage.JSON.refusal();
                }
                several |= foundType != null;
                foundType = type;
                found = read(type, level);
            }
        }
        if (several) {
            return faulty(ErrorMessage.VALUE_TWO_TYPES.refusal());
        }
        return found == null ? faulty(ErrorMessage.VALUE_EMPTY.refusal()) : found;
    }

    /** Skips a value and returns its deepest level. Each level has two JSON containers. */
    private int deepest(int level) {
        int open = 1;
        int most = 1;
        while (open > 0) {
            JsonToken token = parser.nextToken();
            if (token.isStructStart()) {
                most = Math.max(most, ++open);
            } else if (token.isStructEnd()) {
                open--;
            }
        }
        return level + (most - 1) / 2;
    }

    private static @Nullable Type type(String name) {
        return switch (name) {
            case "S" -> Type.S;
            case "N" -> Type.N;
            case "B" -> Type.B;
            case "SS" -> Type.SS;
            case "NS" -> Type.NS;
            case "BS" -> Type.BS;
            case "M" -> Type.M;
            case "L" -> Type.L;
            case "NULL" -> Type.NULL;
            case "BOOL" -> Type.BOOL;
            default -> null;
        };
    }

    private Value read(Type type, int level) {
        return switch (type) {
            case S -> input.text();
            case N -> number();
            case B -> new Value.Binary(Base64Text.decode(input.string()));
            case SS, NS, BS -> set(type);
            case M -> document(level);
            case L -> sequence(level);
            case NULL -> input.bool() ? NOTHING : faulty(ErrorMessage.NULL_NOT_TRUE.refusal());
            case BOOL -> new Value.Bool(input.bool());
        };
    }

    private Value number() {
        String text = input.string();
        try {
            return new Value.Numeric(
                    input.valueLayer() == ValueLayer.STATEMENT
                            ? Decimal.parseOfStatement(text)
                            : Decimal.parse(text));
        } catch (ApiException apiException) {
            return faulty(apiException);
        }
    }

    private Value sequence(int level) {
        input.expectArray();
        var values = new ArrayList<Value>();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            values.add(value(level + 1));
        }
        return new Value.Sequence(values);
    }

    private Value document(int level) {
        input.expectObject();
        var attributes = new LinkedHashMap<String, Value>();
        while (parser.nextToken() == JsonToken.PROPERTY_NAME) {
            String name = parser.currentName();
            parser.nextToken();
            if (Utf8.length(name) < 0 || attributes.put(name, named(name, level + 1)) != null) {
                throw ErrorMessage.JSON.refusal();
            }
        }
        return new Value.Document(attributes);
    }

    private Value set(Type type) {
        var members = new ArrayList<Value>();
        input.expectArray();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            if (parser.currentToken() == JsonToken.VALUE_NULL) {
                continue;
            }
            switch (type.member()) {
                case N -> members.add(number());
                case B -> members.add(new Value.Binary(Base64Text.decode(input.string())));
                default -> members.add(input.text());
            }
        }
        if (members.isEmpty()) {
            return faulty(empty(type).refusal());
        }
        // an earlier error of the body hides errors of these values
        if (members.stream().anyMatch(member -> member.type() != type.member())) {
            return NOTHING;
        }
        Optional<List<Value>> sorted = ScalarOrder.sorted(members);
        return sorted.isPresent()
                ? new Value.Set(type, sorted.get())
                : faulty(DuplicateMembers.refusal(type, members, input.valueLayer()));
    }

    private static ErrorMessage empty(Type set) {
        return set == Type.SS
                ? ErrorMessage.SS_EMPTY
                : set == Type.NS ? ErrorMessage.NS_EMPTY : ErrorMessage.BS_EMPTY;
    }
}
