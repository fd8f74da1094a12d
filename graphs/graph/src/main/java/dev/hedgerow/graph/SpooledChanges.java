package dev.hedgerow.graph;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.graph.Commit.Difference;
import dev.hedgerow.graph.commit.PeekingCursor;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.TypeRowCodec;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.ExternalSorter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Tuple;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps any number of stored changes of one preview in temporary files, and returns them in an
 * order in which no relationship ever lacks an end: deleted relationships, nodes, other
 * relationships. Not thread-safe.
 *
 * <p>A record's key is that phase and the position of the change. Its value is the kind and the new
 * row.
 */
public final class SpooledChanges implements AutoCloseable {
    private static final int BUFFER_BYTES = 1 << 20;
    private static final Change.Kind[] KINDS = Change.Kind.values();

    private final ExternalSorter sorter;
    private final IdentityHashMap<EntityType, TypeRowCodec> codecs = new IdentityHashMap<>();
    private long heapBytes;

    public SpooledChanges(Graph graph) {
        sorter = new ExternalSorter(graph.graphContext.loads().folder(), BUFFER_BYTES);
    }

    /** The page of a preview that lists some of its stored changes, and adds all of them here. */
    public MergePreview.Page page(Difference.Selection listed) {
        return new MergePreview.Page(
                listed,
                0,
                Optional.empty(),
                Optional.of((position, change, _) -> add(position, change.withoutBefore())),
                false,
                Optional.empty(),
                false,
                false);
    }

    private void add(Key position, Change change) {
        heapBytes += change.heapBytes();
        Optional<EntityType> type =
                switch (change) {
                    case Change.OfNode node -> node.after().map(Node::type);
                    case Change.OfEdge edge -> edge.after().map(Edge::type);
                };
        byte[] row =
                type.map(each -> codecs.computeIfAbsent(each, TypeRowCodec::new))
                        .map(codec -> codec.encode(change.newValues().orElseThrow()))
                        .orElse(new byte[0]);
        int phase = change instanceof Change.OfNode ? 1 : type.isEmpty() ? 0 : 2;
        sorter.add(
                prefixed(phase, position.bytes()),
                prefixed(Arrays.asList(KINDS).indexOf(change.kind()), row));
    }

    private static byte[] prefixed(int first, byte[] rest) {
        return ByteBuffer.allocate(1 + rest.length).put((byte) first).put(rest).array();
    }

    private static byte[] rest(byte[] prefixed) {
        return Arrays.copyOfRange(prefixed, 1, prefixed.length);
    }

    /** An upper bound of the {@link Change#heapBytes} of all changes. */
    public long heapBytes() {
        return heapBytes;
    }

    /**
     * Each change once, without its old entity. Can be read once.
     *
     * @param schema that of the preview
     */
    public Iterator<Change> ordered(Schema schema) {
        var rows = new RowMapper(schema);
        var sorted = new PeekingCursor(sorter.sorted());
        return Stream.generate(sorted::takeLast)
                .takeWhile(Objects::nonNull)
                .map(each -> decode(rows, each))
                .iterator();
    }

    private static Change decode(RowMapper rows, KeyedBytes spooled) {
        Tuple position = Tuple.decode(rest(spooled.key()));
        EntityType type = rows.schema().find((int) position.number(1)).orElseThrow();
        Ref ref = Ref.of(type, position.tuple(2));
        Change.Kind kind = KINDS[spooled.value()[0]];
        Map<Integer, Object> values =
                kind == Change.Kind.DELETED ? null : rows.values(ref, rest(spooled.value()));
        return rows.change(kind, ref, null, values);
    }

    @Override
    public void close() {
        sorter.close();
    }
}
