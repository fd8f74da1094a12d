package dev.hedgerow.connectors.postgres;

import dev.hedgerow.connectors.ChangeLog;
import dev.hedgerow.connectors.jdbc.SqlSession;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.ValueType;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import org.postgresql.PGConnection;
import org.postgresql.copy.CopyDual;
import org.postgresql.replication.LogSequenceNumber;

/**
 * Reads a replication slot. It uses the driver's {@code COPY} and not its {@code
 * PGReplicationStream}, which hides the keepalives that advance an idle log, and by default
 * confirms positions on its own.
 */
final class ReplicationStream implements ChangeLog {
    private static final Duration POLL = Duration.ofMillis(5);
    private static final Duration BUSY_MAX = Duration.ofSeconds(1);
    private static final Duration SILENCE_MAX = Duration.ofSeconds(90);
    private static final int DATA_HEADER_BYTES = 25;
    private static final int STATUS_BYTES = 34;

    /** The server reads all of the log that a slot skips, and must answer in time. */
    private static final long ADVANCE_BYTES_MAX = 256 << 20;

    private record Sender(SqlSession session, Socket socket, CopyDual copy) {}

    private final PostgresServer server;
    private final String slot;
    private final Publication publication;
    private final Clock clock;

    /**
     * A shutdown of the server waits until the slot is confirmed or its reader leaves. It ends this
     * session first, so the reader does.
     */
    private final ReplicationCatalog catalog;

    private @Nullable Sender sender;
    private PgOutput decoder = decoder(0);
    private TableLayouts layouts = TableLayouts.NONE;

    /** The last layouts for which no published table was left with failing writes. */
    private TableLayouts checkedLayouts = TableLayouts.NONE;

    private Deadline silence;

    ReplicationStream(PostgresServer server, String slot, Clock clock) {
        this.server = server;
        this.slot = slot;
        this.publication = server.publication(slot);
        this.clock = clock;
        this.silence = clock.deadline(SILENCE_MAX);
        this.catalog = new ReplicationCatalog(server.connect(PostgresConnector.CATALOG_TIMEOUT));
    }

    @Override
    public Optional<Extent> extent() {
        return catalog.extent(slot);
    }

    @Override
    public List<String> warnings() {
        return catalog.warnings();
    }

    @Override
    public Map<String, Layout> inspect(Set<String> tables) {
        SqlSession session = catalog.session();
        var all = new TreeSet<>(tables);
        all.addAll(publication.added(session).keySet());
        layouts = TableLayouts.read(session, publication.name(), all);
        if (!layouts.equals(checkedLayouts)) {
            checkedLayouts =
                    withdraw(publication.tablesWithFailingWrites(session))
                            ? layouts
                            : TableLayouts.NONE;
        }
        return layouts.byTable();
    }

    @Override
    public boolean withdraw(Set<String> tables) {
        SqlSession session = catalog.session();
        boolean isDone = true;
        for (var table : publication.added(session).entrySet()) {
            if (tables.contains(table.getKey())) {
                try {
                    session.execute("SET lock_timeout = '50ms'");
                    publication.drop(session, table.getValue());
                } catch (HedgerowException e) {
                    if (e.failure() != Failure.LOCKED) {
                        throw e;
                    }
                    isDone = false;
                }
            }
        }
        return isDone;
    }

    private PgOutput decoder(long position) {
        return new PgOutput(position, () -> layouts);
    }

    @Override
    public Identity seek(long position) {
        disconnect();
        var sockets = new ArrayList<Socket>();
        SqlSession session = server.replicate(sockets::add);
        String start =
                "START_REPLICATION SLOT %s LOGICAL %s (proto_version '1', publication_names '%s')"
                        .formatted(
                                slot,
                                LogSequenceNumber.valueOf(position).asString(),
                                publication.name());
        Identity identity =
                session.handTo(_ -> {
                    Identity found = new ReplicationCatalog(session).identity();
                    if (found.started() != catalog.started()) {
                        throw new IOException("its address leads to another server now");
                    }
                    return found;
                });
        sender =
                session.handTo(connection -> {
                    catalog.evictReader(slot);
                    return new Sender(
                            session,
                            sockets.getLast(),
                            connection.unwrap(PGConnection.class).getCopyAPI().copyDual(start));
                });
        // the server silently starts later if another reader has confirmed more
        if (extent().filter(each -> each.oldest() <= position).isEmpty()) {
            throw HedgerowException.of(
                    Failure.INPUT_OUTPUT,
                    "Another reader has advanced the replication slot "
                            + slot
                            + ", so changes may be missing; do not share the slot with other consumers");
        }
        decoder = decoder(position);
        silence = clock.deadline(SILENCE_MAX);
        return identity;
    }

    @Override
    public Optional<Entry> poll(Duration wait) {
        Sender open = Objects.requireNonNull(sender);
        return open.session().call(_ -> read(open, clock.deadline(wait)));
    }

    private Optional<Entry> read(Sender open, Deadline idle) throws SQLException, IOException {
        for (Deadline busy = clock.deadline(BUSY_MAX); !busy.passed(clock); ) {
            // with TLS, the driver would see bytes in the socket only once a second
            byte[] bytes = open.copy().readFromCopy(open.socket().getInputStream().available() > 0);
            if (bytes == null) {
                if (!open.copy().isActive() || silence.passed(clock)) {
                    throw new IOException("the replication connection was closed");
                }
                if (idle.passed(clock)) {
                    break;
                }
                clock.sleep(POLL);
                continue;
            }
            silence = clock.deadline(SILENCE_MAX);
            ByteBuffer message = ByteBuffer.wrap(bytes);
            if (message.get() == 'k') {
                decoder.keepalive(message.getLong());
            } else {
                Optional<Entry> entry = decoder.accept(message.position(DATA_HEADER_BYTES).slice());
                if (entry.isPresent()) {
                    return entry;
                }
            }
        }
        return Optional.empty();
    }

    @Override
    public long position() {
        return decoder.position();
    }

    @Override
    public void release(long position) {
        if (sender == null) {
            advance(position);
        } else if (!catalog.countsUsAsStandby()) {
            confirm(sender, position);
        } else {
            // A reader that reports a flush position would become a synchronous standby: commits
            // would wait for it, or count it as a replica.
            long reached = position();
            long target = Math.min(position, reached);
            if (extent().filter(each -> each.oldest() < target).isPresent()) {
                disconnect();
                advance(target);
                var _ = seek(reached);
            }
            confirm(Objects.requireNonNull(sender), 0);
        }
    }

    /** Skips the log without decoding it, so it also passes what cannot be decoded. */
    private void advance(long position) {
        extent().filter(each -> each.oldest() < position)
                .ifPresent(extent -> {
                    catalog.evictReader(slot);
                    var _ =
                            catalog.session()
                                    .query(
                                            "SELECT pg_replication_slot_advance(?, ?::pg_lsn)",
                                            _ -> true,
                                            slot,
                                            LogSequenceNumber.valueOf(
                                                            Math.min(
                                                                    position,
                                                                    extent.oldest()
                                                                            + ADVANCE_BYTES_MAX))
                                                    .asString());
                });
    }

    /** A standby status update, which is also the heartbeat, and asks for a keepalive. */
    private void confirm(Sender open, long released) {
        byte[] status =
                ByteBuffer.allocate(STATUS_BYTES)
                        .put((byte) 'r')
                        .putLong(position())
                        .putLong(released)
                        .putLong(released)
                        .putLong(0)
                        .put((byte) 1)
                        .array();
        var _ =
                open.session()
                        .call(_ -> {
                            open.copy().writeToCopy(status, 0, status.length);
                            open.copy().flushCopy();
                            return status;
                        });
    }

    @Override
    public @Nullable Object value(ValueType type, Object cell) {
        return PostgresDialect.parse(type, (String) cell);
    }

    private void disconnect() {
        if (sender != null) {
            sender.session().close();
            sender = null;
        }
    }

    @Override
    public void close() {
        disconnect();
        catalog.session().close();
    }
}
