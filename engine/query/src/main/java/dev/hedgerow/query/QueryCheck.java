package dev.hedgerow.query;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;

/**
 * What a query would return and need, determined without running it.
 *
 * @param columns empty if there are problems
 * @param parameters the names of the parameters, in the order of the text
 * @param update whether the query changes the graph
 */
public record QueryCheck(
        List<String> columns, List<String> parameters, boolean update, List<Problem> problems) {
    public QueryCheck {
        columns = List.copyOf(columns);
        parameters = List.copyOf(parameters);
        problems = List.copyOf(problems);
    }

    /**
     * A problem in a range of the text. The range is counted in UTF-16 code units, as editors do.
     */
    public record Problem(int start, int end, String message) {
        /**
         * @throws HedgerowException the given failure, unless it is an error at a position of the
         *     text
         */
        static Problem of(HedgerowException failure, String text) {
            if (failure.failure() != Failure.CYPHER_INVALID
                    || !(failure.context().get("line") instanceof Integer line)
                    || !(failure.context().get("column") instanceof Integer column)) {
                throw failure;
            }
            int place = offset(text, line, column);
            // The position of a property is the dot before its name.
            int start = text.startsWith(".", place) ? place + 1 : place;
            return new Problem(start, end(text, start), failure.violations().getFirst().problem());
        }

        /** Converts a line and a column in code points, both counted from 1, to an offset. */
        private static int offset(String text, int line, int column) {
            int start = 0;
            for (int i = 1; i < line; i++) {
                start = text.indexOf('\n', start) + 1;
            }
            int last = Math.max(0, text.length() - 1);
            int points = Math.min(column - 1, text.codePointCount(start, text.length()));
            return Math.min(last, text.offsetByCodePoints(start, points));
        }

        /** Returns the end of the word at the offset, or of the single character there. */
        private static int end(String text, int start) {
            int end = start;
            while (end < text.length() && Character.isJavaIdentifierPart(text.charAt(end))) {
                end++;
            }
            return Math.max(end, Math.min(text.length(), start + 1));
        }
    }
}
