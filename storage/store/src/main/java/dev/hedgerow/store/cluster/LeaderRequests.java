package dev.hedgerow.store.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.commit.Proposal.Verdict;
import dev.hedgerow.store.commit.ProposalFormat;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import dev.hedgerow.store.log.TransactionId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** The requests to a {@link Leader} on another server, and their answers. */
final class LeaderRequests {
    static final String SERVICE = "store";

    /** Shorter than the wait of a new leader, so that a request to a lost one delays nothing. */
    private static final Duration READ_TIMEOUT = Duration.ofMillis(500);

    /** After this time, the server learns the outcomes from the log. */
    private static final Duration PROPOSE_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The slowest transfer that a request waits for, besides its timeout. A large transaction that
     * is cut off on its way would be cut off in every attempt.
     */
    private static final long BYTES_PER_SECOND_MIN = 2 << 20;

    /** A session begins after all entries before it, which can be large or wait for a slow disk. */
    private static final Duration BEGIN_TIMEOUT = Duration.ofSeconds(4);

    // the kinds of requests
    private static final int READ = 0;
    private static final int BEGIN = 1;
    private static final int PROPOSE = 2;
    private static final int CLOSE = 3;
    private static final int RESERVE = 4;

    // the kinds of answers
    private static final int EMPTY = 0;
    private static final int TIMESTAMP = 1;
    private static final int BEGUN = 2;
    private static final int OUTDATED = 3;
    private static final int ACCEPTED = 4;
    private static final int CONFLICTED = 5;
    private static final int FAILED = 6;
    private static final int MOVED = 7;

    private LeaderRequests() {}

    private static MessageWriter message(int kind) {
        return new MessageWriter().number(kind);
    }

    /** Answers requests with what the leader on this server says. */
    static PeerTransport.Handler answers(Supplier<Leader> leader) {
        return (from, request) -> {
            Leader asked = leader.get();
            asked.heardOf(from);
            return answer(asked, from, new MessageReader(request));
        };
    }

    private static byte[] answer(Leader leader, InstanceId from, MessageReader in) {
        return switch (in.integer()) {
            case READ -> timestamp(leader.read());
            case CLOSE -> timestamp(leader.close(in.stamp()));
            case RESERVE ->
                    leader.reserve(in.integer())
                            .map(message(TIMESTAMP)::stamp)
                            .orElseGet(() -> message(EMPTY))
                            .message();
            case BEGIN ->
                    switch (leader.begin(from, in.number())) {
                        case Leader.SessionStart.Begun(long index) ->
                                message(BEGUN).number(index).message();
                        case Leader.SessionStart.Outdated(long newest) ->
                                message(OUTDATED).number(newest).message();
                        case Leader.SessionStart.NoLeader _ -> message(EMPTY).message();
                    };
            case PROPOSE -> {
                List<ProposedTransaction> transactions =
                        in.all(each ->
                                new ProposedTransaction(
                                        new TransactionId(from, each.number(), each.number()),
                                        ProposalFormat.reads(each),
                                        ProposalFormat.writes(each)));
                yield new MessageWriter()
                        .all(
                                leader.propose(transactions),
                                (out, verdict) ->
                                        verdict.ifPresentOrElse(
                                                known -> verdict(out, known),
                                                () -> out.number(EMPTY)))
                        .message();
            }
            default -> throw new IllegalArgumentException("unknown request");
        };
    }

    private static byte[] timestamp(Optional<ReadTimestamp> answer) {
        return answer.map(read ->
                        message(TIMESTAMP)
                                .stamp(read.stamp())
                                .number(read.index())
                                .number(read.time().toEpochMilli())
                                .number(read.expiry().toEpochMilli()))
                .orElseGet(() -> message(EMPTY))
                .message();
    }

    private static void verdict(MessageWriter out, Verdict verdict) {
        switch (verdict) {
            case Verdict.Accepted(var stamp) -> out.number(ACCEPTED).stamp(stamp);
            case Verdict.Conflicted(var key) -> {
                out.number(CONFLICTED).number(key == null ? 0 : 1);
                if (key != null) {
                    out.key(key);
                }
            }
            case Verdict.RangeMoved(var key) -> out.number(MOVED).key(key);
            case Verdict.Failed(var failure) ->
                    out.number(FAILED)
                            .text(failure.failure().name())
                            .text(String.valueOf(failure.getMessage()));
        }
    }

    /** The leader on another server. A request without an answer has an empty result. */
    record Remote(PeerTransport transport, InstanceId member) implements Leader {
        private Optional<MessageReader> ask(MessageWriter request, Duration timeout) {
            byte[] message = request.message();
            Duration transfer = Duration.ofSeconds(message.length).dividedBy(BYTES_PER_SECOND_MIN);
            try {
                return Optional.of(
                        new MessageReader(
                                transport.request(
                                        member, SERVICE, message, timeout.plus(transfer))));
            } catch (HedgerowException e) {
                if (e.failure() == Failure.UNAVAILABLE) {
                    return Optional.empty();
                }
                throw e;
            }
        }

        @Override
        public Optional<ReadTimestamp> read() {
            return askTimestamp(message(READ));
        }

        @Override
        public Optional<ReadTimestamp> close(CommitTimestamp at) {
            return askTimestamp(message(CLOSE).stamp(at));
        }

        @Override
        public Optional<CommitTimestamp> reserve(int count) {
            return ask(message(RESERVE).number(count), READ_TIMEOUT)
                    .filter(in -> in.integer() == TIMESTAMP)
                    .map(MessageReader::stamp);
        }

        private Optional<ReadTimestamp> askTimestamp(MessageWriter request) {
            return ask(request, READ_TIMEOUT)
                    .filter(in -> in.integer() == TIMESTAMP)
                    .map(in ->
                            new ReadTimestamp(
                                    in.stamp(),
                                    in.number(),
                                    Instant.ofEpochMilli(in.number()),
                                    Instant.ofEpochMilli(in.number())));
        }

        @Override
        public SessionStart begin(InstanceId self, long session) {
            Optional<MessageReader> answer = ask(message(BEGIN).number(session), BEGIN_TIMEOUT);
            if (answer.isEmpty()) {
                return new SessionStart.NoLeader();
            }
            MessageReader in = answer.get();
            return switch (in.integer()) {
                case BEGUN -> new SessionStart.Begun(in.number());
                case OUTDATED -> new SessionStart.Outdated(in.number());
                default -> new SessionStart.NoLeader();
            };
        }

        @Override
        public List<Optional<Verdict>> propose(List<ProposedTransaction> transactions) {
            MessageWriter request =
                    message(PROPOSE)
                            .all(
                                    transactions,
                                    (out, each) ->
                                            ProposalFormat.write(
                                                    out.number(each.id().session())
                                                            .number(each.id().number()),
                                                    each.reads(),
                                                    each.writes()));
            return ask(request, PROPOSE_TIMEOUT)
                    .map(in -> in.all(Remote::verdict))
                    .orElseGet(() -> NONE.propose(transactions));
        }

        private static Optional<Verdict> verdict(MessageReader in) {
            return switch (in.integer()) {
                case ACCEPTED -> Optional.of(new Verdict.Accepted(in.stamp()));
                case CONFLICTED ->
                        Optional.of(new Verdict.Conflicted(in.integer() == 1 ? in.key() : null));
                case MOVED -> Optional.of(new Verdict.RangeMoved(in.key()));
                case FAILED -> {
                    Failure failure = Failure.valueOf(in.text());
                    yield Optional.of(new Verdict.Failed(HedgerowException.of(failure, in.text())));
                }
                default -> Optional.empty();
            };
        }
    }
}
