package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.gq.Token.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Parses the clauses of {@code match} and of nested blocks. They are tried in the order block,
 * node, triple, filter.
 */
final class BlockParser {
    private static final int HOPS_MAX = 1_000_000;

    /** Words that begin a clause of GQ 3, with what GQ 2 has instead. */
    private static final Map<String, String> EDITION_3 =
            Map.of(
                    "where", "Write the condition as a clause inside the braces.",
                    "optional", "Use Cypher's OPTIONAL MATCH.",
                    "let", "Use Cypher's LET.",
                    "from", "Rank with nearest, bm25 or rrf in 'order'.");

    private final Tokens tokens;
    private final ValueParser values;

    BlockParser(Tokens tokens, ValueParser values) {
        this.tokens = tokens;
        this.values = values;
    }

    Syntax.Block block() {
        Token start = tokens.expect("{");
        var elements = new ArrayList<Syntax.Element>();
        do {
            elements.add(tokens.nested(this::element));
            tokens.accept(",");
        } while (!tokens.accept("}"));
        return new Syntax.Block(start, elements);
    }

    private Syntax.Element element() {
        Token first = tokens.peek();
        if (ValueParser.isAny(first, EDITION_3.keySet())) {
            throw first.ofEdition3(
                    first + " in a pattern", EDITION_3.getOrDefault(first.text(), ""));
        }
        if (first.is("not") && (tokens.peek(1).is("{") || tokens.peek(1).is("exists"))) {
            tokens.next();
            tokens.accept("exists");
            return new Syntax.Exists(true, block());
        }
        if (tokens.accept("exists")) {
            return new Syntax.Exists(false, block());
        }
        if (ValueParser.isAny(first, ValueTranslator.AGGREGATES)) {
            return aggregate();
        }
        if (first.kind() == Kind.VARIABLE && tokens.peek(1).is(":")) {
            tokens.next();
            tokens.next();
            Token type = tokens.expect(Kind.TYPE, "a node type");
            return new Syntax.Node(first, type, tokens.peek().is("{") ? assignments() : List.of());
        }
        if (first.kind() == Kind.END || first.is("}") || first.is("return")) {
            throw tokens.expected(first.is("}") ? "a clause" : "a clause or '}'");
        }
        return isTriple() ? triple() : new Syntax.Filter(values.value());
    }

    /** {@code { name: value, … }}, with optional commas. */
    List<Syntax.Assignment> assignments() {
        tokens.expect("{");
        var assignments = new ArrayList<Syntax.Assignment>();
        while (!tokens.accept("}")) {
            Token name = values.propertyName();
            tokens.expect(":");
            assignments.add(new Syntax.Assignment(name, values.value()));
            tokens.accept(",");
        }
        return assignments;
    }

    private Syntax.Element aggregate() {
        Token function = tokens.next();
        Syntax.Value argument = null;
        if (!function.is("count") || tokens.peek().is("(")) {
            tokens.expect("(");
            argument = values.value();
            tokens.expect(")");
        }
        if (!tokens.peek().is("{")) {
            throw function.error(
                    CypherError.INVALID_AGGREGATION,
                    "In 'match', an aggregate needs a block, as in: count { $p knows $f } > 2");
        }
        Syntax.Block block = block();
        if (!ValueParser.isAny(tokens.peek(), ValueParser.COMPARISONS)) {
            throw tokens.expected("a comparison after the block (such as '> 2')");
        }
        return new Syntax.Aggregate(function, argument, block, tokens.next(), values.value());
    }

    private static boolean isEdge(Token token) {
        return token.kind() == Kind.STRING
                || (token.kind() == Kind.NAME && !ValueParser.RESERVED.contains(token.text()));
    }

    /** A filter can begin with a variable too, and no separator ends it. */
    private boolean isTriple() {
        if (tokens.peek().kind() != Kind.VARIABLE) {
            return false;
        }
        int at = tokens.peek(1).kind() == Kind.VARIABLE && tokens.peek(2).is(":") ? 3 : 1;
        Token edge = tokens.peek(at);
        Token second = tokens.peek(at + 1);
        Token third = tokens.peek(at + 2);
        if (edge.is("<")) {
            return (isEdge(second) || second.is("*")) && (third.is(">") || third.is("|"));
        }
        if (edge.is("(")) {
            return isEdge(second) && third.is("|");
        }
        if (edge.kind() == Kind.TYPE && at == 1) {
            String small =
                    edge.text().substring(0, 1).toLowerCase(Locale.ROOT) + edge.text().substring(1);
            throw edge.error(
                    CypherError.UNEXPECTED_SYNTAX,
                    "A relationship type in a pattern must begin with a lowercase letter: write '%s'.",
                    ValueParser.RESERVED.contains(small) ? '"' + small + '"' : small);
        }
        boolean hasBounds = second.is("{") && third.kind() == Kind.INTEGER && !edge.is("count");
        return (isEdge(edge) || edge.is("*"))
                && (hasBounds || (second.kind() == Kind.VARIABLE && !third.is(".")));
    }

    private Syntax.Element triple() {
        Token from = tokens.next();
        Token edge = null;
        if (tokens.peek().kind() == Kind.VARIABLE) {
            edge = tokens.next();
            tokens.expect(":");
        }
        boolean undirected = tokens.accept("<");
        boolean isGroup = !undirected && tokens.accept("(");
        var types = new ArrayList<Token>();
        if (!tokens.accept("*")) {
            do {
                if (!isEdge(tokens.peek())) {
                    throw tokens.expected("a relationship type");
                }
                types.add(tokens.next());
            } while ((undirected || isGroup) && tokens.accept("|"));
        }
        if (undirected || isGroup) {
            tokens.expect(undirected ? ">" : ")");
        }
        Syntax.Hops hops = hops();
        return new Syntax.Triple(
                from, edge, types, undirected, hops, tokens.expect(Kind.VARIABLE, "a variable"));
    }

    private Syntax.Hops hops() {
        Token start = tokens.peek();
        if (!tokens.accept("{")) {
            return new Syntax.Hops(1, 1);
        }
        long min = tokens.integer("a number of hops", HOPS_MAX);
        tokens.expect(",");
        long max = tokens.integer("a maximum number of hops", HOPS_MAX);
        tokens.expect("}");
        if (min < 1 || min > max) {
            throw start.error(
                    CypherError.NUMBER_OUT_OF_RANGE,
                    "The bounds {min,max} must satisfy 1 <= min <= max.");
        }
        return new Syntax.Hops((int) min, (int) max);
    }
}
