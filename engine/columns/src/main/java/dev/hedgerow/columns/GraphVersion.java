package dev.hedgerow.columns;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.read.TablesGraph;
import dev.hedgerow.columns.table.GraphTables;
import dev.hedgerow.cypher.GraphData;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.Schema;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An immutable graph in memory, at one commit. Immutable; it stays readable for as long as it is
 * referenced.
 */
public final class GraphVersion {
    private final CommitTimestamp commit;
    private final GraphTables tables;
    private final TablesGraph data;
    private final long bytes;

    /** The file with the values; null when they are all in memory. */
    private final @Nullable ChunkFile file;

    GraphVersion(CommitTimestamp commit, GraphTables tables, long bytes) {
        this(commit, tables, bytes, null);
    }

    GraphVersion(CommitTimestamp commit, GraphTables tables, long bytes, @Nullable ChunkFile file) {
        this.file = file;
        this.commit = commit;
        this.tables = tables;
        this.data = new TablesGraph(tables);
        this.bytes = bytes;
    }

    /** The newest commit that it contains. */
    public CommitTimestamp commit() {
        return commit;
    }

    public Schema schema() {
        return tables.schema();
    }

    /** The graph for queries. */
    public GraphData data() {
        return data;
    }

    /** The values of a node's key as queries see them, or its generated id. */
    public List<Object> nodeKey(long node) {
        return data.key(node);
    }

    /** The values that tell a relationship from parallel ones; empty when there are none. */
    public List<Object> relationshipKey(long relationship) {
        return data.relationshipKey(relationship);
    }

    /** The type of a relationship, with its pair of ends. */
    public EdgeType edgeType(long relationship) {
        return tables.edges().get(TablesGraph.place(relationship)).type();
    }

    /** Nodes and relationships. */
    public long count() {
        return tables.count();
    }

    /** Approximate bytes that stay in memory. */
    public long bytes() {
        return bytes;
    }

    GraphTables tables() {
        return tables;
    }

    @Nullable ChunkFile file() {
        return file;
    }
}
