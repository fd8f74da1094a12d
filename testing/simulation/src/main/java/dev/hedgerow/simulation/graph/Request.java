package dev.hedgerow.simulation.graph;

import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A command of a client with all its responses. */
final class Request {
    /** The response to the request. */
    sealed interface Answer {
        /** The request succeeded. A write without an effect returns the head. */
        record Done(CommitTimestamp commit, boolean changed) implements Answer {}

        /** The request was refused, for a reason that was true at some time up to {@code until}. */
        record Refused(Class<? extends ReferenceSemantics.Result> how, CommitTimestamp until)
                implements Answer {}
    }

    private final int number;
    private final Command command;
    private final Optional<IdempotencyKey> key;
    private final ObservedCommits before;
    private final List<Answer> answers = new ArrayList<>();
    private boolean failed;
    private int tries;

    /**
     * @param before the commits that any client knew when the request was first sent
     */
    Request(int number, Command command, Optional<IdempotencyKey> key, ObservedCommits before) {
        this.number = number;
        this.command = command;
        this.key = key;
        this.before = before;
    }

    /** The actor, which identifies the commit of the request. */
    String actor() {
        return "request-" + number;
    }

    Command act() {
        return command;
    }

    Optional<IdempotencyKey> key() {
        return key;
    }

    ObservedCommits before() {
        return before;
    }

    void asked() {
        tries++;
    }

    boolean askedOnce() {
        return tries == 1;
    }

    void answer(Answer answer) {
        answers.add(answer);
    }

    List<Answer> answers() {
        return answers;
    }

    /** Records that the request certainly had no effect. */
    void fail() {
        failed = true;
    }

    boolean hasFailed() {
        return failed;
    }

    @Override
    public String toString() {
        return "%s %s, answered %s".formatted(actor(), command, answers);
    }
}
