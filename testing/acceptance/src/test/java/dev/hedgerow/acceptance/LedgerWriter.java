package dev.hedgerow.acceptance;

import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.packagedserver.PackagedServer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/** Writes entries one after another until a write has no response. Repeats nothing. */
final class LedgerWriter {
    private final GraphClient graph;
    private final String name;
    private final Map<String, String> acknowledged = new LinkedHashMap<>();
    private Optional<String> pending = Optional.empty();
    private Optional<ClientException> failure = Optional.empty();
    private final CountDownLatch first = new CountDownLatch(1);
    private final Thread thread;

    private LedgerWriter(GraphClient graph, String name) {
        this.graph = graph;
        this.name = name;
        this.thread = AcceptanceFixture.ENVIRONMENT.threads().start(name, this::write);
    }

    /** Starts writers whose entries contain the number of the round. */
    static List<LedgerWriter> start(int count, PackagedServer server, int round) {
        List<LedgerWriter> writers = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            GraphClient graph = server.client(Duration.ZERO).graph(Ledger.NAME);
            writers.add(new LedgerWriter(graph, "r%02d-w%d".formatted(round, i)));
        }
        return writers;
    }

    private void write() {
        for (int i = 0; failure.isEmpty(); i++) {
            String entry = "%s-%04d".formatted(name, i);
            try {
                WriteResult writeResult = Ledger.write(graph, entry);
                acknowledged.put(entry, writeResult.commit());
                first.countDown();
            } catch (ClientException e) {
                pending = Optional.of(entry);
                failure = Optional.of(e);
                first.countDown();
            }
        }
    }

    /** Waits until the first entry is acknowledged, or fails. */
    void awaitFirst() throws InterruptedException {
        first.await();
    }

    void join() throws InterruptedException {
        thread.join();
    }

    /** The acknowledged entries and their commits. Can be read after the end of the writer. */
    Map<String, String> acknowledged() {
        return acknowledged;
    }

    /** The entry without a response. */
    Optional<String> pending() {
        return pending;
    }

    /** The reason why the last write has no response. */
    Optional<ClientException> failure() {
        return failure;
    }
}
