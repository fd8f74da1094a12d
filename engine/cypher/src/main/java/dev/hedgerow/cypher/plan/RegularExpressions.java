package dev.hedgerow.cypher.plan;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.execution.Batch;
import dev.hedgerow.cypher.execution.Evaluator;
import dev.hedgerow.cypher.execution.Execution;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ValueFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * The operator {@code =~}. The search checks the deadline whenever it reads a character, because
 * some patterns need exponential time.
 */
record RegularExpressions(Evaluator text, Evaluator pattern) implements Evaluator {
    private static final Pattern COUNT = Pattern.compile("\\{([0-9]{1,20})");
    private static final double REPETITIONS_MAX = 1e6;

    @Override
    public @Nullable Object value(Execution execution, Batch batch, int row) {
        Object subject = text.value(execution, batch, row);
        Object expression = pattern.value(execution, batch, row);
        if (!(subject instanceof String characters) || !(expression instanceof String source)) {
            return null;
        }
        execution.budget().visit(source);
        try {
            return compiled(source)
                    .matcher(
                            new LimitedText(characters, 0, characters.length(), execution.budget()))
                    .matches();
        } catch (StackOverflowError _) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "The regular expression %s is too complex for this string."
                            .formatted(ValueFormat.described(source)));
        }
    }

    private static Pattern compiled(String source) {
        checkRepetitions(source);
        try {
            return Pattern.compile(source);
        } catch (IllegalArgumentException e) {
            String reason =
                    e instanceof PatternSyntaxException syntax ? syntax.getDescription() : "";
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "%s is not a valid regular expression: %s"
                            .formatted(ValueFormat.described(source), reason));
        }
    }

    /** Repetitions of nothing, like {@code ((){1000}){1000}}, never read a character. */
    private static void checkRepetitions(String source) {
        double repetitions = 1;
        Matcher counts = COUNT.matcher(source);
        while (counts.find()) {
            repetitions *= Math.max(1, Double.parseDouble(counts.group(1)));
        }
        if (repetitions > REPETITIONS_MAX) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "The regular expression %s repeats its parts too often."
                            .formatted(ValueFormat.described(source)));
        }
    }

    private record LimitedText(String text, int from, int to, Budget budget)
            implements CharSequence {
        @Override
        public int length() {
            return to - from;
        }

        @Override
        public char charAt(int index) {
            budget.step();
            return text.charAt(from + index);
        }

        @Override
        public CharSequence subSequence(int begin, int end) {
            return new LimitedText(text, from + begin, from + end, budget);
        }

        @Override
        public String toString() {
            return text.substring(from, to);
        }
    }
}
