package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.History;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server that is killed repeatedly while it works. */
@SystemTier
class KillTest {
    private static final int ROUNDS = Scale.of(10, 2);
    private static final int WRITERS = 4;
    private static final Set<String> LOST = Set.of("outcome_unknown", "unavailable");
    private static final Query COUNT =
            Query.builder(
                            """
                            MATCH (a:Account) OPTIONAL MATCH (a)-[p:Pays]->(:Account)
                            RETURN count(DISTINCT a.code), count(p)\
                            """)
                    .timeout(Duration.ofSeconds(30))
                    .build();

    @TempDir Path folder;
    private final long seed = Seeds.next();
    private final SplittableRandom random = new SplittableRandom(seed);
    private final Map<String, String> acknowledged = new TreeMap<>();
    private PackagedServer server;
    private int unacknowledged;
    private int happenedUnheard;

    @BeforeEach
    void prepare() {
        server = AcceptanceFixture.server(folder);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    @Timeout(300)
    void K12_killedAtTwentyRandomMomentsLosesNothingAcknowledged() throws Exception {
        System.out.println("K12 -Dseed=" + seed);
        server.start();
        Ledger ledger = Ledger.create(server);
        warmed(ledger.graph().warm());
        for (int round = 0; round < ROUNDS; round++) {
            List<LedgerWriter> writers = killedWhileWriting(round);
            if (round % 5 == 4) {
                killedWhileStarting();
            }
            server.start();
            ledger = ledger.on(server);
            Ledger.Content found = ledger.content();
            nothingIsLost(ledger, writers, found);
            everyRetryHappensOnce(ledger, writers, found);
            cypherCatchesUp(ledger);
            System.out.printf("K12: round %d, %d commits%n", round, acknowledged.size());
        }
        System.out.printf(
                "K12: %d commits acknowledged, %d not, of which %d had happened%n",
                acknowledged.size(), unacknowledged, happenedUnheard);
        nothingNeedsRepair(ledger);
    }

    private List<LedgerWriter> killedWhileWriting(int round) throws InterruptedException {
        List<LedgerWriter> writers = LedgerWriter.start(WRITERS, server, round);
        var ended = new AtomicBoolean();
        GraphClient graph = server.client(Duration.ZERO).graph(Ledger.NAME);
        Thread warming =
                AcceptanceFixture.ENVIRONMENT.threads().start("warm", () -> warm(graph, ended));
        AcceptanceFixture.ENVIRONMENT.clock().sleep(Duration.ofMillis(random.nextInt(20, 1500)));
        server.kill();
        ended.set(true);
        warming.join();
        for (LedgerWriter writer : writers) {
            writer.join();
            acknowledged.putAll(writer.acknowledged());
            ClientException why = writer.failure().orElseThrow();
            assertThat(why.code()).as(why.detail()).isIn(LOST);
        }
        return writers;
    }

    private void killedWhileStarting() {
        server.begin();
        AcceptanceFixture.ENVIRONMENT.clock().sleep(Duration.ofMillis(random.nextInt(50, 1500)));
        server.kill();
    }

    /** Rebuilds repeatedly. A request that is refused because another one runs is repeated. */
    private static void warm(GraphClient graph, AtomicBoolean ended) {
        while (!ended.get()) {
            try {
                var _ = graph.warm();
            } catch (ClientException e) {
                AcceptanceFixture.ENVIRONMENT.clock().sleep(Duration.ofMillis(20));
            }
            AcceptanceFixture.ENVIRONMENT.clock().sleep(Duration.ofMillis(150));
        }
    }

    private void nothingIsLost(Ledger ledger, List<LedgerWriter> writers, Ledger.Content found) {
        for (String entry : acknowledged.keySet()) {
            assertThat(found.holds(entry)).as("%s, acknowledged; seed %d", entry, seed).isTrue();
        }
        for (LedgerWriter writer : writers) {
            String entry = writer.pending().orElseThrow();
            assertThat(found.holdsAny(entry))
                    .as("half of %s; seed %d", entry, seed)
                    .isEqualTo(found.holds(entry));
        }
        Map<String, String> history = new HashMap<>();
        for (History.Commit commit : ledger.commits()) {
            String twice = history.put(commit.message(), commit.commit());
            assertThat(twice).as("%s twice; seed %d", commit.message(), seed).isNull();
        }
        assertThat(history).containsAllEntriesOf(acknowledged);
    }

    private void everyRetryHappensOnce(
            Ledger ledger, List<LedgerWriter> writers, Ledger.Content found) {
        for (LedgerWriter writer : writers) {
            String entry = writer.pending().orElseThrow();
            boolean happened = found.holds(entry);
            WriteResult writeResult = Ledger.write(ledger.graph(), entry);
            assertThat(writeResult.replayed()).as("%s; seed %d", entry, seed).isEqualTo(happened);
            acknowledged.put(entry, writeResult.commit());
            unacknowledged++;
            happenedUnheard += happened ? 1 : 0;
        }
    }

    private void cypherCatchesUp(Ledger ledger) {
        long entries = acknowledged.size();
        var truth = ledger.graph().show();
        assertThat(truth.counts())
                .as("seed %d", seed)
                .containsEntry("Account", 2 * entries)
                .containsEntry("Pays", entries);
        QueryResult queryResult =
                ledger.graph().query(COUNT.toBuilder().minCommit(truth.commit()).build());
        assertThat(queryResult.rows())
                .as("Cypher; seed %d", seed)
                .hasToString("[[%d, %d]]".formatted(2 * entries, entries));
    }

    private void warmed(Operation started) {
        HedgerowClient client = server.client(Duration.ofSeconds(20));
        Operation ended = client.operations().watch(started.id(), _ -> {});
        assertThat(ended.succeeded()).as(ended.toString()).isTrue();
    }

    /** Interrupted work completes without help, and a new rebuild and an ordinary stop succeed. */
    private void nothingNeedsRepair(Ledger ledger) {
        HedgerowClient client = server.client(Duration.ofSeconds(20));
        List<Operation> open = new ArrayList<>();
        Optional<String> inFlight = Optional.of("in-flight");
        open.addAll(
                client.operations()
                        .list(Optional.empty(), inFlight, Optional.of(100), Optional.empty())
                        .operations());
        System.out.println("K12: " + open.size() + " operations are taken up after the last kill");
        open.forEach(this::warmed);
        warmed(ledger.graph().warm());
        cypherCatchesUp(ledger);
        assertThat(ledger.graph().release("main").freshness().state()).isEqualTo("fresh");
        server.terminate();
        assertThat(server.ended()).as(server.logTail()).hasValue(0);
    }
}
