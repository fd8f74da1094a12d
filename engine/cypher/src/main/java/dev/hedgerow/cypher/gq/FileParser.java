package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.gq.Token.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Parses the declarations of a text. The first error ends it. */
final class FileParser {
    private static final Set<String> SCALARS =
            Set.of(
                    "String",
                    "Bool",
                    "I32",
                    "I64",
                    "U32",
                    "U64",
                    "F32",
                    "F64",
                    "Date",
                    "DateTime",
                    "Blob");
    private static final Set<String> VERBS = Set.of("insert", "update", "delete");
    private static final int DIMENSIONS_MAX = 16_000;

    /** Statements that OmniGraph allows instead of queries, with Hedgerow's way. */
    private static final Map<String, String> COMMANDS =
            Map.of(
                    "branch", "Use 'hedgerow branch'.",
                    "commit", "Use 'hedgerow branch' or 'hedgerow review'.",
                    "load", "Use 'hedgerow load'.",
                    "explain", "Remove the word.",
                    "show", "Queries have no settings.",
                    "set", "Queries have no settings.",
                    "reset", "Queries have no settings.");

    private final String text;
    private final Tokens tokens;
    private final ValueParser values;
    private final BlockParser blocks;

    FileParser(String text) {
        this.text = text;
        this.tokens = new Tokens(text);
        this.values = new ValueParser(tokens);
        this.blocks = new BlockParser(tokens, values);
    }

    /** At least one declaration, each with its own name. */
    List<Syntax.Declaration> declarations() {
        var declarations = new LinkedHashMap<String, Syntax.Declaration>();
        do {
            Syntax.Declaration next = declaration();
            Syntax.Declaration earlier = declarations.putIfAbsent(next.name().text(), next);
            if (earlier != null) {
                throw next.name()
                        .error(
                                CypherError.VARIABLE_ALREADY_BOUND,
                                "The query %s is already declared in line %d. Rename one.",
                                next.name(),
                                earlier.start().line());
            }
        } while (tokens.peek().kind() != Kind.END);
        return List.copyOf(declarations.values());
    }

    private Syntax.Declaration declaration() {
        Token start = tokens.peek();
        if (ValueParser.isAny(start, COMMANDS.keySet())) {
            throw start.error(
                    CypherError.UNSUPPORTED,
                    "The statement %s is not supported: .gq source must contain only queries. %s",
                    start,
                    COMMANDS.getOrDefault(start.text(), ""));
        }
        int from = tokens.offset();
        tokens.expect("query");
        Token name = tokens.expect(Kind.NAME, "a name that begins with a lowercase letter");
        tokens.expect("(");
        List<Syntax.Parameter> parameters = values.until(")", this::parameter);
        var names = new HashSet<Token>();
        for (Syntax.Parameter each : parameters) {
            if (!names.add(each.variable())) {
                throw each.variable()
                        .error(
                                CypherError.VARIABLE_ALREADY_BOUND,
                                "The parameter %s is declared twice.",
                                each.variable());
            }
        }
        List<String> description = annotations();
        tokens.expect("{");
        Syntax.Body body = tokens.peek().is("match") ? read() : write();
        int last = tokens.offset();
        tokens.expect("}");
        return new Syntax.Declaration(
                name,
                parameters,
                description,
                body,
                text.substring(from, last + 1),
                start.position());
    }

    private Syntax.Parameter parameter() {
        if (tokens.peek().text().startsWith("#")) {
            throw tokens.expected("a parameter with a name (such as $name)");
        }
        Token variable = tokens.expect(Kind.VARIABLE, "a parameter such as $name");
        tokens.expect(":");
        String type = type() + (tokens.accept("?") ? "?" : "");
        if (tokens.peek().is("=")) {
            throw tokens.peek().ofEdition3("parameter defaults", "Pass the value with each call.");
        }
        return new Syntax.Parameter(variable, type);
    }

    private String type() {
        if (tokens.accept("[")) {
            String element = scalar();
            tokens.expect("]");
            return "[" + element + "]";
        }
        if (tokens.peek().kind() != Kind.TYPE || !tokens.peek().text().equals("Vector")) {
            return scalar();
        }
        Token vector = tokens.next();
        tokens.expect("(");
        long dimensions = tokens.integer("a number of dimensions", DIMENSIONS_MAX);
        tokens.expect(")");
        if (dimensions == 0) {
            throw vector.error(
                    CypherError.NUMBER_OUT_OF_RANGE, "A vector must have at least one dimension.");
        }
        return "Vector(" + dimensions + ")";
    }

    private String scalar() {
        if (!SCALARS.contains(tokens.peek().text())) {
            throw tokens.expected("a type such as String, I64, [String] or Vector(384)");
        }
        return tokens.expect(Kind.TYPE, "a type").text();
    }

    private List<String> annotations() {
        var texts = new ArrayList<String>();
        while (tokens.accept("@description") || tokens.accept("@instruction")) {
            tokens.expect("(");
            texts.add(tokens.expect(Kind.STRING, "a string").text());
            tokens.expect(")");
        }
        Token next = tokens.peek();
        if (next.is("@budget")) {
            throw next.ofEdition3("@budget", "Give the request a timeout.");
        }
        if (next.is("as")) {
            throw next.error(
                    CypherError.UNSUPPORTED,
                    "'as commit' and 'as unattached branch' are not supported. Run the query on a branch.");
        }
        return texts;
    }

    private Syntax.Read read() {
        tokens.expect("match");
        Syntax.Block match = blocks.block();
        Token next = tokens.peek();
        if (next.is("where")) {
            throw next.ofEdition3(
                    "'where' after 'match'", "Write the condition as a clause inside the braces.");
        }
        if (ValueParser.isAny(next, VERBS) || next.is("upsert") || next.is("replace")) {
            throw next.ofEdition3("writes after 'match'", "Write: update Type set { … } where …");
        }
        tokens.expect("return");
        boolean distinct = tokens.accept("distinct");
        List<Syntax.Item> items = items();
        List<Syntax.SortKey> order = tokens.accept("order") ? order() : List.of();
        return new Syntax.Read(
                match, distinct, items, order, tokens.accept("limit") ? limit() : null);
    }

    private Long limit() {
        if (tokens.peek().kind() == Kind.VARIABLE) {
            throw tokens.peek().ofEdition3("parameter in 'limit'", "Write a number.");
        }
        return tokens.integer("a limit", Integer.MAX_VALUE);
    }

    private List<Syntax.Item> items() {
        tokens.expect("{");
        var items = new ArrayList<Syntax.Item>();
        do {
            Syntax.Value value = values.value();
            Token alias = null;
            if (tokens.accept("as")) {
                if (ValueParser.isAny(tokens.peek(), ValueParser.RESERVED)) {
                    throw tokens.expected("an alias that is not a reserved word");
                }
                alias = tokens.expect(Kind.NAME, "an alias that begins with a lowercase letter");
            }
            items.add(new Syntax.Item(value, alias));
            tokens.accept(",");
        } while (!tokens.accept("}"));
        return items;
    }

    private List<Syntax.SortKey> order() {
        tokens.expect("{");
        if (tokens.peek().is("}")) {
            throw tokens.expected("an order key (such as $p.name)");
        }
        return values.until("}", this::sortKey);
    }

    private Syntax.SortKey sortKey() {
        Syntax.Value value = values.value();
        Token direction =
                tokens.peek().is("asc") || tokens.peek().is("desc") ? tokens.next() : null;
        if (tokens.peek().is("nulls")) {
            throw tokens.peek()
                    .ofEdition3("'nulls first' or 'nulls last'", "Null is the smallest value.");
        }
        return new Syntax.SortKey(value, direction);
    }

    private Syntax.Write write() {
        var statements = new ArrayList<Syntax.Statement>();
        do {
            Token verb = tokens.peek();
            if (verb.is("upsert") || verb.is("replace")) {
                throw verb.ofEdition3(
                        verb.toString(),
                        "Use 'insert', which replaces a row that has the same key.");
            }
            if (!ValueParser.isAny(verb, VERBS)) {
                throw tokens.expected(
                        (statements.isEmpty() ? "'match'" : "'}'")
                                + ", 'insert', 'update' or 'delete'");
            }
            if (!statements.isEmpty()
                    && verb.is("delete") != statements.getFirst().verb().is("delete")) {
                throw verb.error(
                        CypherError.INVALID_CLAUSE_COMPOSITION,
                        "A query cannot combine 'delete' with 'insert' or 'update'. Split it into two.");
            }
            statements.add(statement());
        } while (!tokens.peek().is("}"));
        return new Syntax.Write(statements);
    }

    private Syntax.Statement statement() {
        Token verb = tokens.next();
        Token type = tokens.expect(Kind.TYPE, "a node or relationship type");
        if (verb.is("insert")) {
            return new Syntax.Statement(verb, type, blocks.assignments(), null);
        }
        List<Syntax.Assignment> assignments = List.of();
        if (verb.is("update")) {
            Token set = tokens.expect("set");
            assignments = blocks.assignments();
            if (assignments.isEmpty()) {
                throw set.error(
                        CypherError.UNEXPECTED_SYNTAX, "An update must set at least one property.");
            }
        }
        tokens.expect("where");
        return new Syntax.Statement(verb, type, assignments, values.value());
    }
}
