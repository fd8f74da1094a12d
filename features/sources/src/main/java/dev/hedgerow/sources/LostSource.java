package dev.hedgerow.sources;

import dev.hedgerow.api.Source;
import dev.hedgerow.core.cypher.Staleness;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.Optional;

/**
 * Warns the readers of a graph that has lost its source: by a deletion, or by the restore of a
 * version that the source cannot feed.
 */
final class LostSource implements Staleness.Upstream {
    static final String ADVICE =
            "add it again with 'hedgerow source add --replace', or confirm that with 'hedgerow source remove'";

    @Override
    public KeyRange catalog() {
        return SourceStore.LOST.range();
    }

    @Override
    public Optional<Staleness.Status> status(Reader reader, GraphId graph, CommitTimestamp commit) {
        return SourceStore.lost(reader, graph.value())
                .map(each ->
                        new Staleness.Status(
                                "lost",
                                Optional.empty(),
                                Optional.of(
                                        new Source.Period(
                                                each.since(), Optional.empty(), reason(each))),
                                true));
    }

    static String reason(SourceStore.Lost lost) {
        return "the graph lost its source when it was %s; %s"
                .formatted(lost.event().orElseThrow(), ADVICE);
    }
}
