package dev.hedgerow.cypher.function;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.value.Budget;
import dev.hedgerow.cypher.value.ValueFormat;
import dev.hedgerow.kernel.RegularExpression;
import java.util.LinkedHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The regular expressions of one execution, which keeps the last few that it compiled. */
public final class RegularExpressions {
    private static final int KEPT = 16;

    private final Budget budget;
    private final LinkedHashMap<String, RegularExpression> compiled = new LinkedHashMap<>();

    public RegularExpressions(Budget budget) {
        this.budget = budget;
    }

    /** The operator {@code =~}; null unless both operands are strings. */
    public @Nullable Boolean matches(@Nullable Object text, @Nullable Object pattern) {
        return (text instanceof String subject && pattern instanceof String source)
                ? use(source, each -> each.matches(subject, budget::step))
                : null;
    }

    /** The groups of each match, the whole match first; see {@link RegularExpression#find}. */
    public void find(String text, String pattern, Consumer<int[]> matches) {
        var _ = use(pattern, each -> each.find(text, budget::step, matches));
    }

    public String replace(String text, String pattern, String replacement) {
        return use(pattern, each -> each.replace(text, replacement, budget::step, budget::admit));
    }

    private <T> T use(String source, Function<RegularExpression, T> action) {
        try {
            RegularExpression pattern =
                    compiled.computeIfAbsent(
                            source, _ -> RegularExpression.of(source, budget::step));
            if (compiled.size() > KEPT) {
                compiled.pollFirstEntry();
            }
            return action.apply(pattern);
        } catch (IllegalArgumentException e) {
            throw CypherError.INVALID_ARGUMENT_VALUE.of(
                    "The regular expression %s cannot be used: %s."
                            .formatted(ValueFormat.described(source), e.getMessage()));
        }
    }
}
