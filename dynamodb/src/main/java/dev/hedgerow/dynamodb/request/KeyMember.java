package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.schema.KeyAttribute;
import dev.hedgerow.dynamodb.schema.KeySchema;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.kernel.ValueMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A name with a value, before validation: the type of an attribute, or its role in a key. */
public record KeyMember(@Nullable String name, @Nullable String word) {
    static final List<String> TYPES = List.of("B", "N", "S");
    static final List<String> ROLES = List.of("HASH", "RANGE");

    static List<KeyMember> list(JsonInput input, String wordName) {
        return input.list(() -> read(input, wordName));
    }

    private static KeyMember read(JsonInput input, String wordName) {
        var parts = new String[2];
        input.structure((name, value) -> {
            if (name.equals("AttributeName")) {
                parts[0] = value.string();
            } else if (name.equals(wordName)) {
                parts[1] = value.string();
            } else {
                value.skip();
            }
        });
        return new KeyMember(parts[0], parts[1]);
    }

    static void check(
            ParameterValidation parameterValidation,
            String place,
            String wordName,
            @Nullable List<KeyMember> members,
            List<String> words) {
        if (members == null) {
            return;
        }
        for (int i = 0; i < members.size(); i++) {
            String member = place + "." + (i + 1) + ".member.";
            parameterValidation
                    .notNull(member + "attributeName", members.get(i).name())
                    .notNull(member + wordName, members.get(i).word())
                    .oneOf(member + wordName, members.get(i).word(), words);
        }
    }

    static List<String> names(List<KeyMember> members) {
        return members.stream().map(member -> SchemaValidation.require(member.name())).toList();
    }

    /** The types of attributes, by name. */
    public static Map<String, Type> types(List<KeyMember> definitions) {
        var types = new LinkedHashMap<String, Type>();
        for (KeyMember definition : definitions) {
            String name = SchemaValidation.require(definition.name());
            if (types.put(name, Type.valueOf(SchemaValidation.require(definition.word())))
                    != null) {
                throw ErrorMessage.TABLE_DEFINED_TWICE.refusal(name);
            }
        }
        return types;
    }

    static KeySchema keys(List<KeyMember> schema, Map<String, Type> types) {
        var hash = new ArrayList<KeyAttribute>();
        var range = new ArrayList<KeyAttribute>();
        for (KeyMember part : schema) {
            String name = SchemaValidation.require(part.name());
            var key = new KeyAttribute(name, SchemaValidation.require(types.get(name)));
            ("HASH".equals(part.word()) ? hash : range).add(key);
        }
        return new KeySchema(List.copyOf(hash), List.copyOf(range));
    }

    /** Checks the definition of a key. */
    static void checkKeys(List<KeyMember> keys, Set<String> defined, int partsMax) {
        List<String> names = names(keys);
        if (!defined.containsAll(names)) {
            throw ErrorMessage.TABLE_KEY_UNDEFINED.refusal(
                    String.join(", ", names), String.join(", ", defined));
        }
        if (ValueMap.setOf(names).size() < names.size()) {
            throw ErrorMessage.TABLE_KEY_SAME.refusal();
        }
        int hash = 0;
        int range = 0;
        for (KeyMember key : keys) {
            if ("HASH".equals(key.word()) && range == 0) {
                hash++;
            } else if ("HASH".equals(key.word())) {
                throw ErrorMessage.TABLE_KEY_SECOND.refusal();
            } else {
                range++;
            }
        }
        if (hash == 0) {
            throw ErrorMessage.TABLE_KEY_FIRST.refusal();
        }
        if (hash > partsMax || range > partsMax) {
            throw ErrorMessage.TABLE_KEY_SECOND.refusal();
        }
    }
}
