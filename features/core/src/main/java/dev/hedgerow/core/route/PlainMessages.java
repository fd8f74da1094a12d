package dev.hedgerow.core.route;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Removes the advice that only the command line or a program can follow, for people in the console.
 * A message first says what failed, and then what to do. So a later clause that names an option or
 * a field of a request is left out with the rest of its sentence, and so is such a parenthesis.
 */
public final class PlainMessages {
    /** An option, or one of the fields that advice names. A quoted value is not an option. */
    private static final String SYNTAX =
            "(?:(?<![^\\s(])--[a-z]{2}|\\b(?:if(?:From|Into|Head|Version|Resolutions)|timeoutMs)\\b)";

    private static final Pattern ADVICE = Pattern.compile(SYNTAX);
    private static final Pattern PARENTHESIS =
            Pattern.compile(" \\((?=[^()]{0,200}" + SYNTAX + ")[^()]{0,200}\\)");
    private static final Pattern SENTENCE = Pattern.compile("(?<=\\.) (?=[A-Z'`])");
    private static final Pattern CLAUSE = Pattern.compile("(?=[:;] |, (?:or|with|as in) )");

    private PlainMessages() {}

    /** The same failure with plain messages. */
    public static HedgerowException of(HedgerowException failure) {
        List<Violation> violations =
                failure.violations().stream()
                        .map(each -> each.reworded(of(each.problem()), without(each.fix(), 0)))
                        .toList();
        return HedgerowException.refused(
                failure.failure(),
                of(String.valueOf(failure.getMessage())),
                failure.context(),
                violations);
    }

    /** The first clause always stays. */
    public static String of(String message) {
        return without(message, 1);
    }

    private static String without(String message, int clausesKept) {
        var sentences = new ArrayList<String>();
        int seen = 0;
        for (String sentence : SENTENCE.split(PARENTHESIS.matcher(message).replaceAll(""), -1)) {
            var kept = new StringBuilder();
            for (String clause : CLAUSE.split(sentence, -1)) {
                if (seen++ >= clausesKept && ADVICE.matcher(clause).find()) {
                    kept.append(!kept.isEmpty() && sentence.endsWith(".") ? "." : "");
                    break;
                }
                kept.append(clause);
            }
            if (!kept.isEmpty()) {
                sentences.add(kept.toString());
            }
        }
        return String.join(" ", sentences);
    }
}
