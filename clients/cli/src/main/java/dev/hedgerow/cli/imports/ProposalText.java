package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Counts;
import dev.hedgerow.api.History;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ChangeTable;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.ProposedTable.Reference;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.kernel.ShellWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints a proposal: what becomes of each file, and which rows need a decision. */
final class ProposalText {
    private static final int CHANGES_MAX = 5;

    private final Session session;

    ProposalText(Session session) {
        this.session = session;
    }

    /** Prints a proposal for a new graph. */
    void print(FileProposal proposal) {
        tables(proposal.tables());
        Set<String> implied = implied(proposal);
        references(proposal.tables(), implied);
        notes(proposal, implied);
        offers(proposal);
        if (proposal.tables().size() == 1 && canBeTriples(proposal.tables().getFirst())) {
            session.paragraph(
                    "If each line is a triple, and there is no header, --columns source,relation,target imports them as relationships.");
        }
    }

    /** The node types that have no file. */
    private static Set<String> implied(FileProposal proposal) {
        return proposal.problems().stream()
                .filter(problem -> problem.kind() == RowProblem.Kind.CREATED_NODE)
                .map(RowProblem::type)
                .filter(type ->
                        proposal.tables().stream().noneMatch(each -> each.type().equals(type)))
                .collect(Collectors.toSet());
    }

    private void offers(FileProposal proposal) {
        if (proposal.tables().stream().allMatch(each -> each.references().isEmpty())) {
            List<RowProblem> offers =
                    proposal.problems().stream()
                            .filter(each -> each.kind() == RowProblem.Kind.POSSIBLE_NODES)
                            .toList();
            session.paragraph(
                    "The proposal has no relationship."
                            + (offers.isEmpty()
                                    ? ""
                                    : " These options turn column values into nodes:"));
            offers.forEach(each -> session.print("  " + option(each, each.type())));
        }
        if (!proposal.tables().stream().allMatch(ProposedTable::declared)) {
            session.paragraph(
                    "To decide otherwise: --key FILE=COLUMN, --ref FILE.COLUMN=Type, --node TYPE=FILE, --relationship TYPE=FILE:from=A,to=B");
        }
    }

    private static String option(RowProblem problem, String target) {
        return ShellWords.of(
                "--ref",
                "%s.%s=%s".formatted(problem.table().split(", ", 2)[0], problem.column(), target));
    }

    private static boolean canBeTriples(ProposedTable table) {
        List<String> types =
                table.columns().stream()
                        .filter(column -> !column.property().matches("source_file|row_number"))
                        .map(ProposedTable.Column::type)
                        .toList();
        return table.references().isEmpty()
                && types.equals(List.of("String", "String", "String"))
                && table.name().matches(".*\\.(tsv|tab|txt)(\\.\\w+)?");
    }

    /** Prints a proposal for a graph that exists. */
    void printUpdate(FileProposal proposal) {
        tables(proposal.tables());
        notes(proposal, Set.of());
    }

    void changes(WriteResult preview) {
        session.paragraph("The rows change: " + CellFormat.changes(preview.counts()));
        List<History.Change> changes =
                preview.diff().orElse(List.of()).stream().limit(CHANGES_MAX).toList();
        if (!changes.isEmpty()) {
            ChangeTable.of(changes).print(session.terminal());
        }
        long more =
                preview.counts().values().stream().mapToLong(Counts::all).sum() - changes.size();
        if (more > 0) {
            session.print("… and %s more".formatted(TextFormat.count(more)));
        }
    }

    void explainDeletions(List<ProposedTable> tables, WriteResult preview) {
        var others = new TreeMap<>(preview.counts());
        others.values().removeIf(counts -> counts.deleted() == 0);
        for (ProposedTable table : tables) {
            others.remove(table.type());
            table.references().forEach(reference -> others.remove(reference.edge()));
        }
        if (!tables.isEmpty() && !others.isEmpty()) {
            session.print(
                    "Nodes missing from the files are deleted with their relationships, including those of "
                            + String.join(", ", others.keySet()));
        }
    }

    private void tables(List<ProposedTable> tables) {
        Table table = Table.of("FILE", ">ROWS", "BECOMES", "KEY");
        for (ProposedTable each : tables) {
            table.row(
                    each.name(),
                    TextFormat.count(each.rows()),
                    each.ends().isEmpty()
                            ? "node " + each.type()
                            : "edge %s: %s".formatted(each.type(), String.join(" → ", each.ends())),
                    String.join(", ", each.key()));
        }
        table.print(session.terminal());
    }

    /**
     * @param implied the node types without a file, in which no reference can find a match
     */
    private void references(List<ProposedTable> tables, Set<String> implied) {
        Table table = Table.of("COLUMN", "REFERS TO", "RELATIONSHIP", ">MATCHES");
        for (ProposedTable each : tables) {
            for (Reference reference : each.references()) {
                table.row(
                        "%s of %s".formatted(reference.column(), each.name()),
                        reference.target(),
                        reference.edge(),
                        implied.contains(reference.target()) ? "new nodes" : share(reference));
            }
        }
        if (!table.isEmpty()) {
            session.print("");
            table.print(session.terminal());
        }
    }

    private static String share(Reference reference) {
        if (reference.matches() == reference.rows()) {
            return "all " + TextFormat.count(reference.rows());
        }
        return "%s of %s"
                .formatted(
                        TextFormat.count(reference.matches()), TextFormat.count(reference.rows()));
    }

    private void notes(FileProposal proposal, Set<String> implied) {
        List<String> notes = new ArrayList<>();
        for (ProposedTable table : proposal.tables()) {
            table.nulls()
                    .forEach((column, words) ->
                            notes.add(
                                    "%s: %s means null in %s"
                                            .formatted(
                                                    table.name(),
                                                    String.join(" or ", words),
                                                    column)));
            if (!table.leftOut().isEmpty()) {
                notes.add(
                        "%s: left out %s"
                                .formatted(table.name(), String.join(", ", table.leftOut())));
            }
        }
        proposal.unused()
                .forEach(file ->
                        notes.add(
                                file
                                        + ": left out, the schema has no type for it or it has no rows"));
        for (RowProblem problem : proposal.problems()) {
            if (problem.kind() != RowProblem.Kind.POSSIBLE_NODES
                    && (problem.kind() != RowProblem.Kind.CREATED_NODE
                            || !implied.contains(problem.type()))) {
                notes.add(text(problem));
            }
        }
        notes.addAll(proposal.notes());
        implied.stream()
                .sorted()
                .map(
                        "%s has no file: each value that refers to it becomes a node, with only a key"
                                ::formatted)
                .forEach(notes::add);
        if (!proposal.captions().isEmpty()) {
            notes.add(
                    proposal.captions().entrySet().stream()
                            .map(each -> each.getKey() + "=" + each.getValue())
                            .collect(
                                    Collectors.joining(
                                            ", ",
                                            "Captions: ",
                                            "; --caption TYPE=PROPERTY chooses another")));
        }
        if (!notes.isEmpty()) {
            session.print("");
            notes.forEach(session::print);
        }
    }

    private static String text(RowProblem problem) {
        String rows = TextFormat.plural(problem.rows(), "row");
        String examples = String.join(", ", problem.examples());
        String column = problem.column();
        String type = problem.type();
        return problem.table()
                + ": "
                + switch (problem.kind()) {
                    case REPEATED_KEY ->
                            "%s with the %s of another row, such as %s; if their values differ, --repeated first or last says which row counts"
                                    .formatted(rows, column, examples);
                    case CREATED_NODE ->
                            "%s with a %s that matches no %s, such as %s; %s (--missing skip leaves these references out)"
                                    .formatted(
                                            rows,
                                            column,
                                            type,
                                            examples,
                                            problem.created() == 0
                                                    ? "the graph keeps the nodes that it has for them"
                                                    : "the import creates %s with only a key"
                                                            .formatted(
                                                                    TextFormat.plural(
                                                                            problem.created(),
                                                                            type + " node")));
                    case NO_NODE ->
                            "%s with a %s that matches no %s, such as %s; these references are left out"
                                    .formatted(rows, column, type, examples);
                    case NO_END, NO_KEY ->
                            "%s without a usable value in %s, such as %s; they are left out"
                                    .formatted(rows, column, examples);
                    case NUMBERED_ROWS ->
                            "no columns identify the rows, so their numbers do, and a later release can only append; --key chooses columns";
                    case NOT_FINITE ->
                            "%s with %s in %s, which no property can hold; these values become null"
                                    .formatted(rows, examples, column);
                    case TRIMMED_KEY ->
                            "%s with spaces around the key in %s, such as %s; the spaces are removed"
                                    .formatted(rows, column, examples);
                    case POSSIBLE_REFERENCE, POSSIBLE_NODES -> possibleReference(problem);
                    case DROPPED_EDGE ->
                            "changing the reference deletes all %s, including those of rows missing from these files"
                                    .formatted(
                                            TextFormat.plural(
                                                    problem.rows(), type + " relationship"));
                    case SHORT_ROW ->
                            "%s with too few fields, such as %s; the missing ones are null"
                                    .formatted(rows, examples);
                    case UNCLEAR_DATE ->
                            column
                                    + " has dates that can begin with the day or the month; it stays a string without --date-order";
                    case ODD_NUMBER, ODD_DATE -> oddValueAdvice(problem);
                    case NO_HEADER, UNCLEAR_HEADER, BAD_ROW, SEVERAL_LABELS, UNDIRECTED, MARKUP ->
                            ofReader(problem.kind(), rows, examples);
                    case UNCLEAR_NUMBER -> unclear(column, type, examples);
                    case MIXED_CURRENCIES ->
                            "%s has different currencies, or only some values have one, such as %s; its type is %s"
                                    .formatted(column, examples, type);
                };
    }

    /** What the reader of a file has found. */
    private static String ofReader(RowProblem.Kind kind, String rows, String examples) {
        return switch (kind) {
            case NO_HEADER ->
                    "the first line is read as a row; name the columns with --columns, or use --header";
            case UNCLEAR_HEADER ->
                    "the first line is read as the header, but may be data; if so, use --no-header";
            case BAD_ROW -> "skipped %s that cannot be read, such as %s".formatted(rows, examples);
            case SEVERAL_LABELS ->
                    rows
                            + " with several labels; the first is the type, and a property lists them all";
            case UNDIRECTED ->
                    rows
                            + " without a direction; each relationship is stored once, so match it with -[]-";
            case MARKUP -> rows + " with nested XML, such as a drawing, which is left out";
            default ->
                    throw new IllegalArgumentException(
                            "Internal error, please report it: no description for the import problem "
                                    + kind);
        };
    }

    private static String oddValueAdvice(RowProblem problem) {
        String value = problem.examples().getFirst();
        boolean isDate = problem.kind() == RowProblem.Kind.ODD_DATE;
        String column = problem.table().split(", ", 2)[0] + "." + problem.column();
        // Suggest null only for a placeholder such as #DIV/0!, not for a number or date in another
        // format.
        boolean hasValue = value.matches("(?s)(?!#).*[0-9].*");
        return "%s looks like %s, but stays a string because of '%s'; %s%s"
                .formatted(
                        problem.column(),
                        isDate ? "dates" : "numbers",
                        value,
                        isDate
                                ? "give a pattern such as d/M/yy with "
                                        + ShellWords.of("--date-format", column + "=PATTERN")
                                : "write plain numbers, without quotes or units",
                        hasValue
                                ? ""
                                : ", or read that value as null with "
                                        + ShellWords.quoted("--null=" + value));
    }

    private static String unclear(String column, String type, String examples) {
        String choice =
                type.equals("String")
                        ? "it stays a string without --decimal-mark"
                        : "the type %s decides".formatted(type);
        return "%s has values such as %s, whose decimal mark is unclear; %s"
                .formatted(column, examples, choice);
    }

    /** The values fit every candidate. The likeliest comes first. */
    private static String possibleReference(RowProblem problem) {
        String options =
                problem.examples().stream()
                        .map(type -> option(problem, type))
                        .collect(Collectors.joining(" or "));
        return "%s may refer to %s; it stays a property without %s"
                .formatted(problem.column(), String.join(" or ", problem.examples()), options);
    }
}
