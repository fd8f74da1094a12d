package dev.hedgerow.schema.language;

import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.language.Token.Kind;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The names of one namespace: node types and interfaces, or the properties of a type. As in Cypher,
 * names are case-sensitive, and backticks allow characters that a word cannot have.
 */
final class Names {
    static final int LENGTH_MAX = 64;
    static final String TOO_LONG = "a name must have at most %d characters".formatted(LENGTH_MAX);

    /** Words that are values in the arguments of an annotation. */
    static final Set<String> LITERALS = Set.of("true", "false", "null");

    private final Problems problems;
    private final Map<String, Token> taken = new HashMap<>();

    Names(Problems problems) {
        this.problems = problems;
    }

    /** Adds the name of a node type or interface. Returns false if it is taken. */
    boolean type(Token name) {
        checkType(name);
        return enter(name, "type");
    }

    /** Checks the name of a type without adding it. */
    void checkType(Token name) {
        check(name);
        if (Schema.isSystem(name.text())) {
            problems.report(
                    name,
                    name + " is reserved for the graph's stored queries",
                    "choose another name");
        } else if (name.text().equals(OpenRow.RETIRED)) {
            problems.report(
                    name,
                    name + " is reserved for an internal type of open graphs",
                    "choose another name");
        } else if (name.kind() != Kind.QUOTED && TokenStream.DECLARATIONS.contains(name.text())) {
            keyword(name);
        }
    }

    /** Adds the name of a property. Returns false if it is taken. */
    boolean property(Token name) {
        check(name);
        if (name.kind() != Kind.QUOTED && LITERALS.contains(name.text())) {
            keyword(name);
        }
        return enter(name, "property");
    }

    private void keyword(Token name) {
        problems.report(
                name, name + " is a keyword of the schema language", "write it in backticks");
    }

    private void check(Token name) {
        String text = name.text();
        if (text.isEmpty()) {
            problems.report(name, "a name cannot be empty");
        } else if (text.length() > LENGTH_MAX) {
            problems.report(name, TOO_LONG);
        } else if (text.codePoints().anyMatch(c -> Character.isISOControl(c) || Lexer.isHalf(c))) {
            problems.report(
                    name, "a name cannot contain a control character or an unpaired surrogate");
        } else if (name.kind() != Kind.QUOTED && text.indexOf('-') >= 0) {
            String fix = "write %s, or the name in backticks".formatted(text.replace('-', '_'));
            problems.report(name, "the unquoted name " + name + " must not contain a hyphen", fix);
        }
    }

    private boolean enter(Token name, String what) {
        Token other = taken.putIfAbsent(name.text(), name);
        if (other != null) {
            problems.report(
                    name,
                    "the %s %s is already declared in line %d".formatted(what, name, other.line()),
                    "choose another name");
        }
        return other == null;
    }
}
