package dev.hedgerow.cli.command;

import dev.hedgerow.api.Graph;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.kernel.ShellWords;

/** Prints the report of a restore. */
public final class RestoreText {
    private RestoreText() {}

    public static void print(Session session, Graph graph) {
        Graph.Restored report = graph.restored().orElseThrow();
        report.replaced()
                .ifPresent(id ->
                        session.print(
                                "Its new id is %s. To recover the replaced state: %s"
                                        .formatted(
                                                graph.id(),
                                                ShellWords.of(
                                                        "hedgerow graph undelete",
                                                        id,
                                                        "--as",
                                                        "NAME"))));
        session.print("Not carried over:");
        report.omitted()
                .forEach(each -> session.print("  %s: %s".formatted(each.kind(), each.detail())));
    }
}
