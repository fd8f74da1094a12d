package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.WriteOutcome.Committed;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.imports.ImportOptions;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.imports.ProposedTable;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Random tables with known keys and references. The proposal finds both, and the graph gets every
 * row and every reference.
 */
class ImportedFilesTest {
    private static final List<String> TYPES =
            List.of("customer", "product", "store", "country", "invoice", "branch", "supplier");
    private static final List<String> NULLS = List.of("", "NA", "-", "N/A");
    private static final int ROUNDS = Scale.of(5);

    @TempDir private Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);

    /** A table of nodes, with the keys of its rows. */
    private record Table(String type, String keyColumn, List<String> keys) {}

    @Test
    void randomTablesLoadWithoutALostRow() throws IOException {
        for (int round = 0; round < ROUNDS; round++) {
            Path place = Files.createDirectory(folder.resolve("round" + round));
            var expected = new TreeMap<String, Long>();
            List<InputFile> files = tables(place, expected);

            Path converted = Files.createDirectory(place.resolve("converted"));
            Proposal proposal = Proposal.of(files, ImportOptions.DEFAULT, converted);

            String context =
                    "seed %d round %d: %s".formatted(seed, round, Schemas.print(proposal.schema()));
            assertThat(proposal.problems().stream().map(RowProblem::kind).distinct())
                    .as(context)
                    .isSubsetOf(notices(place, expected));
            assertThat(loaded(place, proposal, context)).as(context).isEqualTo(expected);
            assertThat(proposal.tables())
                    .as(context)
                    .flatExtracting(ProposedTable::references)
                    .allMatch(reference -> reference.matches() == reference.rows());
        }
    }

    /** What a proposal may remark on these files, although all their rows are valid. */
    private static List<RowProblem.Kind> notices(Path place, Map<String, Long> expected)
            throws IOException {
        if (expected.containsKey("Visit")) {
            return Files.readString(place.resolve("visits.csv")).startsWith("visit_id")
                    ? List.of()
                    : List.of(RowProblem.Kind.NUMBERED_ROWS);
        }
        return expected.keySet().stream().anyMatch(type -> type.startsWith("Has"))
                ? List.of()
                : List.of(RowProblem.Kind.POSSIBLE_NODES);
    }

    private static Map<String, Long> loaded(Path place, Proposal proposal, String context) {
        String schema = Schemas.print(proposal.schema());
        var limits = new LoadRequest.Limits(place, 15 << 20, 2_000, 2);
        List<RowSource> rows = proposal.rows().get();
        try (var test = new TestGraph(StoreKind.MEMORY, place.resolve("store"), schema, limits)) {
            WriteOutcome outcome = test.graph.load(TRUSTED, LoadRequest.of("main", rows, "ann"));
            assertThat(outcome).as(context).isInstanceOf(Committed.class);
            Map<String, String> targets = new TreeMap<>();
            proposal.tables().stream()
                    .filter(table -> table.ends().isEmpty())
                    .flatMap(table -> table.references().stream())
                    .forEach(each -> targets.put(each.edge(), "Has" + each.target()));
            var inserted = new TreeMap<String, Long>();
            ((Committed) outcome)
                    .counts()
                    .byType()
                    .forEach((type, change) ->
                            inserted.merge(
                                    targets.getOrDefault(type, type),
                                    change.inserted(),
                                    Long::sum));
            return inserted;
        } finally {
            rows.forEach(RowSource::close);
        }
    }

    /** Writes some tables of nodes, and tables of relationships between them. */
    private List<InputFile> tables(Path place, Map<String, Long> expected) throws IOException {
        List<String> types = new ArrayList<>(TYPES);
        Collections.shuffle(types, random);
        List<Table> tables = new ArrayList<>();
        List<InputFile> files = new ArrayList<>();
        for (String type : types.subList(0, 2 + random.nextInt(3))) {
            var table = table(type);
            files.add(file(place, type, nodes(table, tables, expected)));
            tables.add(table);
        }
        if (random.nextBoolean()) {
            files.add(file(place, "visit", edges(tables.get(0), tables.get(1), expected)));
        }
        Collections.shuffle(files, random);
        return files;
    }

    private static InputFile file(Path place, String type, List<String> lines) throws IOException {
        String plural = type.endsWith("y") ? type.replaceFirst("y$", "ies") : type + "s";
        Path path = place.resolve(type.equals("branch") ? "branches.csv" : plural + ".csv");
        return InputFile.parse(
                Files.write(path, lines).toString(), List.of(), InputFile.Progress.NONE);
    }

    private Table table(String type) {
        boolean text = random.nextBoolean();
        int first = random.nextInt(1000);
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < 60 + random.nextInt(100); i++) {
            keys.add(
                    (text ? type.substring(0, 2).toUpperCase(java.util.Locale.ROOT) : "")
                            + (first + i));
        }
        return new Table(type, random.nextBoolean() ? "id" : type + "_id", keys);
    }

    private List<String> nodes(Table table, List<Table> others, Map<String, Long> expected) {
        List<Table> targets = others.stream().filter(_ -> random.nextInt(3) == 0).toList();
        String type = capital(table.type());
        expected.put(type, (long) table.keys().size());
        List<String> lines = new ArrayList<>();
        StringBuilder header = new StringBuilder(table.keyColumn()).append(",name,amount,day");
        targets.forEach(target -> header.append(',').append(target.type()).append("_id"));
        lines.add(header.toString());
        long[] references = new long[targets.size()];
        for (String key : table.keys()) {
            var line = new StringBuilder(key);
            line.append(",\"Name, ").append(random.nextInt(50)).append("\",").append(amount());
            line.append(',').append("2026-01-%02d".formatted(1 + random.nextInt(28)));
            for (int i = 0; i < targets.size(); i++) {
                boolean absent = random.nextInt(10) == 0;
                references[i] += absent ? 0 : 1;
                line.append(',').append(absent ? "" : any(targets.get(i).keys()));
            }
            lines.add(line.toString());
        }
        for (int i = 0; i < references.length; i++) {
            expected.merge("Has" + capital(targets.get(i).type()), references[i], Long::sum);
        }
        return lines;
    }

    private List<String> edges(Table from, Table to, Map<String, Long> expected) {
        boolean keyed = random.nextBoolean();
        List<String> lines = new ArrayList<>();
        lines.add(
                "%s%s_id,%s_id,stars".formatted(keyed ? "visit_id," : "", from.type(), to.type()));
        int rows = 50 + random.nextInt(200);
        for (int i = 0; i < rows; i++) {
            String ends = any(from.keys()) + "," + any(to.keys());
            lines.add((keyed ? i + "," : "") + ends + "," + random.nextInt(6));
        }
        expected.put("Visit", (long) rows);
        return lines;
    }

    private String amount() {
        return random.nextInt(8) == 0 ? any(NULLS) : "%d.%02d".formatted(random.nextInt(99), 5);
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private static String capital(String word) {
        return word.substring(0, 1).toUpperCase(java.util.Locale.ROOT) + word.substring(1);
    }
}
