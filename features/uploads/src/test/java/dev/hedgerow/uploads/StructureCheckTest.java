package dev.hedgerow.uploads;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.api.Import.ImportQuestion;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.uploads.StructureCheck.MappedFiles;
import dev.hedgerow.uploads.StructureCheck.Outcome;
import dev.hedgerow.uploads.StructureCheck.Questions;
import dev.hedgerow.uploads.ValueComparison.Pair;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

/** The check needs neither files nor a graph. */
class StructureCheckTest {
    /** As a release without titles, totals and date formats stored them. */
    private static final String OPTIONS =
            """
            {"encoding":null,"separator":null,"header":null,"names":[],"dayFirst":null,"nulls":[],\
            "decimalMark":null,"missing":null,"leftOut":[],"chosen":[],"answers":[]}\
            """;

    private static final Dataset.Table TOWNS =
            new Dataset.Table(
                    true,
                    "Town",
                    List.of("id"),
                    List.of("towns.csv"),
                    "",
                    OPTIONS,
                    Map.of("id", "id", "people", "people"),
                    Map.of(),
                    new Dataset.ParseRules(Map.of(), Map.of()));

    private record Header(Set<String> names) implements StructureCheck.Evidence {
        @Override
        public InputFile read(InputFile file, TableOptions stored) {
            return file;
        }

        @Override
        public Set<String> header(InputFile file, Predicate<Set<String>> suffice) {
            return names;
        }

        @Override
        public Map<String, Map<String, Double>> shares(
                List<InputFile> files, Function<InputFile, Stream<Pair>> pairsOf) {
            return Map.of();
        }

        @Override
        public Set<String> usedProperties(String table) {
            return Set.of();
        }
    }

    private static Outcome check(String file, Map<String, String> answers, String... header) {
        var choices =
                JsonMapper.shared().convertValue(Map.of("answers", answers), ImportChoices.class);
        return StructureCheck.of(
                new Dataset("default", List.of(TOWNS)),
                Schemas.parse("s", "node Town { id: I64 @key people: I64? }"),
                List.of(InputFile.parse(file, List.of(), InputFile.Progress.NONE)),
                new ImportQuestions(choices),
                true,
                new Header(Set.of(header)));
    }

    @Test
    void equalHeaderLeavesTheStoredMappingAsItIs() {
        var mapping = (MappedFiles) check("towns.csv", Map.of(), "id", "people");

        assertThat(mapping.tables().values()).map(KnownTable::updated).containsExactly(TOWNS);
    }

    @Test
    void missingFileIsAskedAboutBeforeColumns() {
        assertThat(((Questions) check("places.csv", Map.of(), "id", "size")).open())
                .map(ImportQuestion::subject)
                .containsExactly("towns.csv");
        assertThat(
                        ((Questions)
                                        check(
                                                "places.csv",
                                                Map.of("towns.csv", "renamed:places.csv"),
                                                "id",
                                                "size"))
                                .open())
                .map(ImportQuestion::subject)
                .containsExactly("places.csv.people");
    }

    @Test
    void answerGivesTheMapping() {
        var mapping =
                (MappedFiles)
                        check(
                                "towns.csv",
                                Map.of("towns.csv.people", "renamed:size"),
                                "id",
                                "size");

        assertThat(
                        Objects.requireNonNull(mapping.files().get(Path.of("towns.csv")))
                                .file()
                                .header()
                                .renamed())
                .isEqualTo(Map.of("size", "people"));
    }
}
