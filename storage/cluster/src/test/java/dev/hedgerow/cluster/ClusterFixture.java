package dev.hedgerow.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import dev.hedgerow.store.Subspace;
import dev.hedgerow.store.TransactionOptions;
import dev.hedgerow.store.Tuple;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;

/** Members in one process. The REST server is a small one. */
abstract class ClusterFixture {
    static final Subspace ROWS = new Subspace(100, "rows");
    static final String LOCAL = "127.0.0.1:0";

    /**
     * Outlasts several elections in a row, which the default timeout does not on a busy machine.
     */
    static final TransactionOptions PATIENT =
            TransactionOptions.DEFAULT.withTimeout(TransactionOptions.TIMEOUT_MAX);

    final Environment environment = Environment.system();
    final Deque<AutoCloseable> open = new ArrayDeque<>();
    @TempDir Path folder;

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
    }

    /** A running server with the part of REST that others join through. */
    record Member(Cluster cluster, Store store, URI url) {}

    Member start(Path data) throws IOException {
        return start(data, StoreOptions.DEFAULT, 0);
    }

    Member start(Path data, StoreOptions options, long logBytes) throws IOException {
        Cluster cluster = Cluster.of(data, environment, logBytes).orElseThrow();
        Store store = cluster.open(options);
        open.push(store);
        HttpServer http =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        // as if the cluster had no leader at first
        var isElecting = new AtomicBoolean(true);
        http.createContext(
                "/v1/cluster/join",
                exchange -> {
                    byte[] answer;
                    int status = 200;
                    try {
                        byte[] body = exchange.getRequestBody().readAllBytes();
                        answer = Json.write(cluster.admit(Json.read(body, JoinRequest.class)));
                    } catch (HedgerowException e) {
                        status = 401;
                        answer = Json.write(Map.of("detail", String.valueOf(e.getMessage())));
                    }
                    if (isElecting.getAndSet(false)) {
                        status = 503;
                    }
                    exchange.sendResponseHeaders(status, answer.length);
                    exchange.getResponseBody().write(answer);
                    exchange.close();
                });
        http.start();
        open.push(() -> http.stop(0));
        return new Member(
                cluster, store, URI.create("http://127.0.0.1:" + http.getAddress().getPort()));
    }

    ClusterSetup setup(Path data) {
        return new ClusterSetup(data, new Ids(environment).instance(), LOCAL, environment);
    }

    void found(Path data) {
        try (Store alone = Stores.open(data.resolve("store"), environment)) {
            setup(data).found(alone, Optional.empty());
        }
    }

    static void write(Store store, long... numbers) {
        store.transact(
                        PATIENT,
                        tx -> {
                            LongStream.of(numbers)
                                    .forEach(number -> tx.put(ROWS.key(number), Tuple.of(number)));
                            return numbers;
                        })
                .committed();
    }

    static boolean has(Store store, long number) {
        return store.transact(PATIENT, tx -> tx.get(ROWS.key(number)).isPresent())
                .committed()
                .value();
    }

    /** A join leaves the promotion to a later check if a member is slow to answer. */
    static void awaitVoters(Member member, int count) {
        Eventually.holds(() ->
                assertThat(member.cluster().groups())
                        .allSatisfy(group ->
                                assertThat(group.replicas())
                                        .filteredOn(replica -> replica.member().votes())
                                        .hasSize(count)));
    }

    static void assertFailure(ThrowingCallable call, Failure failure, String text) {
        assertThatThrownBy(call)
                .hasMessageContaining(text)
                .isInstanceOfSatisfying(
                        HedgerowException.class, e -> assertThat(e.failure()).isEqualTo(failure));
    }

    Member join(Member member, String name) throws IOException {
        setup(folder.resolve(name)).join(member.url(), member.cluster().createToken());
        return start(folder.resolve(name));
    }

    /** Founds a cluster whose group 1 has the rows from 100. */
    Member foundWithTwoGroups() throws IOException {
        found(folder.resolve("first"));
        Member founder = start(folder.resolve("first"));
        founder.store().move(List.of(new KeyRange(ROWS.key(100), ROWS.key(200))), 1);
        return founder;
    }
}
