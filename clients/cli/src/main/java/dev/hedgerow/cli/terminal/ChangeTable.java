package dev.hedgerow.cli.terminal;

import dev.hedgerow.api.History;
import java.util.List;

/** Shows changed rows as a table. */
public final class ChangeTable {
    private ChangeTable() {}

    /** A table of changed rows. An updated row shows only the properties that differ. */
    public static Table of(List<History.Change> changes) {
        Table table = Table.of("CHANGE", "ROW", "PROPERTIES");
        for (History.Change change : changes) {
            String row =
                    change.edge().isEmpty()
                            ? change.type() + " " + CellFormat.text(change.key())
                            : "%s %s → %s"
                                    .formatted(
                                            change.edge(),
                                            CellFormat.text(change.from()),
                                            CellFormat.text(change.to()));
            table.row(
                    change.op(),
                    change.entity().map(History.ChangedEntity::caption).orElse(row),
                    CellFormat.change(change));
        }
        return table;
    }
}
