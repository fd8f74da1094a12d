package dev.hedgerow.cli.terminal;

import dev.hedgerow.api.ChangeView;
import dev.hedgerow.api.History;
import java.util.List;

/** Shows changed rows as a table. */
public final class ChangeTable {
    private ChangeTable() {}

    /** A table of changed rows. An updated row shows only the properties that differ. */
    public static Table of(List<History.Change> changes) {
        Table table = Table.of("CHANGE", "ROW", "PROPERTIES");
        for (History.Change change : changes) {
            ChangeView view = change.view();
            table.row(change.op(), view.subject(), view.details());
        }
        return table;
    }
}
