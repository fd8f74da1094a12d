package dev.hedgerow.imports;

import dev.hedgerow.files.GraphMl;
import dev.hedgerow.files.Row;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.InputFile.TableColumn;
import dev.hedgerow.imports.batch.BatchWriter;
import dev.hedgerow.imports.column.Hash;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.LongMap;
import dev.hedgerow.imports.format.BadRows;
import dev.hedgerow.imports.format.FileFormat;
import dev.hedgerow.imports.format.GraphColumn;
import dev.hedgerow.imports.format.GraphColumn.Role;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Splits the files of graph databases into one table for each label, and for each relationship type
 * and pair of labels. A relationship names its ends only by id, so a first pass finds the label of
 * every node. The first label of a node is its type.
 */
final class GraphFiles {
    static final String FROM = ":from";
    static final String TO = ":to";

    private static final int TABLES_MAX = 500;

    private static final int NAME_MAX = 64;

    private final Path folder;
    private final RowProblems problems;
    private final Map<String, String> relationshipKeys;
    private final Map<String, GraphColumn> headers = new HashMap<>();
    private final Set<String> properties = new HashSet<>();
    private final List<String> labels = new ArrayList<>();
    private final LongMap labelsById = new LongMap();

    /** By type and ends, for the current file. */
    private final Map<List<String>, Table> tables = new LinkedHashMap<>();

    private final List<Spool> result = new ArrayList<>();

    private record Table(
            Path path, BatchWriter writer, List<String> key, Map<String, String> types) {}

    private record Cell(GraphColumn column, String text) {
        long id() {
            return Hash.of(List.of(column.space(), text));
        }
    }

    GraphFiles(Path folder, RowProblems problems, Map<String, String> relationshipKeys) {
        this.relationshipKeys = relationshipKeys;
        this.folder = folder;
        this.problems = problems;
    }

    List<Spool> split(
            List<InputFile> files, Spool.Totals totals, BiConsumer<InputFile, BadRows> report) {
        for (InputFile file : files) {
            if (!file.choice().equals(TableChoice.NONE)
                    || !file.targets().isEmpty()
                    || !file.dialect().dateFormats().isEmpty()
                    || file.dialect().timeZone().isPresent()
                    || !file.leftOut().isEmpty()) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "%s declares its types, keys and references: leave out its mappings, date formats and time zone, and edit the schema instead"
                                .formatted(file.name()));
            }
            file.scanRows(
                            (row, _) -> {
                                if (row instanceof Row.NodeRow values) {
                                    index(file, values);
                                }
                            })
                    .notes()
                    .forEach(problems::note);
        }
        for (InputFile file : files) {
            var bad = new BadRows(file.path());
            try {
                file.scanRows((row, isBroken) -> {
                    totals.add(1, 0);
                    bad.add(
                            row instanceof Row.NodeRow values ? written(file, values) : row,
                            isBroken);
                });
            } finally {
                tables.values().forEach(table -> table.writer().close());
            }
            totals.add(0, FileFormat.size(file.path()).orElse(0));
            report.accept(file, bad);
            tables.forEach((type, table) ->
                    result.add(new Spool(input(file, type, table), table.path(), totals)));
            ImportResources.account().release((long) BatchWriter.BYTES * tables.size());
            tables.clear();
        }
        return result;
    }

    private InputFile input(InputFile source, List<String> type, Table table) {
        boolean isNode = type.size() == 1;
        Map<String, TableColumn> ends =
                isNode
                        ? Map.of()
                        : Map.of(
                                FROM,
                                new TableColumn(type.get(1), Optional.empty()),
                                TO,
                                new TableColumn(type.get(2), Optional.empty()));
        var choice =
                new TableChoice(
                        Optional.of(type.getFirst()),
                        isNode,
                        isNode
                                ? table.key()
                                : Optional.ofNullable(relationshipKeys.get(type.getFirst()))
                                        .stream()
                                        .toList(),
                        List.of(),
                        table.types(),
                        Map.of(),
                        ends,
                        true);
        return new InputFile(
                table.path(),
                Map.of(),
                Set.of(),
                Set.of(),
                source.decimalMark(),
                choice,
                source.dialect(),
                source.progress());
    }

    private GraphColumn column(String header) {
        return headers.computeIfAbsent(
                header,
                _ -> {
                    ImportResources.account().reserve(256 + 4L * header.length());
                    GraphColumn column = GraphColumn.parse(header);
                    if (column.role() == Role.PROPERTY) {
                        properties.add(column.name());
                    }
                    return column;
                });
    }

    private List<Cell> cells(Row.NodeRow row, Role role) {
        var cells = new ArrayList<Cell>();
        row.values()
                .forEach((header, value) -> {
                    GraphColumn column = column(header);
                    if (column.role() == role && value != null) {
                        cells.add(new Cell(column, value.toString()));
                    }
                });
        return cells;
    }

    private Cell only(Row.NodeRow row, Role role, String what) {
        List<Cell> cells = cells(row, role);
        if (cells.size() != 1) {
            throw new IllegalArgumentException(
                    "expected one %s value in the row, got %d".formatted(what, cells.size()));
        }
        return cells.getFirst();
    }

    private boolean isEdge(Row.NodeRow row) {
        return row.values().keySet().stream()
                .anyMatch(header -> column(header).role() == Role.FROM);
    }

    /** Without a label, the id space or the file names the type. */
    private List<String> labels(InputFile file, Row.NodeRow row, String space) {
        List<String> given =
                cells(row, Role.LABEL).stream()
                        .flatMap(cell -> GraphColumn.split(cell.text()).stream())
                        .filter(label -> !label.isBlank())
                        .toList();
        List<String> all =
                given.isEmpty() ? List.of(space.isEmpty() ? file.typeName() : space) : given;
        if (all.getFirst().length() > NAME_MAX) {
            throw new IllegalArgumentException(
                    "the label is longer than %d characters".formatted(NAME_MAX));
        }
        return all;
    }

    private void index(InputFile file, Row.NodeRow row) {
        try {
            cells(row, Role.PROPERTY).forEach(cell -> cell.column().value(cell.text()));
            if (!isEdge(row)) {
                Cell id = only(row, Role.ID, "id");
                String label = labels(file, row, id.column().space()).getFirst();
                if (!labels.contains(label)) {
                    checkCount(labels.size());
                    labels.add(label);
                }
                if (labelsById.get(id.id()).isEmpty()) {
                    labelsById.put(id.id(), labels.indexOf(label));
                }
            }
        } catch (IllegalArgumentException _) {
            // the second pass reports the row, and the relationships of such a node
        }
    }

    private static void checkCount(int count) {
        if (count >= TABLES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The files have more than %d labels and kinds of relationships: load them into an open graph"
                            .formatted(TABLES_MAX));
        }
    }

    private String labelOf(Cell id) {
        return labels.get(
                (int)
                        labelsById
                                .get(id.id())
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                "an endpoint of the relationship is not a node in any file")));
    }

    private String unused(String name) {
        return properties.contains(name) ? unused("graph_" + name) : name;
    }

    /** Returns the row, or why it was not written. */
    private Row written(InputFile file, Row.NodeRow row) {
        try {
            write(file, row);
        } catch (IllegalArgumentException e) {
            return new Row.BadRow(
                    row.place(),
                    new Violation(row.place().toString(), String.valueOf(e.getMessage())));
        }
        if (row.values().containsKey(GraphMl.UNDIRECTED)) {
            problems.add(RowProblem.Kind.UNDIRECTED, file, row.place().line());
        }
        if (row.values().containsKey(GraphMl.MARKUP)) {
            problems.add(RowProblem.Kind.MARKUP, file, row.place().line());
        }
        return row;
    }

    private void write(InputFile file, Row.NodeRow row) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        var types = new HashMap<String, String>();
        for (Cell id : cells(row, Role.ID)) {
            String name = unused(id.column().name().isEmpty() ? "id" : id.column().name());
            values.put(name, id.text());
            types.put(name, "String");
        }
        // the ids of edges are optional in GraphML
        List<String> key = isEdge(row) ? List.of() : List.copyOf(values.keySet());
        for (Cell cell : cells(row, Role.PROPERTY)) {
            values.put(cell.column().name(), cell.column().value(cell.text()));
            cell.column().valueType().ifPresent(type -> types.put(cell.column().name(), type));
        }
        List<String> type = isEdge(row) ? edgeType(file, row, values) : nodeType(file, row, values);
        Table table = tables.get(type);
        if (table == null) {
            String name = name(file, type);
            Path path =
                    folder.resolve(Integer.toString(result.size() + tables.size())).resolve(name);
            table = new Table(path, ConvertedBytes.batches(path, name), key, new HashMap<>());
            tables.put(type, table);
        }
        for (var each : types.entrySet()) {
            table.types().merge(each.getKey(), each.getValue(), GraphFiles::common);
        }
        ConvertedBytes.check();
        table.writer().write(row.place().line(), values);
    }

    /** NetworkX declares an attribute once for each type of its values. */
    private static String common(String one, String other) {
        return one.equals(other)
                ? one
                : Set.of(one, other).equals(Set.of("I64", "F64")) ? "F64" : "String";
    }

    private List<String> edgeType(
            InputFile file, Row.NodeRow row, Map<String, @Nullable Object> values) {
        Cell from = only(row, Role.FROM, "source");
        Cell to = only(row, Role.TO, "target");
        values.put(FROM, from.text());
        values.put(TO, to.text());
        List<String> types = labels(file, row, "");
        if (types.size() > 1) {
            throw new IllegalArgumentException(
                    "the relationship has several types, but must have exactly one");
        }
        return List.of(types.getFirst(), labelOf(from), labelOf(to));
    }

    private List<String> nodeType(
            InputFile file, Row.NodeRow row, Map<String, @Nullable Object> values) {
        Cell id = only(row, Role.ID, "id");
        List<String> all = labels(file, row, id.column().space());
        if (!labelOf(id).equals(all.getFirst())) {
            throw new IllegalArgumentException(
                    "a node with another label has the same id: make the ids unique across labels");
        }
        if (all.size() > 1) {
            values.put(unused("labels"), all);
            problems.add(RowProblem.Kind.SEVERAL_LABELS, file, row.place().line());
        }
        return List.of(all.getFirst());
    }

    /** Names a new table. It is also the name of a file. */
    private String name(InputFile file, List<String> type) {
        checkCount(result.size() + tables.size());
        ImportResources.account().reserve(BatchWriter.BYTES);
        String name =
                "%s (%.100s)"
                        .formatted(file.name(), String.join(" ", type).replaceAll("[^\\w ]", "_"));
        return tables.values().stream().anyMatch(table -> table.path().endsWith(name))
                ? name + tables.size()
                : name;
    }
}
