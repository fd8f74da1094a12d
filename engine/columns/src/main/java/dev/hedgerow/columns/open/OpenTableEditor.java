package dev.hedgerow.columns.open;

import dev.hedgerow.columns.chunk.Chunk;
import dev.hedgerow.columns.chunk.ChunkPatch;
import dev.hedgerow.columns.chunk.ColumnPatch;
import dev.hedgerow.columns.chunk.Paged;
import dev.hedgerow.columns.table.KeyIndex;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;

/**
 * Buffers the changes of a table. A new entity has its row at once. Used by one thread, and not
 * after {@link #build}.
 */
final class OpenTableEditor {
    /** The cluster of the rows that have no own one. No label is empty. */
    static final String SHARED = "";

    private final OpenTable old;
    private final boolean hasEnds;
    private final Map<Integer, OpenEntity> changed = new LinkedHashMap<>();
    private final Map<UUID, Integer> added = new HashMap<>();
    private final Map<String, int[]> chunks;
    private final Map<String, Integer> nextRows = new HashMap<>();

    private final OpenTable.Identities identities;
    private final PropertyEditor properties;

    /** The labels that were encoded last: most rows of a statement have the same. */
    private List<String> lastLabels = List.of();

    private int lastCode = -1;
    private int[] counts;
    private int nextChunk;

    OpenTableEditor(OpenTable old, boolean hasEnds) {
        this.old = old;
        this.hasEnds = hasEnds;
        chunks = new LinkedHashMap<>(old.layout().chunks());
        counts = old.layout().counts().clone();
        nextChunk = old.chunks();
        identities = new OpenTable.Identities(old);
        properties = new PropertyEditor(old.properties());
    }

    boolean isEmpty() {
        return changed.isEmpty() && properties.isEmpty();
    }

    PropertyEditor properties() {
        return properties;
    }

    /** The new, relabelled and deleted entities by row, in the order of their first changes. */
    Map<Integer, OpenEntity> changed() {
        return changed;
    }

    /** The state of a row, also if it has not changed. */
    OpenEntity entity(int row) {
        OpenEntity known = changed.get(row);
        return known != null
                ? known
                : new OpenEntity(
                        old.id(row),
                        old.labelList(row),
                        identities.of(row),
                        hasEnds ? old.source(row) : -1,
                        hasEnds ? old.target(row) : -1,
                        old.code(row) < 0);
    }

    List<String> identity(int row) {
        OpenEntity known = changed.get(row);
        return known == null ? identities.of(row) : known.identity();
    }

    UUID id(int row) {
        OpenEntity known = changed.get(row);
        return known == null ? old.id(row) : known.knownId();
    }

    boolean exists(int row) {
        OpenEntity known = changed.get(row);
        return known == null ? old.exists(row) : !known.isDeleted();
    }

    /** The row of an entity that exists, or -1. */
    int find(UUID id) {
        Integer row = added.get(id);
        return row != null && exists(row) ? row : old.find(id, this::exists);
    }

    /** The number of entities with exactly these labels. */
    int count(List<String> labels) {
        int code = code(labels);
        return code < counts.length ? counts[code] : 0;
    }

    private int code(List<String> labels) {
        if (lastCode < 0 || !labels.equals(lastLabels)) {
            lastCode = old.layout().labels().code(labels);
            lastLabels = labels;
        }
        return lastCode;
    }

    Set<String> clusters() {
        return chunks.keySet();
    }

    /** Adds an entity to the last chunk of a cluster, and returns its row. */
    int add(OpenEntity entity, String cluster) {
        int[] own = chunks.getOrDefault(cluster, new int[0]);
        int row =
                nextRows.computeIfAbsent(
                        cluster,
                        _ ->
                                own.length == 0
                                        ? 0
                                        : (own[own.length - 1] << Chunk.SHIFT)
                                                + old.fixed()
                                                        .codes()
                                                        .chunk(own[own.length - 1])
                                                        .length);
        if ((row & Chunk.MASK) == 0) {
            int[] longer = Arrays.copyOf(own, own.length + 1);
            longer[own.length] = nextChunk;
            chunks.put(cluster, longer);
            row = Math.multiplyExact(nextChunk++, Chunk.ROWS);
        }
        nextRows.put(cluster, row + 1);
        set(row, entity);
        return row;
    }

    void set(int row, OpenEntity entity) {
        OpenEntity before = changed.put(row, entity);

        if (before != null ? !before.isDeleted() : old.exists(row)) {
            counts[before != null ? code(before.labels()) : old.code(row)]--;
        }
        int code = code(entity.labels());
        if (code >= counts.length) {
            counts = Arrays.copyOf(counts, Math.max(code + 1, counts.length + counts.length / 2));
        }
        counts[code] += entity.isDeleted() ? 0 : 1;
        if (entity.id() != null && !entity.isDeleted() && !old.isAssigned(row)) {
            added.put(entity.id(), row);
        }
    }

    /** The table with the changes. All entities must have ids. */
    OpenTable build(Runnable check) {
        if (isEmpty()) {
            return old;
        }
        var newIdentities = new ColumnPatch();
        KeyIndex.Editor index = old.index().edit();
        changed.forEach((row, entity) -> {
            if ((row & Chunk.MASK) == 0) {
                check.run();
            }
            if (!entity.identity().equals(identities.of(row))) {
                newIdentities.put(
                        row,
                        entity.identity().isEmpty() ? null : OpenTable.joined(entity.identity()));
            }
            if (entity.isDeleted() && old.exists(row)) {
                index.remove((int) old.hash(entity.knownId()), row);
            } else if (!entity.isDeleted() && !old.exists(row)) {
                index.add((int) old.hash(entity.knownId()), row);
            }
        });
        return new OpenTable(
                new OpenTable.Layout(old.layout().labels(), counts, chunks),
                fixed(),
                old.identities().with(newIdentities, check),
                properties.build(check),
                index.build());
    }

    private OpenTable.Fixed fixed() {
        var codes = new ColumnPatch();
        var ids = new ColumnPatch();
        var sources = new ColumnPatch();
        var targets = new ColumnPatch();
        changed.forEach((row, entity) -> {
            int code = code(entity.labels()) ^ (entity.isDeleted() ? -1 : 0);
            boolean isNew = !old.isAssigned(row);
            if (isNew || code != old.code(row)) {
                codes.put(row, new int[] {code});
            }
            if (isNew) {
                var words = new int[4];
                OpenTable.putId(entity.knownId(), words, 0);
                ids.put(row, words);
            }
            if (isNew && hasEnds) {
                sources.put(row, new int[] {entity.source()});
                targets.put(row, new int[] {entity.target()});
            }
        });
        OpenTable.Fixed before = old.fixed();
        RowIntegers allCodes = before.codes().with(codes);
        Paged.Editor<int[]> present = before.present().edit();
        for (ChunkPatch patch : codes.chunks()) {
            int chunk = patch.number();
            int[] distinct = distinct(allCodes.chunk(chunk));
            if (chunk == present.size() || !Arrays.equals(distinct, present.get(chunk))) {
                present.set(chunk, distinct);
            }
        }
        return new OpenTable.Fixed(
                allCodes,
                present.build(),
                before.ids().with(ids),
                before.sources().with(sources),
                before.targets().with(targets));
    }

    static int[] distinct(int[] codes) {
        var sorted = new int[codes.length];
        int size = 0;
        for (int i = 0; i < codes.length; i++) {
            int at =
                    i > 0 && codes[i] == codes[i - 1]
                            ? 0
                            : Arrays.binarySearch(sorted, 0, size, codes[i]);
            if (at < 0) {
                System.arraycopy(sorted, ~at, sorted, ~at + 1, size++ - ~at);
                sorted[~at] = codes[i];
            }
        }
        return Arrays.copyOf(sorted, size);
    }
}
