package dev.hedgerow.dynamodb.expression.parser;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.Action;
import dev.hedgerow.dynamodb.expression.ExpressionKind;
import dev.hedgerow.dynamodb.expression.Functions;
import dev.hedgerow.dynamodb.expression.Operand;
import dev.hedgerow.dynamodb.expression.Path;
import dev.hedgerow.dynamodb.expression.parser.Token.Form;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Parses updates: the sections SET, REMOVE, ADD and DELETE in any order, each once. */
public final class UpdateGrammar extends Grammar {
    private static final Set<String> KEYWORDS = Set.of("SET", "REMOVE", "ADD", "DELETE");

    private final List<Action> actions = new ArrayList<>();
    private final Set<Section> seen = EnumSet.noneOf(Section.class);

    private enum Section {
        SET,
        REMOVE,
        ADD,
        DELETE
    }

    private UpdateGrammar(String source) {
        super(ExpressionKind.UPDATE, source, KEYWORDS);
    }

    public static List<Action> parse(String source) {
        var grammar = new UpdateGrammar(source);
        do {
            grammar.section();
        } while (grammar.peek().form() != Form.END);
        grammar.checkFaults();
        return List.copyOf(grammar.actions);
    }

    private void section() {
        if (!isKeyword(peek())) {
            throw syntax();
        }
        Section section = Section.valueOf(next().text().toUpperCase(Locale.ROOT));
        if (!seen.add(section)) {
            fault(Rank.SECTION, ErrorMessage.UPDATE_SECTION.text(section));
        }
        do {
            countOperator();
            Path path = path();
            actions.add(
                    switch (section) {
                        case SET -> {
                            expect("=");
                            yield new Action.Set(path, value());
                        }
                        case REMOVE -> new Action.Remove(path);
                        case ADD -> new Action.Add(path, placeholder());
                        case DELETE -> new Action.Delete(path, placeholder());
                    });
        } while (take(","));
    }

    private Operand placeholder() {
        if (peek().form() != Form.VALUE_PLACEHOLDER) {
            throw syntax();
        }
        return operand();
    }

    /** Parses an operand, a sum or a difference, with or without parentheses. */
    private Operand value() {
        if (take("(")) {
            countOperator();
            Operand inner = value();
            expect(")");
            return inner instanceof Operand.Arithmetic ? inner : arithmetic(inner);
        }
        return arithmetic(operand());
    }

    private Operand arithmetic(Operand left) {
        if (peek().is("+") || peek().is("-")) {
            countOperator();
            boolean minus = next().is("-");
            return new Operand.Arithmetic(minus, left, operandInParentheses());
        }
        return left;
    }

    @Override
    void checkFunction(String name, List<Operand> arguments) {
        if (!Functions.OF_UPDATES.containsKey(name)) {
            fault(Rank.UNKNOWN_FUNCTION, ErrorMessage.UNKNOWN_FUNCTION.text(name));
        }
    }
}
