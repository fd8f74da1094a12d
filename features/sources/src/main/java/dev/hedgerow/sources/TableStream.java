package dev.hedgerow.sources;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.dynamodb.TableView;
import dev.hedgerow.graph.Change;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Store;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The stream of a table as a change log. The records of one commit are one transaction. */
final class TableStream implements ChangeLog {
    /** The table is in the store of its graphs, so a restore resets both to the same state. */
    static final Identity IDENTITY = new Identity("", 1, 1);

    private static final long READ_BYTES = 1 << 20;

    private final Store store;
    private final String table;
    private final Deque<Entry> read = new ArrayDeque<>();
    private final Store.Watch watch;
    private final long stream;
    private long position;

    TableStream(Store store, String table) {
        this.store = store;
        this.table = table;
        try (var now = store.snapshot()) {
            stream = new TableView(now, table).stream().orElseThrow(this::ended);
        }
        watch = store.watch(TableView.records(stream));
    }

    private HedgerowException ended() {
        return HedgerowException.of(
                Failure.WRONG_STATE,
                "The stream of the table %s was closed: enable one with new images (view type NEW_IMAGE or NEW_AND_OLD_IMAGES)"
                        .formatted(table));
    }

    private TableView view(Reader reader) {
        var view = new TableView(reader, table);
        if (!view.stream().equals(Optional.of(stream))) {
            throw ended();
        }
        return view;
    }

    static Map<String, Layout> layouts(String table, TableView view) {
        return view.stream()
                .map(id -> Map.of(table, new Layout(id.toString(), "", Optional.empty())))
                .orElse(Map.of());
    }

    @Override
    public Optional<Extent> extent() {
        try (var now = store.snapshot()) {
            return Optional.of(new Extent(view(now).trimHorizon().value(), now.stamp().value(), 0));
        }
    }

    @Override
    public List<String> warnings() {
        return List.of();
    }

    @Override
    public Map<String, Layout> inspect(Set<String> tables) {
        try (var now = store.snapshot()) {
            return layouts(table, view(now));
        }
    }

    @Override
    public boolean withdraw(Set<String> tables) {
        return true;
    }

    @Override
    public Identity seek(long from) {
        read.clear();
        position = from;
        return IDENTITY;
    }

    @Override
    public Optional<Entry> poll(Duration wait) {
        if (read.isEmpty()) {
            fill();
        }
        if (read.isEmpty() && !wait.isZero() && watch.await(wait)) {
            fill();
        }
        return Optional.ofNullable(read.poll());
    }

    private void fill() {
        try (var now = store.snapshot()) {
            var commits = new TreeMap<Long, List<Change>>();
            long next = now.stamp().next().value();
            long bytes = 0;
            for (var records = view(now).changes(stream, new CommitTimestamp(position));
                    records.hasNext(); ) {
                TableView.ItemChange each = records.next();
                if (bytes > READ_BYTES && each.commit().value() != commits.lastKey()) {
                    next = each.commit().value();
                    break;
                }
                bytes += 8L * each.toString().length();
                commits.computeIfAbsent(each.commit().value(), _ -> new ArrayList<>())
                        .add(
                                new Change(
                                        table,
                                        Long.toString(stream),
                                        Optional.of(each.key()),
                                        each.item(),
                                        false));
            }
            long average = bytes / Math.max(1, commits.size());
            commits.forEach((commit, changes) ->
                    read.add(new Entry(commit, 0, changes, Map.of(), average)));
            position = Math.max(position, next);
        }
    }

    @Override
    public long position() {
        return read.isEmpty() ? position : read.getFirst().commit();
    }

    /** A stream keeps its records for a day, whoever reads them. */
    @Override
    public void release(long upTo) {}

    @Override
    public Object value(ValueType type, Object cell) {
        return TableConnector.value(type, cell);
    }

    @Override
    public void close() {
        watch.close();
    }
}
