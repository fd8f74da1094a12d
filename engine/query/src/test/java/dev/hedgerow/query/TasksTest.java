package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.graph.CommitPolicy;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.operations.Origin;
import java.time.Duration;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Previews, merges and loads are listed like queries, and end like them. */
class TasksTest {
    private final QueryFixture node = new QueryFixture();

    @AfterEach
    void close() {
        node.close();
    }

    private MergePreview preview(Runnable before) {
        var _ = node.graph.createBranch(CreateBranch.of("fix", "ann"));
        node.mark("fix", 1);
        return node.queries.run(
                new Queries.Task(
                        Origin.of("ann", "default"),
                        "default/ann",
                        node.graph.id(),
                        "preview",
                        true),
                CommitPolicy.READ_ONLY,
                _ -> {
                    before.run();
                    return node.graph.previewMerge(
                            MergeRequest.of("fix", "main", "ann"),
                            MergePreview.Page.FIRST.visible());
                });
    }

    @Test
    void previewIsListedAndCanBeCancelled() {
        RunningQueries running = node.queries.running();
        assertThatThrownBy(() -> preview(() -> running.cancel(running.list("default").getFirst())))
                .hasMessageContaining("The preview was cancelled");
        assertThat(running.list("default")).isEmpty();
    }

    @Test
    void cancelledMergeDoesNotCommit() {
        var _ = node.graph.createBranch(CreateBranch.of("fix", "ann"));
        node.mark("fix", 1);
        var head = node.graph.head("main");
        RunningQueries running = node.queries.running();
        var task =
                new Queries.Task(
                        Origin.of("ann", "default"),
                        "default/ann",
                        node.graph.id(),
                        "merge",
                        false);
        // The condition cancels the merge after its last checkpoint, in the commit's transaction.
        var cancels = CommitPolicy.of(_ -> running.cancel(running.list("default").getFirst()));
        Function<CommitPolicy, MergeOutcome> merge =
                policy -> node.graph.merge(policy, MergeRequest.of("fix", "main", "ann"));

        assertThatThrownBy(() -> node.queries.run(task, cancels, merge))
                .hasMessageContaining("The merge was cancelled; nothing was written");
        assertThat(node.graph.head("main")).isEqualTo(head);
    }

    @Test
    void previewEndsAtItsDeadline() {
        assertThatThrownBy(() -> preview(() -> node.clock.advance(Duration.ofMinutes(16))))
                .hasMessageContaining("timed out after 15 minutes");
    }
}
