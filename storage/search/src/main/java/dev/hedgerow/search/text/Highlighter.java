package dev.hedgerow.search.text;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.Passage;
import dev.hedgerow.search.TextQuery;
import java.io.IOException;
import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.IntFunction;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.uhighlight.LengthGoalBreakIterator;
import org.apache.lucene.search.uhighlight.PassageFormatter;
import org.apache.lucene.search.uhighlight.UnifiedHighlighter;

/** Finds the best passage in the texts of one entity, by analysing them again. */
public final class Highlighter {
    /** About the characters of a passage; it ends at word boundaries. */
    private static final int PASSAGE_LENGTH = 200;

    /** Later characters of a property are not looked at. */
    private static final int TEXT_MAX = 1 << 20;

    private Highlighter() {}

    private record Scored(Passage passage, float score) {}

    /**
     * @param texts by the index of a property in the definition
     */
    public static Optional<Passage> best(
            IndexDefinition definition,
            TextQuery query,
            IntFunction<List<String>> texts,
            ResourceAccount account) {
        try (var compiler = new QueryCompiler(query, account)) {
            return compiler.use(
                    null,
                    compiled -> {
                        var found = new ArrayList<Scored>();
                        for (int i = 0; i < definition.properties().size(); i++) {
                            account.checkpoint();
                            String text = String.join("\n", texts.apply(i));
                            best(definition, definition.properties().get(i), text, compiled)
                                    .ifPresent(found::add);
                        }
                        return found.stream()
                                .max(
                                        Comparator.comparingInt((Scored each) ->
                                                        each.passage().matches().size())
                                                .thenComparingDouble(Scored::score))
                                .map(Scored::passage);
                    });
        }
    }

    private static Optional<Scored> best(
            IndexDefinition definition, String property, String text, Query query)
            throws IOException {
        Object best =
                UnifiedHighlighter.builderWithoutSearcher(
                                Analyzers.named(
                                        ((IndexDefinition.Text) definition.content()).analyzer()))
                        .withMaxLength(TEXT_MAX)
                        .withMaxNoHighlightPassages(0)
                        .withWeightMatches(false)
                        .withBreakIterator(() ->
                                LengthGoalBreakIterator.createClosestToLength(
                                        BreakIterator.getWordInstance(Locale.ROOT),
                                        PASSAGE_LENGTH,
                                        0.3f))
                        .withFormatter(new Formatter(property))
                        .build()
                        .highlightWithoutSearcher(
                                property,
                                query,
                                text.substring(0, Math.min(text.length(), TEXT_MAX)),
                                1);
        return best instanceof Scored scored ? Optional.of(scored) : Optional.empty();
    }

    private static final class Formatter extends PassageFormatter {
        private final String property;

        Formatter(String property) {
            this.property = property;
        }

        @Override
        public Scored format(org.apache.lucene.search.uhighlight.Passage[] passages, String text) {
            var best = passages[0];
            int start = best.getStartOffset();
            var matches = new ArrayList<Passage.Match>();
            for (int i = 0; i < best.getNumMatches(); i++) {
                int from = best.getMatchStarts()[i] - start;
                int to = Math.min(best.getMatchEnds()[i], best.getEndOffset()) - start;
                // tokens overlap, for example the bigrams of CJK
                Passage.Match last =
                        !matches.isEmpty() && matches.getLast().to() > from
                                ? matches.removeLast()
                                : null;
                matches.add(
                        last == null
                                ? new Passage.Match(from, to)
                                : new Passage.Match(last.from(), Math.max(to, last.to())));
            }
            return new Scored(
                    new Passage(property, text.substring(start, best.getEndOffset()), matches),
                    best.getScore());
        }
    }
}
