package dev.hedgerow.schema.language;

import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rules for the names of types and properties. The Cypher engine ignores the case of names, and its
 * own columns begin with an underscore.
 */
final class Names {
    static final int LENGTH_MAX = 64;
    static final String TOO_LONG = "a name has at most %d characters".formatted(LENGTH_MAX);

    private static final String LETTERS = "use letters from a to z, digits and underscores";
    private static final Pattern TYPE = Pattern.compile("[A-Z][A-Za-z0-9_]*");
    private static final Pattern PROPERTY = Pattern.compile("[a-z][A-Za-z0-9_]*");
    private static final Set<String> RESERVED = Set.of("true", "false", "null");
    private static final Set<String> RESERVED_OF_EDGES = Set.of("from", "to");

    private final Problems problems;
    private final Map<String, Token> taken = new HashMap<>();

    Names(Problems problems) {
        this.problems = problems;
    }

    /** Checks the name of a type. Returns false if a type cannot have it. */
    boolean type(Token name) {
        if (!TYPE.matcher(name.text()).matches()) {
            problems.report(name, name + " is not a valid type name", LETTERS);
        }
        return enter(name, "type");
    }

    /** Checks the name of a property. Returns false if a property cannot have it. */
    boolean property(Token name, boolean edge) {
        String text = name.text();
        String lower = text.toLowerCase(Locale.ROOT);
        if (text.startsWith("_")) {
            problems.report(
                    name, name + " begins with an underscore, as names of the system do", "");
        } else if (text.indexOf('-') >= 0) {
            String fix = "write `" + text.replace('-', '_') + "`";
            problems.report(name, name + " has a hyphen", fix);
        } else if (TYPE.matcher(text).matches()) {
            String small = Character.toLowerCase(text.charAt(0)) + text.substring(1);
            problems.report(
                    name, "properties begin with a small letter: " + name, "write `" + small + "`");
        } else if (!PROPERTY.matcher(text).matches()) {
            problems.report(name, name + " is not a valid property name", LETTERS);
        }
        if (RESERVED.contains(lower)) {
            problems.report(
                    name, name + " is a keyword of the schema language", "choose another name");
        } else if (edge && RESERVED_OF_EDGES.contains(lower)) {
            problems.report(
                    name,
                    name + " is reserved for the ends of an edge",
                    "write `" + lower + "_date`, for example");
        }
        return enter(name, "property");
    }

    private boolean enter(Token name, String what) {
        if (name.text().length() > LENGTH_MAX) {
            problems.report(name, TOO_LONG);
        }
        Token other = taken.putIfAbsent(name.text().toLowerCase(Locale.ROOT), name);
        if (other == null) {
            return true;
        }
        problems.report(
                name,
                other.text().equals(name.text())
                        ? "the %s %s is already declared in line %d"
                                .formatted(what, name, other.line())
                        : "%s differs from %s in line %d by capitals only"
                                .formatted(name, other, other.line()),
                "choose another name");
        return false;
    }
}
