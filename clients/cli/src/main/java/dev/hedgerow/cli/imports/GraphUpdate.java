package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Counts;
import dev.hedgerow.api.Schema.ChangeSchema;
import dev.hedgerow.api.Schema.Plan;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/** A later import, which changes the rows of a graph and extends its schema. */
final class GraphUpdate {
    private final ImportContext context;
    private final TableUpload upload;
    private final Session session;
    private final GraphClient graph;
    private final String branch;

    GraphUpdate(ImportContext context, TableUpload upload) {
        this.upload = upload;
        this.context = context;
        this.session = context.session();
        this.graph = context.graph();
        this.branch = context.address().branch();
    }

    int run() throws IOException {
        var rules = context.rules();
        Optional<Schema> edited = context.editedSchema();
        edited.ifPresent(this::refuseOutdated);
        TableProposal proposal = upload.propose(true, edited);
        refuseLosses(proposal);
        String text = proposal.schema();
        Plan plan = graph.planSchema(request(text, branch));
        if (!plan.refusals().isEmpty()) {
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "The rows of %s do not fit the types that the files need; nothing was written"
                            .formatted(context.address()),
                    plan.refusals());
        }
        WriteResult preview = upload.load(true);
        upload.keepRejected(proposal);
        if (!session.json()) {
            new ProposalText(session).print(proposal, plan.steps(), preview);
        } else if (!rules.yes()) {
            answer(proposal, plan, preview);
        }
        if (!rules.sync()) {
            refuseOverwrites(proposal, preview);
        }
        if (plan.steps().isEmpty() && preview.counts().isEmpty()) {
            return session.json() && rules.yes() ? answer(proposal, plan, preview) : 0;
        }
        return context.confirmsChange() ? write(proposal, plan, text) : 1;
    }

    /** Earlier files decided the keys and types, and nobody reads the notes of a daily job. */
    private void refuseLosses(TableProposal proposal) {
        boolean hasRule = context.rules().chosen().isPresent();
        List<Violation> losses =
                proposal.losses().stream()
                        .filter(loss -> !(hasRule && loss.kind() == RowProblem.Kind.REPEATED_KEY))
                        .map(this::violation)
                        .toList();
        if (!losses.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.ROWS_INVALID,
                    "The import into %s would drop or guess values; nothing was written"
                            .formatted(context.address()),
                    losses);
        }
    }

    private Violation violation(RowProblem loss) {
        String rows = TextFormat.plural(loss.rows(), "row");
        String examples = String.join(", ", loss.examples());
        return switch (loss.kind()) {
            case REPEATED_KEY ->
                    new Violation(
                            loss.table(),
                            "%s with the %s of another row but other values, such as %s"
                                    .formatted(rows, loss.column(), examples),
                            "to keep one row of each key, add --repeated first or --repeated last. To keep all, import into a new graph"
                                    + " NAME, and in NAME.pg replace the key of %s with 'source_file: String  row_number: I64  @key(source_file, row_number)'"
                                            .formatted(loss.type()));
            case UNCLEAR_NUMBER ->
                    new Violation(
                            loss.table(),
                            "%s has values such as %s, whose separator can mean thousands or decimals"
                                    .formatted(loss.column(), examples),
                            "add --decimal-mark point or --decimal-mark comma. If %s has too few decimals, give it more with 'hedgerow schema apply'"
                                    .formatted(loss.type()));
            case NO_KEY ->
                    new Violation(
                            loss.table(),
                            "%s whose %s does not fit the key's type %s, such as %s"
                                    .formatted(rows, loss.column(), loss.type(), examples),
                            "correct these values, or make the key a String with 'hedgerow schema apply'");
            default -> throw new IllegalStateException("Not a loss: " + loss.kind());
        };
    }

    /** Without a key, a changed row is usually a new one that has the position of an old one. */
    private static void refuseOverwrites(TableProposal proposal, WriteResult preview) {
        for (String type : proposal.positional()) {
            Counts counts = preview.counts().get(type);
            if (counts != null && counts.updated() + counts.deleted() > 0) {
                throw HedgerowException.of(
                        Failure.ROWS_INVALID,
                        ("%s has no key, and an earlier file of the same name had other rows; nothing was written."
                                        + " To add the rows, give the file a new name. To replace all rows of the type, use --sync")
                                .formatted(type));
            }
        }
    }

    private int write(TableProposal proposal, Plan plan, String text) throws IOException {
        WriteResult written = upload.load(false);
        if (!plan.steps().isEmpty() && !text.startsWith(Schemas.OPEN)) {
            Files.writeString(context.schemaFile(), text);
        }
        if (session.json()) {
            return answer(proposal, plan, written);
        }
        context.printWritten(written);
        return 0;
    }

    private int answer(TableProposal proposal, Plan plan, WriteResult written) {
        String name = context.address().graph();
        return session.answer(
                ImportResult.of(name, proposal, plan.steps(), Optional.of(written), List.of()),
                _ -> {});
    }

    /** A file from before a schema change would undo that change, so it may only add. */
    private void refuseOutdated(Schema edited) {
        List<Violation> steps =
                graph.planSchema(request(Schemas.print(edited), branch)).details().stream()
                        .filter(step -> !step.category().equals("additive"))
                        .map(step ->
                                new Violation(
                                        context.schemaFile().toString(),
                                        "it would " + step.step(),
                                        "if that is meant, use 'hedgerow schema apply'"))
                        .toList();
        if (!steps.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.SCHEMA_INVALID,
                    "The graph %s cannot get this schema: correct %s, or delete it to use the graph's own"
                            .formatted(context.address(), context.schemaFile()),
                    steps);
        }
    }

    private ChangeSchema request(String text, String on) {
        return new ChangeSchema(
                text,
                Optional.of(on),
                Optional.of(context.schemaFile().toString()),
                Optional.empty(),
                Optional.empty());
    }
}
