package dev.hedgerow.graph;

import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.schema.Schema;
import java.util.List;

/** The migration records that come with the rows of an export. */
public final class ExportedMigrations {
    private ExportedMigrations() {}

    /**
     * Whether a branch should get the migration records of an export that it is about to load: it
     * has no rows, and its own migrations are a proper prefix of these.
     */
    public static boolean shouldAdopt(Graph graph, String branch, List<AppliedMigration> records) {
        if (records.isEmpty()) {
            return false;
        }
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            List<String> own = view.migrations().stream().map(AppliedMigration::checksum).toList();
            return own.size() < records.size()
                    && own.equals(
                            records.stream()
                                    .limit(own.size())
                                    .map(AppliedMigration::checksum)
                                    .toList())
                    && view.schema().nodes().stream()
                            .allMatch(
                                    type -> Schema.isSystem(type.name()) || view.count(type) == 0);
        }
    }
}
