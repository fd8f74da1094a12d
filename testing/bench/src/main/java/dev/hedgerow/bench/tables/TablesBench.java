package dev.hedgerow.bench.tables;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.bench.Benchmark;
import dev.hedgerow.bench.DistributionFolder;
import dev.hedgerow.bench.MeasuredServer;
import dev.hedgerow.bench.Memory;
import dev.hedgerow.bench.Report;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * Measures the DynamoDB API of the packaged server, and of other servers alternately, with prepared
 * requests over persistent connections. The main result is the processor time of the server for
 * each request.
 */
public final class TablesBench implements Benchmark {
    private static final Environment ENVIRONMENT = Environment.system();
    private static final int[] CLIENTS = {1, 32};
    private static final int ROUNDS = 3;
    private static final long MEASURED = Duration.ofSeconds(2).toNanos();

    /**
     * The maximum number of warm-up rounds. A request is several times slower until it is compiled.
     */
    private static final int WARM_MAX = 12;

    /** A server is warm when its cost falls by less than this share in two rounds. */
    private static final double SETTLED = 0.05;

    private static final Duration SETTLING = Duration.ofSeconds(30);
    private static final Duration IDLE = Duration.ofSeconds(10);

    /** The budget of a small server: its heap, and the memory of the store in MiB. */
    private static final String SMALL_HEAP = "64m";

    private static final String SMALL_STORE = "24MiB";
    private static final int SMALL_CLIENTS = 32;
    private static final long LOADED = Duration.ofSeconds(8).toNanos();

    private final List<TableTarget> peers;

    /**
     * @param peers other servers, which get the same requests in the same run
     */
    public TablesBench(List<TableTarget> peers) {
        this.peers = List.copyOf(peers);
    }

    @Override
    public String name() {
        return "tables";
    }

    @Override
    public void run(Path folder, Report report) throws IOException, InterruptedException {
        report.doing("starting %s", DistributionFolder.folder());
        try (var server = MeasuredServer.start(folder.resolve("data"), "--dynamodb-port", "0")) {
            var targets = new ArrayList<TableTarget>();
            targets.add(target(server));
            targets.addAll(peers);
            for (TableTarget target : targets) {
                report.doing("filling %s", target.name());
                fill(target);
            }
            idle(server, report);
            for (int kind = 0; kind < TableRequests.KINDS; kind++) {
                for (int clients : CLIENTS) {
                    measure(targets, kind, clients, report);
                }
            }
            report.line("resident memory of the server: %d MiB", server.residentMebibytes());
            idle(server, report);
        }
        small(folder.resolve("small"), report);
    }

    /** The server as a target, with an access key that has all permissions. */
    private static TableTarget target(MeasuredServer server) {
        var requested =
                new AccessKey.CreateKey(
                        "bench", Optional.empty(), Optional.of(List.of("admin")), Optional.empty());
        AccessKey key = server.client().call(TableEndpoints.CREATE_KEY, requested);
        return new TableTarget(
                "hedgerow",
                server.dynamodb(),
                Optional.of(server.pid()),
                key.id(),
                key.secret().orElseThrow());
    }

    /** Measures the peak memory of a server with a small budget under each kind of load. */
    private static void small(Path data, Report report) throws IOException {
        var environment = Map.of("HEDGEROW_HEAP", SMALL_HEAP);
        report.line("with HEDGEROW_HEAP=%s and --store-memory=%s:", SMALL_HEAP, SMALL_STORE);
        try (var server =
                MeasuredServer.start(
                        data, environment, "--dynamodb-port", "0", "--store-memory", SMALL_STORE)) {
            TableTarget target = target(server);
            fill(target);
            for (TableRequests requests : TableRequests.all(target.signer())) {
                server.forgetPeak();
                DynamoDbLoad traffic =
                        DynamoDbLoad.of(target.url(), requests.bytes(), SMALL_CLIENTS, LOADED);
                report.line(
                        "%-25s %2d clients  %7.0f ops/s  resident at most %d MiB",
                        requests.name(),
                        SMALL_CLIENTS,
                        traffic.perSecond(),
                        server.peakMebibytes());
            }
        }
    }

    private static void fill(TableTarget target) {
        Signer signer = target.signer();
        try (var wire = new DynamoDbConnection(target.url())) {
            for (String table : TableRequests.tables()) {
                wire.send(signer.request("CreateTable", table));
            }
            // a new table accepts writes a moment after its creation
            ENVIRONMENT.clock().sleep(Duration.ofSeconds(2));
            for (byte[] request : TableRequests.filling(signer)) {
                wire.send(request);
            }
        }
    }

    private static void idle(MeasuredServer server, Report report) {
        ENVIRONMENT.clock().sleep(SETTLING);
        long before = server.processorNanos();
        ENVIRONMENT.clock().sleep(IDLE);
        double share = 100.0 * (server.processorNanos() - before) / IDLE.toNanos();
        report.line("idle: %.2f %% of a core", share);
    }

    /**
     * The measurement of one round.
     *
     * @param micros processor time of the server for one request
     * @param asking processor time of the load generator for one request
     */
    private record Round(double perSecond, double p50, double p99, double micros, double asking) {}

    private static void measure(List<TableTarget> targets, int kind, int clients, Report report)
            throws IOException {
        var turns = new ArrayList<Turn>();
        for (TableTarget target : targets) {
            var requests = TableRequests.all(target.signer()).get(kind);
            if (answers(target, requests)) {
                turns.add(new Turn(target, requests, new ArrayList<>()));
            } else {
                report.line("%-25s %s refuses it", requests.name(), target.name());
            }
        }
        for (Turn turn : turns) {
            warm(turn, clients);
        }
        for (int i = 0; i < ROUNDS; i++) {
            for (Turn turn : turns) {
                turn.rounds().add(round(turn.target(), turn.requests(), clients));
            }
        }
        for (Turn turn : turns) {
            report.line(
                    "%-25s %2d clients  %-9s %7.0f ops/s  p50 %6.3f ms  p99 %7.3f ms  %6.1f us CPU (asking %.1f)",
                    turn.requests().name(),
                    clients,
                    turn.target().name(),
                    turn.median(Round::perSecond),
                    turn.median(Round::p50),
                    turn.median(Round::p99),
                    turn.median(Round::micros),
                    turn.median(Round::asking));
        }
    }

    /** Whether the server supports the operation. Some peers do not. */
    private static boolean answers(TableTarget target, TableRequests requests) {
        try (var wire = new DynamoDbConnection(target.url())) {
            wire.send(requests.bytes().getFirst());
            return true;
        } catch (IllegalStateException _) {
            return false;
        }
    }

    private static void warm(Turn turn, int clients) throws IOException {
        double least = Double.POSITIVE_INFINITY;
        int inVain = 0;
        for (int i = 0; i < WARM_MAX && inVain < 2; i++) {
            Round round = round(turn.target(), turn.requests(), clients);
            // the processor time, or the duration if the processor time is unknown
            double cost = Double.isNaN(round.micros()) ? round.p50() : round.micros();
            inVain = cost > least * (1 - SETTLED) ? inVain + 1 : 0;
            least = Math.min(least, cost);
        }
    }

    /** A server and its measurements. */
    private record Turn(TableTarget target, TableRequests requests, List<Round> rounds) {
        double median(ToDoubleFunction<Round> of) {
            return rounds.stream()
                    .mapToDouble(of)
                    .sorted()
                    .skip(rounds.size() / 2)
                    .findFirst()
                    .orElse(Double.NaN);
        }
    }

    private static Round round(TableTarget target, TableRequests requests, int clients)
            throws IOException {
        Optional<Duration> before = target.processorTime();
        long own = Memory.processorNanos();
        DynamoDbLoad traffic = DynamoDbLoad.of(target.url(), requests.bytes(), clients, MEASURED);
        int count = traffic.latencies().count();
        double micros =
                before.flatMap(from ->
                                target.processorTime().map(until -> until.minus(from).toNanos()))
                        .map(cost -> cost / 1e3 / count)
                        .orElse(Double.NaN);
        return new Round(
                traffic.perSecond(),
                traffic.latencies().median(),
                traffic.latencies().millis(0.99),
                micros,
                (Memory.processorNanos() - own) / 1e3 / count);
    }
}
