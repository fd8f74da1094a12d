package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.ImportEndpoints;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands {@code graph dataset list|delete}. */
@Command(name = "dataset")
public final class DatasetCommands {
    private final Session session;

    public DatasetCommands(Session session) {
        this.session = session;
    }

    @Command(name = "list")
    int list(@Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address) {
        var request = new ImportEndpoints.ListDatasetsRequest(address.graph(), address.at());
        return session.answer(
                session.server().call(ImportEndpoints.LIST_DATASETS, request).datasets(),
                all -> session.table(table(all), "There are no datasets."));
    }

    @Command(name = "delete")
    int delete(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "DATASET") String dataset) {
        var request =
                new ImportEndpoints.DeleteDatasetRequest(address.graph(), dataset, address.at());
        return session.answer(
                session.server().call(ImportEndpoints.DELETE_DATASET, request),
                written ->
                        session.print(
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
