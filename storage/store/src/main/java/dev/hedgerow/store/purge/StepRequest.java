package dev.hedgerow.store.purge;

import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.log.MessageReader;
import dev.hedgerow.store.log.MessageWriter;
import java.util.List;

/**
 * A request to run a step. It is sent again until the step has ended.
 *
 * @param purge a random number that all steps of one attempt share
 */
record StepRequest(long purge, PurgeStep step, List<KeyRange> ranges) {
    /** The state of the step on a member. */
    enum Answer {
        DONE,
        RUNNING,
        /** The member has restarted since an earlier step, so the purge has to begin again. */
        LOST
    }

    byte[] encode() {
        return new MessageWriter()
                .number(purge)
                .text(step.name())
                .all(ranges, MessageWriter::range)
                .message();
    }

    static StepRequest decode(byte[] message) {
        var in = new MessageReader(message);
        return new StepRequest(
                in.number(), PurgeStep.valueOf(in.text()), in.all(MessageReader::range));
    }
}
