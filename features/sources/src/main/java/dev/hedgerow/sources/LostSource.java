package dev.hedgerow.sources;

import dev.hedgerow.core.cypher.Staleness;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Warns the readers of a graph whose source went with a deletion, or with a restore that it cannot
 * feed.
 */
final class LostSource implements Staleness.Upstream {
    static final String ADVICE =
            "add it again with 'hedgerow source add --replace', or confirm that with 'hedgerow source remove'";

    @Override
    public KeyRange catalog() {
        return SourceStore.LOST.range();
    }

    @Override
    public boolean feeds(Reader reader, GraphId graph) {
        return SourceStore.lost(reader, graph.value()).isPresent();
    }

    @Override
    public Optional<String> lag(Reader reader, GraphId graph) {
        return SourceStore.lost(reader, graph.value())
                .map(each ->
                        "behind the source since %s: %s"
                                .formatted(
                                        each.since().truncatedTo(ChronoUnit.SECONDS),
                                        reason(each)));
    }

    static String reason(SourceStore.Lost lost) {
        return "the graph lost its source when it was %s; %s"
                .formatted(lost.event().orElseThrow(), ADVICE);
    }
}
