package dev.hedgerow.automation;

import dev.hedgerow.core.route.Call;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.regex.Pattern;

/** Validates the names of tasks, schedules and webhooks, and their number. */
final class Names {

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

    private Names() {}

    static void require(String of, String name) {
        if (!NAME.matcher(name).matches()) {
            throw Call.invalid(
                    "'%.80s' is not a valid %s name: use up to 64 letters, digits, '-' and '_'"
                            .formatted(name, of));
        }
    }

    static void requireAtMost(int count, int max, String sentence) {
        if (count > max) {
            throw HedgerowException.of(Failure.LIMIT_EXCEEDED, sentence.formatted(max));
        }
    }
}
