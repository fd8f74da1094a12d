package dev.hedgerow.dynamodb.expression;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.CacheLoader;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import dev.hedgerow.dynamodb.expression.parser.ConditionGrammar;
import dev.hedgerow.dynamodb.expression.parser.ProjectionGrammar;
import dev.hedgerow.dynamodb.expression.parser.UpdateGrammar;
import dev.hedgerow.kernel.CacheBudget;
import java.util.List;
import java.util.stream.Stream;

/**
 * Parses expressions with a cache for each kind, which is bounded by bytes. Invalid texts are not
 * cached.
 */
public final class Expressions {
    /** For each of the six caches. */
    static final long CACHE_BYTES = CacheBudget.EXPRESSIONS.bytes() / 6;

    /** The syntax tree of a list of short paths, for each character. */
    static final long CHARACTER_BYTES = 40;

    private final LoadingCache<String, Condition> keyConditions =
            cache(text -> ConditionGrammar.parse(ExpressionKind.KEY_CONDITION, text));
    private final LoadingCache<String, Condition> filters =
            cache(text -> ConditionGrammar.parse(ExpressionKind.FILTER, text));
    private final LoadingCache<String, Condition> conditions =
            cache(text -> ConditionGrammar.parse(ExpressionKind.CONDITION, text));
    private final LoadingCache<String, Condition> searchConditions =
            cache(text -> ConditionGrammar.parse(ExpressionKind.SEARCH_CONDITION, text));
    private final LoadingCache<String, List<Path>> projections = cache(ProjectionGrammar::parse);
    private final LoadingCache<String, List<Action>> updates = cache(UpdateGrammar::parse);

    private static <T> LoadingCache<String, T> cache(CacheLoader<String, T> parser) {
        return Caffeine.newBuilder()
                .maximumWeight(CACHE_BYTES)
                .weigher((String text, T _) -> CacheBudget.weight(CHARACTER_BYTES * text.length()))
                .executor(Runnable::run)
                .build(parser);
    }

    /** The tree of a condition. The kind must be one of a condition. */
    Condition condition(ExpressionKind expressionKind, String text) {
        return switch (expressionKind) {
            case KEY_CONDITION -> keyConditions.get(text);
            case FILTER -> filters.get(text);
            case CONDITION -> conditions.get(text);
            case SEARCH_CONDITION -> searchConditions.get(text);
            case PROJECTION, UPDATE ->
                    throw new IllegalArgumentException(expressionKind + " is not a condition");
        };
    }

    List<Path> projection(String text) {
        return projections.get(text);
    }

    List<Action> update(String text) {
        return updates.get(text);
    }

    /** The number of cached texts. */
    long kept() {
        return Stream.of(keyConditions, filters, conditions, searchConditions, projections, updates)
                .peek(Cache::cleanUp)
                .mapToLong(Cache::estimatedSize)
                .sum();
    }
}
