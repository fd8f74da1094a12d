package dev.hedgerow.cypher.function;

import java.util.List;
import java.util.Locale;

/**
 * The declaration of a function. The analyzer takes name and arity from it, and the reference in
 * {@code docs/reference/functions.md} is generated from it.
 *
 * @param text such as {@code left(input: STRING, length: INTEGER): STRING}; {@code ?} after the
 *     name of a parameter makes it optional, and a last parameter {@code ...} repeats the one
 *     before
 */
public record Signature(String text, String description) {
    private static final int VARIADIC_MAX = 1_000;

    /** In lower case, with its namespace. */
    public String name() {
        return text.substring(0, text.indexOf('(')).toLowerCase(Locale.ROOT);
    }

    /** The minimum number of arguments. */
    public int min() {
        int required = 0;
        for (String parameter : parameters()) {
            required += parameter.contains("?:") || parameter.equals("...") ? 0 : 1;
        }
        return required;
    }

    /** The maximum number of arguments. */
    public int max() {
        List<String> parameters = parameters();
        return parameters.contains("...") ? VARIADIC_MAX : parameters.size();
    }

    /** The declared type of the first parameter, such as {@code LIST | STRING}. */
    public String firstType() {
        return parameters().getFirst().split(": ", 2)[1];
    }

    /** The declared type of the result, such as {@code DATE}; empty without one. */
    public String resultType() {
        return text.substring(text.indexOf(')') + 1).replace(": ", "");
    }

    private List<String> parameters() {
        String list = text.substring(text.indexOf('(') + 1, text.indexOf(')'));
        return list.isEmpty() ? List.of() : List.of(list.split(", ", -1));
    }
}
