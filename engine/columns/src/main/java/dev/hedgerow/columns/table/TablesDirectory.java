package dev.hedgerow.columns.table;

import dev.hedgerow.columns.chunk.ChunkFile;
import dev.hedgerow.columns.chunk.ChunkFormat;
import dev.hedgerow.columns.chunk.Dictionary;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.kernel.HashKey;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.ValueType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The directory of a file with tables: where the chunks are, and the small things that always stay
 * in memory. It has sections with their lengths, in the order of the schema. Each type has its rows
 * and its columns, and then the key index or the lists of neighbours.
 */
public final class TablesDirectory {
    private TablesDirectory() {}

    /**
     * Appends the directory.
     *
     * @param tables which have all their chunks in one file
     */
    public static void write(GraphTables tables, ByteArrayOutputStream out, ChunkFile file) {
        for (NodeTable table : tables.nodes()) {
            section(out, table.rows().write());
            columns(out, table.columns(), table.ids());
            section(out, table.index().write(file));
        }
        for (EdgeTable table : tables.edges()) {
            section(out, table.rows().write());
            columns(out, table.columns(), table.ids());
            section(out, table.sources().places());
            section(out, table.targets().places());
            section(out, table.outgoing().places());
            section(out, table.incoming().places());
        }
    }

    /** Appends bytes with their length. */
    public static void section(ByteArrayOutputStream out, ByteBuffer bytes) {
        out.writeBytes(ByteBuffer.allocate(Integer.BYTES).putInt(bytes.remaining()).array());
        out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    }

    private static void columns(
            ByteArrayOutputStream out, List<Column> columns, @Nullable Column ids) {
        var all = new ArrayList<>(columns);
        if (ids != null) {
            all.add(ids);
        }
        all.forEach(column -> column(out, column));
    }

    /** Appends the sections of a column. */
    public static void column(ByteArrayOutputStream out, Column column) {
        section(out, column.dictionary().write());
        section(out, column.places());
    }

    /**
     * The tables of a file.
     *
     * @param in begins with the result of {@link #write}
     */
    public static GraphTables read(Schema schema, HashKey graphKey, ByteBuffer in, ChunkFile file) {
        var nodes = new ArrayList<NodeTable>();
        for (NodeType type : schema.nodes()) {
            Rows rows = Rows.read(section(in));
            List<Column> columns = columns(in, type.properties(), file);
            Column ids = type.hasGeneratedId() ? id(in, file) : null;
            KeyIndex index = KeyIndex.read(graphKey.derived(type.number()), section(in), file);
            nodes.add(new NodeTable(type, rows, columns, ids, index));
        }
        var edges = new ArrayList<EdgeTable>();
        for (EdgeType type : schema.edges()) {
            Rows rows = Rows.read(section(in));
            List<Column> columns = columns(in, type.properties(), file);
            Column ids = type.isMulti() && type.key().isEmpty() ? id(in, file) : null;
            edges.add(
                    new EdgeTable(
                            type,
                            rows,
                            columns,
                            ids,
                            Paged.at(section(in), file, ChunkFormat.INTEGERS),
                            Paged.at(section(in), file, ChunkFormat.INTEGERS),
                            Adjacency.at(section(in), file),
                            Adjacency.at(section(in), file)));
        }
        return new GraphTables(schema, graphKey, nodes, edges);
    }

    /** Reads the next section. */
    public static ByteBuffer section(ByteBuffer in) {
        int length = in.getInt();
        ByteBuffer section = in.slice(in.position(), length);
        in.position(in.position() + length);
        return section;
    }

    private static List<Column> columns(ByteBuffer in, List<Property> properties, ChunkFile file) {
        return properties.stream()
                .map(property -> column(in, new ColumnType(property.type()), file))
                .toList();
    }

    private static Column id(ByteBuffer in, ChunkFile file) {
        return column(in, new ColumnType(ValueType.Scalar.STRING), file);
    }

    /** Reads the sections of a column. */
    public static Column column(ByteBuffer in, ColumnType type, ChunkFile file) {
        Dictionary dictionary = Dictionary.read(section(in));
        return Column.at(type, dictionary, section(in), file);
    }

    /** Appends a section with distinct names. */
    public static void names(ByteArrayOutputStream out, Collection<String> names) {
        var all = new Dictionary();
        names.forEach(all::code);
        section(out, all.write());
    }

    /** Reads a section with names. */
    public static List<String> names(ByteBuffer in) {
        Dictionary all = Dictionary.read(section(in));
        return IntStream.range(0, all.size()).mapToObj(all::text).toList();
    }
}
