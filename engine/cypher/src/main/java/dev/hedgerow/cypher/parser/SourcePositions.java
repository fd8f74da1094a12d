package dev.hedgerow.cypher.parser;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ast.Position;
import org.antlr.v4.runtime.ParserRuleContext;
import org.antlr.v4.runtime.Token;
import org.antlr.v4.runtime.misc.Interval;

/** Positions and source texts of nodes of the parse tree. */
final class SourcePositions {
    private SourcePositions() {}

    static Position of(Token token) {
        return new Position(token.getLine(), token.getCharPositionInLine() + 1);
    }

    static Position of(ParserRuleContext context) {
        return of(context.getStart());
    }

    /** The text as it was written, with its spaces. */
    static String text(ParserRuleContext context) {
        int from = context.getStart().getStartIndex();
        int to = context.getStop().getStopIndex();
        return context.getStart().getInputStream().getText(new Interval(from, to));
    }

    /** A construct of the grammar that the engine does not have. */
    static RuntimeException unsupported(ParserRuleContext context) {
        return unsupported(context, "");
    }

    /** The same, with a sentence that says what to do instead. */
    static RuntimeException unsupported(ParserRuleContext context, String advice) {
        String text = text(context);
        return CypherError.UNSUPPORTED.at(
                of(context),
                "'%s' is not supported. %s"
                        .formatted(text.length() <= 60 ? text : text.substring(0, 59) + "…", advice)
                        .strip());
    }
}
