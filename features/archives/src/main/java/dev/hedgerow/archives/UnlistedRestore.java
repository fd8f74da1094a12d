package dev.hedgerow.archives;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.database.host.RequestOperation;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.UnlistedGraphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.InputStream;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Loads a dump as an {@linkplain UnlistedGraphs unlisted graph}.
 *
 * @param name the future name of the graph
 * @param at main returns to its state at this time
 */
record UnlistedRestore(Core core, Principal principal, String name, Optional<Instant> at) {
    /** Runs a restore, and removes the rows that it leaves if it fails. */
    <T> T cleaningUp(Supplier<T> restore) {
        return core.engine().deletion().cleaningUp(restore);
    }

    /** The caller runs this on the working memory of the principal. */
    Graphs.Staged stage(InputStream dump, RequestOperation run) {
        Graphs.Staged staged =
                core.graphs().stageDump(run.counted(dump), core.engine().parts().attachments());
        try {
            UnlistedGraphs.publish(staged, principal.tenant(), name, principal.actor());
            at.ifPresent(time -> revert(staged, time, run));
        } catch (RuntimeException | Error e) {
            staged.close();
            throw e;
        }
        return staged;
    }

    private void revert(Graphs.Staged staged, Instant time, RequestOperation run) {
        var request =
                new MergeRequest.RevertTo(
                        Branch.MAIN,
                        new ViewAddress.AtTime(Branch.MAIN, time),
                        Optional.empty(),
                        "restore the state of " + time,
                        principal.actor(),
                        Optional.empty());
        try {
            UnlistedGraphs.revert(staged, request.revertingChecks(true), run::progress);
        } catch (HedgerowException e) {
            if (e.failure().kind() == Failure.Kind.UNAVAILABLE
                    || e.failure() == Failure.CANCELLED) {
                throw e;
            }
            throw HedgerowException.causedBy(
                    e,
                    e.failure(),
                    "Cannot restore the backup to %s; choose another time, or restore without one. %s"
                            .formatted(time, e.getMessage()));
        }
    }
}
