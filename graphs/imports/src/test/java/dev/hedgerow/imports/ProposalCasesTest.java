package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Repository;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Each case is a file with input files and, after {@code => proposal}, the schema and what is said
 * about rows. {@code -Dcases=FOLDER} writes the present proposals into a folder.
 */
class ProposalCasesTest {
    private static final String EXPECTED = "=> proposal\n";

    @TempDir Path folder;

    static List<String> cases() throws IOException, URISyntaxException {
        try (Stream<Path> files = Files.list(directory())) {
            return files.map(file -> String.valueOf(file.getFileName())).sorted().toList();
        }
    }

    private static Path directory() throws URISyntaxException {
        return Path.of(
                Objects.requireNonNull(ProposalCasesTest.class.getResource("cases")).toURI());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void proposalFitsTheFiles(String name) throws IOException, URISyntaxException {
        String text = Files.readString(directory().resolve(name));
        int end = text.indexOf(EXPECTED);
        String input = end < 0 ? text : text.substring(0, end);
        List<InputFile> files = new ArrayList<>();
        for (var file : parts(input).entrySet()) {
            Path path = Files.writeString(folder.resolve(file.getKey()), file.getValue());
            files.add(InputFile.parse(path.toString(), List.of(), InputFile.Progress.NONE));
        }

        Proposal proposal = Proposal.of(files, ImportOptions.DEFAULT, folder);

        String described = described(proposal);
        String target = System.getProperty("cases", "");
        if (!target.isEmpty()) {
            Files.writeString(Repository.file(target).resolve(name), input + EXPECTED + described);
        }
        assertThat(described).isEqualTo(end < 0 ? "" : text.substring(end + EXPECTED.length()));
    }

    private static Map<String, String> parts(String input) {
        Map<String, String> parts = new LinkedHashMap<>();
        for (String part : input.split("(?m)^== ", -1)) {
            if (!part.isEmpty()) {
                int line = part.indexOf('\n');
                parts.put(part.substring(0, line), part.substring(line + 1));
            }
        }
        return parts;
    }

    private static String described(Proposal proposal) {
        StringBuilder text = new StringBuilder(Schemas.print(proposal.schema()));
        for (ProposedTable table : proposal.tables()) {
            for (ProposedTable.Reference each : table.references()) {
                text.append(
                        "%n%s: %d of %d are a %s"
                                .formatted(
                                        each.column(), each.matches(), each.rows(), each.target()));
            }
            table.nulls()
                    .forEach((column, words) ->
                            text.append("%n%s: null is %s".formatted(column, words)));
            if (!table.leftOut().isEmpty()) {
                text.append("%nleft out: %s".formatted(table.leftOut()));
            }
        }
        proposal.problems()
                .forEach(problem ->
                        text.append(
                                "%n%s: %s, %d rows such as %s"
                                        .formatted(
                                                problem.column(),
                                                problem.kind(),
                                                problem.rows(),
                                                problem.examples())));
        proposal.unused().forEach(file -> text.append("%nno rows: %s".formatted(file)));
        return text.append('\n').toString();
    }
}
