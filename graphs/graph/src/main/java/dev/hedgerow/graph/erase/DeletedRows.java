package dev.hedgerow.graph.erase;

import dev.hedgerow.graph.Change;
import dev.hedgerow.graph.storage.BranchKeys;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Store.Version;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The nodes and relationships that a commit of main lacks, but the store has. */
public final class DeletedRows {
    private DeletedRows() {}

    /** See {@code GraphView.deletedRows}. */
    public static List<Change> of(GraphContext graph, BranchSnapshot main) {
        ResourceAccount account = ResourceAccount.current();
        var stored =
                new StoredRows(graph, graph.store().versions().settle(_ -> account.checkpoint()));
        var changes = new ArrayList<Change>();

        RowMapper rows = graph.rows(main.branch().schemaVersion());
        for (TypeRowCodec codec : rows.all()) {
            EntityType type = codec.type();
            if (rows.schema().isOpen() && !codec.isOpen()) {
                continue;
            }
            lastVersions(stored, type, main.layers(), main.timestamp())
                    .forEach((row, version) -> {
                        Change change =
                                Change.between(
                                        null,
                                        rows.entity(
                                                row, codec.decode(version.value().orElseThrow())));
                        account.reserve(change.heapBytes());
                        changes.add(change);
                    });
        }
        return changes;
    }

    private static Map<Ref, Version> lastVersions(
            StoredRows stored, EntityType type, BranchOverlay main, CommitTimestamp commit) {
        ResourceAccount account = ResourceAccount.current();
        var last = new LinkedHashMap<Ref, Version>();
        for (BranchKeys space : stored.spaces()) {
            Key done = null;
            Key seen = null;
            for (Iterator<Version> all = stored.versions(space.rows(type)).iterator();
                    all.hasNext(); ) {
                account.checkpoint();
                Version version = all.next();
                boolean isNewest = !version.key().equals(seen);
                seen = version.key();
                if (StoredRows.isRow(version) && !version.key().equals(done)) {
                    done = version.key();
                    Ref row = GraphKeys.ref(type, done);
                    boolean isPresent =
                            (isNewest
                                            && space.branch() == BranchRecord.MAIN
                                            && !version.commit().isAfter(commit))
                                    || main.get(each -> each.row(row)).isPresent();
                    if (!isPresent) {
                        account.reserve(version.value().orElseThrow().length);
                        last.merge(
                                row,
                                version,
                                (one, other) -> other.commit().isAfter(one.commit()) ? other : one);
                    }
                }
            }
        }
        return last;
    }
}
