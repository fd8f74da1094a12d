package dev.hedgerow.columns;

import dev.hedgerow.columns.build.TableBuilder;
import dev.hedgerow.columns.build.TableMigration;
import dev.hedgerow.columns.chunk.ChunkTarget;
import dev.hedgerow.columns.open.OpenGraph;
import dev.hedgerow.columns.open.OpenScan;
import dev.hedgerow.columns.open.OpenTables;
import dev.hedgerow.columns.open.WritableOpenGraph;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.columns.table.Tables;
import dev.hedgerow.columns.table.WritableTables;
import dev.hedgerow.columns.vector.ComputedVectors;
import dev.hedgerow.columns.write.WritableGraph;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.search.SearchIndexes;
import java.util.function.LongConsumer;

/** Chooses between the tables of typed and of open graphs. */
final class Layouts {
    private Layouts() {}

    /** See {@link OpenScan#read}. */
    static Tables build(GraphView view, ChunkTarget chunks, LongConsumer resident) {
        return view.schema().isOpen()
                ? OpenScan.read(view, chunks, resident)
                : TableBuilder.build(view, chunks);
    }

    /** The same entities with another version of their schema. */
    static Tables migrated(Tables tables, Schema schema, ChunkTarget chunks) {
        return tables instanceof OpenTables open
                ? open.migrated(schema, chunks)
                : TableMigration.apply(
                        ComputedVectors.validIn((GraphTables) tables, schema), schema, chunks);
    }

    static GraphData readable(Tables tables, SearchIndexes.OfGraph indexes) {
        return tables instanceof OpenTables open
                ? new OpenGraph(open, indexes)
                : new TablesGraph((GraphTables) tables, indexes);
    }

    static WritableTables writable(Tables tables, SearchIndexes.OfGraph indexes, Ids ids) {
        return tables instanceof OpenTables open
                ? new WritableOpenGraph(open, indexes, ids)
                : new WritableGraph((GraphTables) tables, indexes, ids);
    }
}
