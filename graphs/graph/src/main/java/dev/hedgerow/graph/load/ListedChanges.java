package dev.hedgerow.graph.load;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.branch.ChangePage;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.store.Key;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The sink of a preview: it writes nothing and passes the changes on. */
public final class ListedChanges implements BulkLoadSink {
    private final RowMapper rowMapper;
    private final BranchOverlay branchOverlay;
    private final ChangePage.Sink page;

    /**
     * @param branchOverlay the branch before the changes
     */
    public ListedChanges(RowMapper rowMapper, BranchOverlay branchOverlay, ChangePage.Sink page) {
        this.rowMapper = rowMapper;
        this.branchOverlay = branchOverlay;
        this.page = page;
    }

    @Override
    public void put(Key key, byte[] value) {}

    @Override
    public void remove(Key key) {}

    @Override
    public void changed(Change.Kind kind, LoadedRow row) {
        Ref ref = row.ref();
        page.add(ref, kind, rowMapper.schema(), () -> change(kind, row, ref));
    }

    private Change change(Change.Kind kind, LoadedRow row, Ref ref) {
        @Nullable Map<Integer, Object> before =
                kind == Change.Kind.INSERTED
                        ? null
                        : branchOverlay
                                .get(space -> space.row(ref))
                                .map(entry -> rowMapper.values(ref, entry.value()))
                                .orElse(null);
        var after = kind == Change.Kind.DELETED ? null : row.type().rows().decode(row.row());
        return rowMapper.change(kind, ref, before, after);
    }

    @Override
    public void finish() {}
}
