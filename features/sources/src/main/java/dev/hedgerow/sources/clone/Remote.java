package dev.hedgerow.sources.clone;

import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** An origin as one pull sees it. One thread uses it. */
interface Remote extends AutoCloseable {
    /**
     * What the origin has now.
     *
     * @param head the commit that its readers see
     * @param isRelease whether readers must not see the commits before the head on their own
     * @param seed of an open graph's derived ids, if the caller may know it
     */
    record State(
            String name,
            String graphId,
            long epoch,
            CommitTimestamp head,
            boolean isRelease,
            Optional<String> seed,
            String publication,
            long sequence,
            Manifest.Settings settings) {
        private static final int SETTINGS_MAX = 10_000;
        private static final int NAME_MAX = 1_024;

        public State {
            List<String> names =
                    Stream.of(
                                    settings.captions().keySet(),
                                    settings.captions().values(),
                                    settings.datasets())
                            .flatMap(Collection::stream)
                            .toList();
            if (names.size() > SETTINGS_MAX
                    || !names.stream()
                            .allMatch(each ->
                                    each != null
                                            && each.length() <= NAME_MAX
                                            && JsonTree.isWellFormed(each))) {
                throw Untrusted.damaged(
                        "its captions and datasets must have at most %,d names of at most %,d characters"
                                .formatted(SETTINGS_MAX, NAME_MAX));
            }
        }
    }

    /** How a clone gets from its checkpoint to the head. */
    enum Way {
        LOG,
        SNAPSHOT,
        /** The origin lacks the commit of the checkpoint. */
        DIVERGED
    }

    State state();

    /** Positions the log after a checkpoint. */
    Way seek(Clone.Checkpoint from);

    /**
     * The next page of the log; empty at its end.
     *
     * @throws HedgerowException HISTORY_GONE if only a snapshot can go on
     */
    List<Delta> nextPage();

    /**
     * Downloads a snapshot, and positions the log after it.
     *
     * @param depth how many commits before the head it should be, if the origin has a choice
     */
    ExportReader snapshot(int depth);

    @Override
    default void close() {}
}
