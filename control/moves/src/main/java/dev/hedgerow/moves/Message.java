package dev.hedgerow.moves;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A request between cells about one move. Its encoding is the tuple {@code (type, root, epoch,
 * fields of the body...)}. Every message can be repeated.
 */
record Message(String root, long epoch, Body body) {
    /**
     * Start, Status and Abort go to the source, which answers with a {@link MoveStatus}. The others
     * go to the destination.
     */
    sealed interface Body {}

    /** Begins the move of graphs, the root first. */
    record Start(List<String> graphs, int destination) implements Body {}

    record Status() implements Body {}

    record Abort() implements Body {}

    /** Asks for the time of the store, in milliseconds since 1970. */
    record Time() implements Body {}

    /**
     * Announces a copy. The answer is whether pages can follow; if not, the source repeats it.
     *
     * @param manifest only lets the destination reject the graphs early
     * @param diskBytes the approximate size of the graphs on the source's disk
     */
    record Begin(int source, List<String> graphs, Manifest manifest, long diskBytes)
            implements Body {}

    /** Versions of rows. Pages are numbered from 0, across all passes. */
    record Page(long number, byte[] content) implements Body {}

    /**
     * The prepare request of two-phase commit.
     *
     * @param pages how many were sent
     * @param manifestNumber from 0; a higher one replaces the staged manifest
     */
    record Stage(long pages, long manifestNumber, Manifest manifest) implements Body {}

    /** The commit request of two-phase commit, with the timestamp of the source's release. */
    record Activate(CommitTimestamp released) implements Body {}

    byte[] encode() {
        return switch (body) {
            case Start(var graphs, int destination) ->
                    encode("START", Tuple.ofAll(graphs), destination);
            case Status() -> encode("STATUS");
            case Abort() -> encode("ABORT");
            case Time() -> encode("TIME");
            case Begin(int source, var graphs, var manifest, long diskBytes) ->
                    encode("BEGIN", source, Tuple.ofAll(graphs), manifest.tuple(), diskBytes);
            case Page(long number, byte[] content) -> encode("PAGE", number, content);
            case Stage(long pages, long manifestNumber, var manifest) ->
                    encode("STAGE", pages, manifestNumber, manifest.tuple());
            case Activate(var released) -> encode("ACTIVATE", released);
        };
    }

    private byte[] encode(String type, Object... fields) {
        return Tuple.of(type, root, epoch).with(fields).encode();
    }

    static Message decode(byte[] bytes) {
        Tuple all = Tuple.decode(bytes);
        return new Message(all.string(1), all.number(2), decode(all.string(0), all.from(3)));
    }

    private static Body decode(String type, Tuple fields) {
        return switch (type) {
            case "START" -> new Start(strings(fields.tuple(0)), Math.toIntExact(fields.number(1)));
            case "STATUS" -> new Status();
            case "ABORT" -> new Abort();
            case "TIME" -> new Time();
            case "BEGIN" ->
                    new Begin(
                            Math.toIntExact(fields.number(0)),
                            strings(fields.tuple(1)),
                            new Manifest(fields.tuple(2)),
                            fields.number(3));
            case "PAGE" -> new Page(fields.number(0), fields.bytes(1));
            case "STAGE" ->
                    new Stage(fields.number(0), fields.number(1), new Manifest(fields.tuple(2)));
            case "ACTIVATE" -> new Activate(fields.stamp(0));
            default ->
                    throw new IllegalArgumentException(
                            "Internal error while moving a graph, please report it: unknown message "
                                    + type);
        };
    }

    static List<String> strings(Tuple tuple) {
        return IntStream.range(0, tuple.size()).mapToObj(tuple::string).toList();
    }

    static Tuple encodeStatus(MoveStatus status) {
        return switch (status) {
            case MoveStatus.Undecided(long bytes) -> Tuple.of("undecided", bytes);
            case MoveStatus.Released(var at) -> Tuple.of("released", at);
            case MoveStatus.Completed() -> Tuple.of("completed");
            case MoveStatus.Aborted(var failure, var message) ->
                    Tuple.of("aborted", failure.name(), message);
        };
    }

    static MoveStatus decodeStatus(Tuple answer) {
        return switch (answer.string(0)) {
            case "undecided" -> new MoveStatus.Undecided(answer.number(1));
            case "released" -> new MoveStatus.Released(answer.stamp(1));
            case "completed" -> new MoveStatus.Completed();
            case "aborted" ->
                    new MoveStatus.Aborted(Failure.valueOf(answer.string(1)), answer.string(2));
            default ->
                    throw new IllegalArgumentException(
                            "Internal error while moving a graph, please report it: unknown status "
                                    + answer);
        };
    }
}
