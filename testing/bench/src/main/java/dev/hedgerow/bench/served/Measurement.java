package dev.hedgerow.bench.served;

import dev.hedgerow.bench.LatencySamples;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * The rounds of one workload on one lane. Each round compares the first answers of each client with
 * the model. A difference or a failed call is an {@link IOException}.
 */
final class Measurement {
    private static final long ROUND_NANOS = 400_000_000;
    private static final long WARM_ROUND_NANOS_MAX = 1_000_000_000;
    private static final int WARM_ROUNDS_MAX = 100;
    private static final int WARM_FACTOR_MAX = 8;
    private static final int CALLS_MAX = 60_000;
    private static final int CHECKED = 40;

    /** Each client has this many more answers checked, which covers both writes of the mix. */
    private static final int CHECKED_EACH = 12;

    /**
     * Hedgerow closes an HTTP connection after 30 idle seconds, and the other lanes' turns can take
     * that long.
     */
    private static final long IDLE_NANOS_MAX = 20_000_000_000L;

    private record Round(long nanos, long cpuNanos, long compilerNanos, long[] latencies) {}

    private final Workload workload;
    private final Server server;
    private final Lane lane;
    private final List<Round> counted = new ArrayList<>();
    private int turn;
    private double callsPerNano;
    private long added;
    private long usedAt;

    Measurement(Workload workload, Server server, Lane lane) {
        this.workload = workload;
        this.server = server;
        this.lane = lane;
    }

    Server server() {
        return server;
    }

    Lane lane() {
        return lane;
    }

    /** What the answered calls, also those of the warm-up, have added to the total. */
    long added() {
        return added;
    }

    /** Queries the workload's total on a new connection; 0 if it has none. */
    long total() throws IOException {
        if (workload.total().isEmpty()) {
            return 0;
        }
        lane.connect(1);
        List<?> rows = lane.query(Call.of(workload.total().get()));
        // FalkorDB's sums are doubles.
        if (rows.size() == 1
                && rows.getFirst() instanceof List<?> row
                && row.getFirst() instanceof Number number) {
            return number.longValue();
        }
        throw new IOException(workload.total().get() + " must return a number, got " + rows);
    }

    /**
     * Runs for the server's minimum warm-up time, and up to eight times as long while it compiles.
     */
    void warmUp() throws IOException, InterruptedException {
        long least = server.warmUpTime().toNanos();
        long spent = 0;
        for (int i = 0; i < WARM_ROUNDS_MAX; i++) {
            Round round = run(Math.min(least, WARM_ROUND_NANOS_MAX), false);
            spent += round.nanos();
            boolean isQuiet = round.compilerNanos() < round.cpuNanos() / 5;
            if (i > 0 && spent >= least * (isQuiet ? 1 : WARM_FACTOR_MAX)) {
                break;
            }
        }
        server.settle(Duration.ofSeconds(10));
    }

    void countRound() throws IOException, InterruptedException {
        counted.add(run(ROUND_NANOS, true));
    }

    private Round run(long nanos, boolean counts) throws IOException, InterruptedException {
        if (turn == 0 || System.nanoTime() - usedAt > IDLE_NANOS_MAX) {
            lane.connect(workload.clients());
        }
        List<List<Call>> calls = generate(nanos);
        int kept = Math.ceilDiv(CHECKED, calls.size()) + CHECKED_EACH;
        var clients = new ArrayList<Replay>();
        for (List<Call> own : calls) {
            clients.add(lane.prepare(clients.size(), own, kept));
        }
        CpuTime before = server.cpu();
        long elapsed = Replay.run(clients, nanos);
        usedAt = System.nanoTime();
        if (counts && calls.getFirst().getFirst().isWrite()) {
            server.settle(Duration.ofSeconds(2));
        }
        CpuTime after = server.cpu();
        for (int i = 0; i < clients.size(); i++) {
            Replay client = clients.get(i);
            added += calls.get(i).stream().limit(client.answered()).mapToLong(Call::adds).sum();
            check(calls.get(i), client.firstResponses());
        }
        long[] latencies = clients.stream().flatMapToLong(Replay::latencies).toArray();
        callsPerNano = (double) latencies.length / elapsed;
        return new Round(
                elapsed, after.nanosSince(before), after.compilerNanosSince(before), latencies);
    }

    /** A fifth more calls than fit into the time, at the rate of the last round. */
    private List<List<Call>> generate(long nanos) {
        double wanted = Math.clamp(1.2 * callsPerNano * nanos, turn == 0 ? 2 : 1, CALLS_MAX);
        int each = (int) Math.ceil(wanted / workload.clients());
        var seeds =
                new SplittableRandom(
                        Objects.hash(workload.name(), workload.clients(), lane.name(), turn++));
        var calls = new ArrayList<List<Call>>();
        for (int i = 0; i < workload.clients(); i++) {
            var client =
                    new Workload.Client(
                            seeds.split(), i, workload.clients(), server::nextUnusedNumber);
            calls.add(workload.calls().apply(client).limit(each).toList());
        }
        return calls;
    }

    private void check(List<Call> calls, List<byte[]> responses) throws IOException {
        for (int i = 0; i < responses.size(); i++) {
            Call call = calls.get(i);
            if (call.expected().isEmpty()) {
                continue;
            }
            List<?> expected = call.expected().get().get();
            List<?> found = lane.protocol().rows(responses.get(i));
            if (!multiset(found).equals(multiset(expected))) {
                throw new IOException(
                        "%s with %s must return %s, got %s"
                                .formatted(call.cypher(), call.parameters(), expected, found));
            }
        }
    }

    private static Map<Object, Long> multiset(List<?> rows) {
        return rows.stream().collect(Collectors.groupingBy(row -> row, Collectors.counting()));
    }

    /** The figures of all counted rounds together. */
    Figures figures() {
        var latencies =
                new LatencySamples(
                        counted.stream()
                                .flatMapToLong(round -> Arrays.stream(round.latencies()))
                                .toArray());
        double calls = latencies.count();
        return new Figures(
                counted.stream().mapToLong(Round::cpuNanos).sum() / 1e3 / calls,
                counted.stream().mapToLong(Round::compilerNanos).sum() / 1e3 / calls,
                calls * 1e9 / counted.stream().mapToLong(Round::nanos).sum(),
                latencies.median() * 1e3,
                latencies.millis(0.99) * 1e3);
    }
}
