package dev.hedgerow.graph.commit;

import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.storage.CommitCodec;
import dev.hedgerow.graph.storage.CommitWriter;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.store.Key;

/** The sink of a preview: it writes nothing and passes the changes on. */
public record ListedChanges(RowMapper rowMapper, ChangePage.Sink page) implements ChangeSink {
    @Override
    public void put(Key key, byte[] value) {}

    @Override
    public void remove(Key key) {}

    @Override
    public void changed(RowChange change) {
        Ref ref = change.ref();
        page.add(
                ref,
                change.kind(),
                rowMapper.schema(),
                () -> rowMapper.change(change.kind(), ref, change.before(), change.after()));
    }

    @Override
    public void finish() {}

    @Override
    public void publish(CommitWriter commit, CommitCodec.Head head, Counts counts) {
        throw new IllegalStateException(
                "Internal error: a preview is published; report this as a bug");
    }
}
