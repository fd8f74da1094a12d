package dev.hedgerow.moves;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.stream.IntStream;

/** A request between cells. The body depends on the type. */
record Message(Type type, String root, long epoch, Tuple body) {
    enum Type {
        START,
        STATUS,
        ABORT,
        TIME,
        BEGIN,
        PAGE,
        STAGE,
        ACTIVATE
    }

    byte[] encode() {
        return Tuple.of(type.name(), root, epoch).with(body).encode();
    }

    static Message decode(byte[] bytes) {
        Tuple all = Tuple.decode(bytes);
        return new Message(Type.valueOf(all.string(0)), all.string(1), all.number(2), all.from(3));
    }

    static List<String> strings(Tuple tuple) {
        return IntStream.range(0, tuple.size()).mapToObj(tuple::string).toList();
    }

    static Tuple answer(MoveStatus status) {
        return switch (status) {
            case MoveStatus.Undecided(long bytes) -> Tuple.of("undecided", bytes);
            case MoveStatus.Released(var at) -> Tuple.of("released", at);
            case MoveStatus.Completed() -> Tuple.of("completed");
            case MoveStatus.Aborted(var failure, var message) ->
                    Tuple.of("aborted", failure.name(), message);
        };
    }

    static MoveStatus status(Tuple answer) {
        return switch (answer.string(0)) {
            case "undecided" -> new MoveStatus.Undecided(answer.number(1));
            case "released" -> new MoveStatus.Released(answer.stamp(1));
            case "completed" -> new MoveStatus.Completed();
            case "aborted" ->
                    new MoveStatus.Aborted(Failure.valueOf(answer.string(1)), answer.string(2));
            default -> throw new IllegalArgumentException("unknown status " + answer);
        };
    }
}
