package dev.hedgerow.dynamodb.expression.parser;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Parses projections: paths separated by commas. */
public final class ProjectionGrammar extends Grammar {
    private ProjectionGrammar(String source) {
        super(ExpressionKind.PROJECTION, source, Set.of());
    }

    public static List<Path> parse(String source) {
        var grammar = new ProjectionGrammar(source);
        var paths = new ArrayList<Path>();
        do {
            paths.add(grammar.path());
        } while (grammar.take(","));
        grammar.expectEnd();
        grammar.checkFaults();
        return List.copyOf(paths);
    }

    @Override
    void checkFunction(String name, List<Operand> arguments) {
        fault(Rank.UNKNOWN_FUNCTION, ErrorMessage.UNKNOWN_FUNCTION.text(name));
    }
}
