package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ValueMap;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decodes version 1 of the protocol of {@code pgoutput}, which sends each transaction whole, after
 * its commit.
 */
final class PgOutput {
    private static final int CELL_BYTES = 96;

    private record Relation(
            int oid, char identity, String name, String layout, List<String> columns) {}

    private final Supplier<TableLayouts> catalog;

    private final Map<Integer, Relation> relations = new HashMap<>();
    private final List<ChangeLog.Change> changes = new ArrayList<>();
    private final Map<String, String> invalidated = new HashMap<>();
    private boolean isInTransaction;
    private long bytes;
    private long position;

    /**
     * The last Relation message since the previous row change. The message for a partition follows
     * the one for its table.
     */
    private @Nullable Relation lastRelation;

    /**
     * @param catalog as it was read last. Only the log reveals a partition or a table name that
     *     exists just between two readings
     */
    PgOutput(long position, Supplier<TableLayouts> catalog) {
        this.position = position;
        this.catalog = catalog;
    }

    static String partition(int oid, char replicaIdentity) {
        return Integer.toUnsignedString(oid) + " " + replicaIdentity;
    }

    static String fingerprint(String layout) {
        return UUID.nameUUIDFromBytes(layout.getBytes(StandardCharsets.UTF_8)).toString();
    }

    long position() {
        return position;
    }

    /** The server has decoded its log up to here. */
    void keepalive(long sent) {
        if (!isInTransaction) {
            position = Math.max(position, sent);
        }
    }

    /** Returns a transaction with its last message. */
    Optional<ChangeLog.Entry> accept(ByteBuffer message) {
        byte kind = message.get();
        switch (kind) {
            case 'B' -> isInTransaction = true;
            case 'C' -> {
                return Optional.of(
                        commit(message.getLong(2), message.getLong(10), message.getLong(18)));
            }
            case 'R' -> relation(message);
            case 'I', 'U', 'D' -> change(message, kind == 'I');
            case 'T' -> {
                lastRelation = null;
                for (int i = 0; i < message.getInt(1); i++) {
                    invalidated.put(known(message.getInt(6 + 4 * i)).name(), "was truncated");
                }
            }
            // origins and the names of types
            case 'O', 'Y' -> {}
            default ->
                    throw HedgerowException.of(
                            Failure.INPUT_OUTPUT,
                            "Cannot follow the source; report this as a bug, with your PostgreSQL version: PostgreSQL has sent a replication message of the unknown kind "
                                    + kind);
        }
        return Optional.empty();
    }

    private ChangeLog.Entry commit(long commit, long end, long time) {
        var entry =
                new ChangeLog.Entry(
                        commit, time, List.copyOf(changes), ValueMap.copyOf(invalidated), bytes);
        changes.clear();
        invalidated.clear();
        bytes = 0;
        isInTransaction = false;
        position = Math.max(position, end);
        return entry;
    }

    private void relation(ByteBuffer message) {
        int oid = message.getInt();
        String name = string(message) + "." + string(message);
        char identity = (char) message.get();
        var layout = new StringBuilder(partition(oid, identity));
        var columns = new ArrayList<String>();
        for (int left = message.getShort(); left > 0; left--) {
            message.get(); // whether it is in the replica identity
            columns.add(string(message));
            layout.append(
                    " "
                            + columns.getLast()
                            + ":"
                            + Integer.toUnsignedString(message.getInt())
                            + ":"
                            + message.getInt());
        }
        lastRelation = new Relation(oid, identity, name, fingerprint(layout.toString()), columns);
        relations.put(oid, lastRelation);
        String known = catalog.get().byOid().getOrDefault(oid, name);
        if (!known.equals(name)) {
            invalidated.put(known, "was renamed");
        }
    }

    private Relation known(int oid) {
        return Objects.requireNonNull(relations.get(oid), "a change before its Relation message");
    }

    private void change(ByteBuffer message, boolean isInsert) {
        Relation relation = known(message.getInt());
        if (lastRelation != null
                && lastRelation.oid() != relation.oid()
                && !catalog.get()
                        .partitions()
                        .contains(partition(lastRelation.oid(), lastRelation.identity()))) {
            invalidated.put(relation.name(), "has a new or altered partition");
        }
        lastRelation = null;
        Optional<Map<String, @Nullable Object>> before = Optional.empty();
        Optional<Map<String, @Nullable Object>> after = Optional.empty();
        while (message.hasRemaining()) {
            if (message.get() == 'N') {
                after = Optional.of(tuple(message, relation, before.orElse(Map.of())));
            } else {
                before = Optional.of(tuple(message, relation, Map.of()));
            }
        }
        changes.add(
                new ChangeLog.Change(relation.name(), relation.layout(), before, after, isInsert));
        bytes += message.limit();
        if (bytes > ChangeLog.TRANSACTION_BYTES_MAX) {
            changes.forEach(
                    each -> invalidated.put(each.table(), "was changed by a large transaction"));
            changes.clear();
        }
    }

    private Map<String, @Nullable Object> tuple(
            ByteBuffer message, Relation relation, Map<String, @Nullable Object> before) {
        var cells = new HashMap<String, @Nullable Object>();
        for (String column : relation.columns().subList(0, message.getShort())) {
            bytes += CELL_BYTES;
            cells.put(
                    column,
                    switch (message.get()) {
                        case 'n' -> null;
                        // a TOASTed value, which the old row has if it is in the replica identity
                        case 'u' ->
                                Objects.requireNonNullElse(
                                        before.get(column), ChangeLog.Cell.UNCHANGED);
                        default -> text(message, message.getInt());
                    });
        }
        return cells;
    }

    private static String string(ByteBuffer message) {
        int length = 0;
        while (message.get(message.position() + length) != 0) {
            length++;
        }
        String text = text(message, length);
        message.get();
        return text;
    }

    private static String text(ByteBuffer message, int length) {
        var bytes = new byte[length];
        message.get(bytes);
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
