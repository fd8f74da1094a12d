package dev.hedgerow.simulation.lease;

import dev.hedgerow.consensus.LeaderLease;
import dev.hedgerow.consensus.LogPosition;
import dev.hedgerow.consensus.ReplicatedLog.Outcome;
import dev.hedgerow.consensus.StateMachine;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.simulation.cluster.ServerProcess;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** The registers on one server. Only the leader answers requests. */
final class RegisterServer implements StateMachine {
    static final String SERVICE = "registers";

    /** The value in a request that reads. */
    static final long READ = 0;

    /** The register in the entry after which the leader of a term serves nothing more. */
    private static final int RELEASE = -1;

    /** What survives a crash. It is older than the state in memory. */
    static final class Disk {
        private LogPosition applied = LogPosition.START;
        private Map<Integer, Long> values = Map.of();
        private Set<Long> written = Set.of();
        private long released;
    }

    private final ServerProcess process;
    private final Disk disk;
    private final LeaseFault fault;
    private final LeaderLease lease;
    private final Clock clock;
    private final RandomGenerator random;
    private final Map<Integer, Long> values;

    /** The values of all writes. The network can repeat a request, which then has no effect. */
    private final Set<Long> written;

    private long released;
    private volatile long term;

    RegisterServer(ServerProcess process, Disk disk, LeaseFault fault) {
        this.process = process;
        this.disk = disk;
        this.fault = fault;
        clock = process.environment().clock();
        random = process.environment().random();
        values = new ConcurrentHashMap<>(disk.values);
        written = new HashSet<>(disk.written);
        released = disk.released;
        lease =
                new LeaderLease(
                        () -> fault.seen(process.log().membership()),
                        fault.around(process.transport(), clock),
                        _ -> {},
                        process.environment());
        process.log().start(this);
        process.transport().serve(SERVICE, this::answer);
    }

    @Override
    public LogPosition applied() {
        return disk.applied;
    }

    @Override
    public void apply(LogPosition position, byte[] entry) {
        var in = ByteBuffer.wrap(entry);
        int register = in.getInt();
        long value = in.getLong();
        if (register == RELEASE) {
            released = position.term();
        } else if (written.add(value)) {
            values.put(register, value);
        }
        if (random.nextInt(16) == 0) {
            disk.applied = position;
            disk.values = Map.copyOf(values);
            disk.written = Set.copyOf(written);
            disk.released = released;
        }
    }

    @Override
    public void elected(long term) {
        lease.elected(term);
    }

    @Override
    public void startLeading(long term) {
        lease.startLeading(term, fault.released(released, term));
        this.term = term;
    }

    @Override
    public void stopLeading() {
        term = 0;
        lease.stopLeading();
    }

    @Override
    public void releaseLeadership(long term) {
        if (fault == LeaseFault.NOT_RELEASED ? lease.isReady(term) : lease.release(term)) {
            var _ = process.log().append(term, request(RELEASE, 0));
        }
    }

    static byte[] request(int register, long value) {
        return ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                .putInt(register)
                .putLong(value)
                .array();
    }

    private byte[] answer(InstanceId client, byte[] request) {
        var in = ByteBuffer.wrap(request);
        int register = in.getInt();
        long value = in.getLong();
        long answer = value == READ ? read(register) : write(request, value);
        return ByteBuffer.allocate(Long.BYTES).putLong(answer).array();
    }

    private long read(int register) {
        long term = this.term;
        long value = values.getOrDefault(register, 0L);
        if (random.nextInt(16) == 0) {
            clock.sleep(Duration.ofNanos(random.nextLong(5_000_000)));
        }
        if (!lease.isValid(term)) {
            throw HedgerowException.of(Failure.UNAVAILABLE, "This server has no valid lease");
        }
        return value;
    }

    private long write(byte[] request, long value) {
        long term = this.term;
        if (!lease.isReady(term) || process.log().append(term, request) != Outcome.APPLIED) {
            throw HedgerowException.of(Failure.OUTCOME_UNKNOWN);
        }
        return value;
    }
}
