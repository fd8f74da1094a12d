package dev.hedgerow.service.source;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.service.source.SourceStore.Settings;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The source of a graph that moves, as {@code (settings, row…)}. A replication slot belongs to one
 * cell, so a followed source joins a feed of the destination and takes a new snapshot.
 */
public final class SourceTransfer {
    private SourceTransfer() {}

    /**
     * @param open decrypts the password
     */
    public static Tuple export(Reader reader, String graph, UnaryOperator<String> open) {
        Settings settings = SourceStore.SETTINGS.find(reader, graph).orElse(null);
        if (settings == null) {
            return Tuple.of();
        }
        if (SourceContext.isTable(settings.address())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The graph %s follows %s, and tables stay in their cell: remove the source first"
                            .formatted(graph, settings.address()));
        }
        String password =
                settings.slot()
                        .map(slot -> SourceStore.FEED.require(reader, slot).password())
                        .orElse(settings.password());
        Tuple rows =
                Tuple.of(
                        (Object)
                                encode(
                                        settings,
                                        password.isEmpty() ? "" : open.apply(password),
                                        settings.slot()));
        for (Column<?> column : others()) {
            rows =
                    rows.with(
                            (Object)
                                    reader.get(column.key(graph))
                                            .map(Reader.Entry::value)
                                            .orElse(new byte[0]));
        }
        return rows;
    }

    private static List<Column<?>> others() {
        return SourceStore.OF_SOURCE.stream()
                .filter(each -> !each.equals(SourceStore.SETTINGS))
                .toList();
    }

    private static byte[] encode(Settings old, String password, Optional<String> slot) {
        return SourceStore.SETTINGS.encode(
                new Settings(
                        old.address(),
                        password,
                        slot,
                        old.tenant(),
                        old.quiet(),
                        old.limit(),
                        old.allowProtected()));
    }

    /**
     * @param seal encrypts the password for this cell
     */
    public static Tuple accept(
            Reader reader, String tenant, Tuple rows, UnaryOperator<String> seal) {
        if (rows.size() == 0) {
            return rows;
        }
        Settings settings = SourceStore.SETTINGS.decode(rows.bytes(0));
        if (settings.slot().isPresent()) {
            SourceStore.requireRoom(reader, tenant, settings.address());
        }
        return Tuple.of(
                        (Object)
                                encode(
                                        settings,
                                        settings.password().isEmpty()
                                                ? ""
                                                : seal.apply(settings.password()),
                                        settings.slot()))
                .with(rows.from(1));
    }

    public static void install(
            Transaction tx, String tenant, String graph, Tuple rows, Environment environment) {
        if (rows.size() == 0) {
            return;
        }
        for (int i = 1; i < rows.size(); i++) {
            if (rows.bytes(i).length > 0) {
                tx.put(others().get(i - 1).key(graph), rows.bytes(i));
            }
        }
        Settings settings = SourceStore.SETTINGS.decode(rows.bytes(0));
        Optional<String> slot =
                settings.slot()
                        .map(_ ->
                                SourceStore.feed(
                                        tx,
                                        tenant,
                                        settings.address(),
                                        settings.password(),
                                        environment));
        tx.put(SourceStore.SETTINGS.key(graph), encode(settings, settings.password(), slot));
        if (slot.isPresent()) {
            tx.put(SourceStore.member(slot.get(), graph), Tuple.of());
            SourceStore.loseLog(
                    tx,
                    graph,
                    "the graph has moved to another cell",
                    environment.clock().instant());
        }
    }
}
