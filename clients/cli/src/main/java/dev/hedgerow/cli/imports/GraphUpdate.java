package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Import.LoadedImport;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.imports.ImportContext.Action;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphImport;
import java.io.IOException;
import java.util.List;

/** A later import of tables or graph files, which the server merges with a branch. */
record GraphUpdate(ImportContext context, GraphImport upload, ImportResult proposed) {

    /** Returns the exit code. */
    int run() throws IOException {
        Session session = context.session();
        // Only a reader needs the preview, which costs as much as the load.
        if (context.rules().showsPreview()) {
            LoadedImport preview = context.load(upload, Action.PREVIEW);
            var _ = session.answer(proposed.with(preview), _ -> print(preview, true));
            if (context.rules().dryRun()) {
                return context.endDryRun();
            }
            if (changesNothing(preview)) {
                return 0;
            }
            String graph = "the graph " + context.address();
            if (context.ask("Change %s? [Y]es, [n]o:".formatted(graph), "change " + graph) != 'y') {
                session.print("Nothing was written.");
                return 1;
            }
        }
        LoadedImport loaded = context.load(upload, Action.COMMIT);
        return session.answer(proposed.with(loaded), _ -> print(loaded, false));
    }

    static List<String> steps(LoadedImport loaded) {
        return loaded.written().schema().orElse(List.of());
    }

    private static boolean changesNothing(LoadedImport loaded) {
        return loaded.written().counts().isEmpty()
                && steps(loaded).isEmpty()
                && !loaded.changesDataset();
    }

    private void print(LoadedImport loaded, boolean isPreview) {
        Session session = context.session();
        WriteResult written = loaded.written();
        boolean isFirstReport = isPreview || context.rules().yes();
        if (isFirstReport && !context.rules().merge().sync) {
            session.paragraph("Imported rows that these files lack stay; --sync deletes them.");
        }
        if (isFirstReport && !steps(loaded).isEmpty()) {
            session.paragraph("The schema changes:");
            steps(loaded).forEach(step -> session.print("  " + step));
        }
        if (changesNothing(loaded)) {
            session.paragraph("The files have nothing new: nothing changes.");
        } else if (written.counts().isEmpty()) {
            session.paragraph(
                    "No row changes. The dataset records these files for the next import.");
        } else if (isPreview) {
            new ProposalText(session).changes(written);
        } else {
            session.paragraph(
                    "Wrote %s as one commit: %s at %s"
                            .formatted(
                                    CellFormat.changes(written.counts()),
                                    context.address(),
                                    written.commit()));
        }
        new ProposalText(session).explainDeletions(proposed.tables(), written);
        if (loaded.keptEdits() > 0) {
            session.print("Manual edits kept: " + TextFormat.plural(loaded.keptEdits(), "row"));
        }
        if (loaded.overwrittenEdits() > 0) {
            session.print(
                    "Manual edits overwritten: "
                            + TextFormat.plural(loaded.overwrittenEdits(), "row"));
        }
    }
}
