package dev.hedgerow.raft;

import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;

/** Learns why this server cannot go on with its log. The calls come from threads of the log. */
public interface LogListener {
    /** Does nothing. The log writes every failure to its logger anyway. */
    LogListener NONE =
            new LogListener() {
                @Override
                public void outdated(InstanceId leader, String address) {}

                @Override
                public void failed(HedgerowException failure) {}
            };

    /**
     * The group has dropped entries that this server needs. It needs a copy of the leader's store.
     *
     * @param address of the leader, which can have joined while this server was stopped
     */
    void outdated(InstanceId leader, String address);

    /**
     * An entry could not be written or applied, and none after it will be. The process must end;
     * after its next start the server continues where it was.
     */
    void failed(HedgerowException failure);
}
