package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;

/** The commands {@code dataset list|delete}. */
@Command(name = "dataset", description = "List or delete what a graph remembers of its imports")
public final class DatasetCommands implements PlainCommand.Group {
    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of(
                                "list",
                                ImportEndpoints.LIST_DATASETS,
                                "List the datasets of a branch")
                        .listing(
                                Import.Datasets::datasets,
                                DatasetCommands::table,
                                "There are no datasets."),
                PlainCommand.of(
                                "delete",
                                ImportEndpoints.DELETE_DATASET,
                                "Delete a dataset's mapping and baseline; its rows stay")
                        .saying(written ->
                                "Deleted the dataset from %s@%s at %s; its rows stay"
                                        .formatted(
                                                written.graph(),
                                                written.branch(),
                                                written.commit())));
    }

    private static Table table(List<Import.Dataset> datasets) {
        Table table = Table.of("DATASET", "TABLE", "KEY", "FILES");
        for (Import.Dataset dataset : datasets) {
            for (Import.DatasetTable each : dataset.tables()) {
                String kind = each.ofNodes() ? "node " : "edge ";
                table.row(
                        dataset.name(),
                        each.name().isEmpty() ? "graph files" : kind + each.name(),
                        String.join(", ", each.key()),
                        String.join(", ", each.files()));
            }
        }
        return table;
    }
}
