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
        } else if (output != null && operation.kind().equals("export")) {
            terminal.out()
                    .printf(
                            "Exported %s at %s to %s%n",
                            TextFormat.plural(output.path("rows").asLong(), "row"),
                            output.path("commit").asString(),
                            TextFormat.plain(output.path("to").asString()));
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
        return report.path("removed").path("row versions").asLong(0) == 0;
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
        table.row("files of", members.isEmpty() ? "this server" : members);
        table.print(terminal);
        if (isEmpty(report)) {
            terminal.out()
                    .println(
                            "NO ROW WAS FOUND: it never existed, or was removed before. Check the name and the key.");
        }
        terminal.out().println("Copies can remain in:");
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
}
