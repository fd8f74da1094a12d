package dev.hedgerow.cli.terminal;

import dev.hedgerow.api.Operation;
import dev.hedgerow.cli.session.JsonOutput;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** Prints the results of erasures, exports and compactions. */
public final class OperationOutputs {
    private OperationOutputs() {}

    /** Prints nothing for other operations. */
    public static void print(Terminal terminal, Operation operation) {
        JsonNode output =
                operation.output() == null
                        ? null
                        : JsonOutput.MAPPER.valueToTree(operation.output());
        if (output != null && operation.kind().equals("erase")) {
            printErasure(terminal, output);
        } else if (output != null && output.has("findings")) {
            printFindings(terminal, output);
        } else if (output != null && output.path("moved").isNumber()) {
            terminal.out()
                    .println("Moved " + TextFormat.plural(output.path("moved").asLong(), "graph"));
        } else if (output != null && operation.kind().equals("replace-instance")) {
            printReplacement(terminal, output);
        } else if (output != null && operation.kind().equals("create-volume")) {
            terminal.out().println("The cell runs on " + output.path("volume").asString());
        } else if (output != null && operation.kind().equals("export")) {
            terminal.out()
                    .printf(
                            "Exported %s at %s to %s%n",
                            TextFormat.plural(output.path("rows").asLong(), "row"),
                            output.path("commit").asString(),
                            TextFormat.plain(output.path("to").asString()));
        } else if (output != null && operation.kind().endsWith("-publication")) {
            terminal.out()
                    .printf(
                            "Deleted %s in %s%s%n",
                            TextFormat.plural(output.path("files").asLong(), "file"),
                            TextFormat.plain(output.path("to").asString()),
                            output.hasNonNull("note")
                                    ? ". " + TextFormat.plain(output.path("note").asString())
                                    : "");
        } else if (output != null && operation.kind().equals("compact-graph")) {
            terminal.out()
                    .printf(
                            "About %s on disk, before %s%n",
                            TextFormat.bytes(output.path("bytesAfter").asLong()),
                            TextFormat.bytes(output.path("bytesBefore").asLong()));
            output.path("skipped")
                    .forEach(member ->
                            terminal.out()
                                    .printf(
                                            "%s did not answer; it frees the space later%n",
                                            TextFormat.plain(member.asString())));
        }
    }

    /** Whether an operation is an erasure that has found no row. */
    public static boolean foundNothing(Operation erasure) {
        return erasure.output() != null && isEmpty(JsonOutput.MAPPER.valueToTree(erasure.output()));
    }

    private static boolean isEmpty(JsonNode report) {
        return !report.path("erased").asString().equals("the graph")
                && report.path("removed").path("row versions").asLong(0) == 0
                && !report.path("removed").has("bans of returning nodes");
    }

    private static void printErasure(Terminal terminal, JsonNode report) {
        Table table =
                Table.of(
                        "ERASED",
                        "%s, in %s"
                                .formatted(
                                        report.path("erased").asString(),
                                        report.path("graph").asString()));
        report.path("removed")
                .forEachEntry((what, count) -> table.row(what, TextFormat.count(count.asLong())));
        String members =
                report.path("members")
                        .valueStream()
                        .map(JsonNode::asString)
                        .collect(Collectors.joining(", "));
        if (report.path("removed").has("operation records")) {
            table.row("files of", members.isEmpty() ? "this server" : members);
        }
        table.print(terminal);
        if (isEmpty(report)) {
            terminal.out()
                    .println(
                            "NO ROW WAS FOUND: it never existed, was removed before, or has no earlier values. Check the name and the key, or the query.");
        }
        if (!report.path("remaining").isEmpty()) {
            terminal.out().println("Copies can remain in:");
        }
        report.path("remaining")
                .forEach(copy ->
                        terminal.out()
                                .println(
                                        TextFormat.plain(
                                                "  %s: %s"
                                                        .formatted(
                                                                copy.path("kind").asString(),
                                                                copy.path("detail").asString()))));
    }

    private static void printFindings(Terminal terminal, JsonNode report) {
        for (JsonNode finding : report.path("findings")) {
            terminal.out()
                    .printf(
                            "%s: %s%n",
                            finding.path("subject").asString(),
                            TextFormat.plain(finding.path("problem").asString()));
            finding.path("repair")
                    .stringValueOpt()
                    .ifPresent(repair ->
                            terminal.out()
                                    .printf(
                                            "  %s %s%n",
                                            finding.path("applied").asBoolean() ? "done:" : "would",
                                            repair));
        }
        terminal.out()
                .printf(
                        "Compared %s: %s, %d deferred%n",
                        TextFormat.plural(report.path("graphs").asLong(), "graph"),
                        TextFormat.plural(report.path("open").asLong(), "open finding"),
                        report.path("deferred").asLong());
    }

    private static void printReplacement(Terminal terminal, JsonNode report) {
        terminal.out()
                .printf(
                        "%s serves %s of the cell %s%n",
                        report.path("instance").asString(),
                        TextFormat.plural(report.path("updated").asLong(), "graph"),
                        report.path("cell").asString());
        report.path("unplacedGraphs")
                .forEach(id ->
                        terminal.out()
                                .println(
                                        id.asString()
                                                + " is on the volume, but not placed there: see 'hedgerow fleet reconcile --dry-run'"));
    }
}
