package dev.hedgerow.cli.imports;

import dev.hedgerow.client.Load;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.InputFile.TableColumn;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A value of {@code --node} or {@code --relationship} in {@code import}, in the syntax of {@code
 * load}.
 *
 * @param file the path with its column mapping
 */
record TypedFile(boolean isNode, String type, String file) {
    static TypedFile parse(boolean isNode, String value) {
        var _ = Load.fileOf(value);
        String[] sides = value.split("=", 2);
        return new TypedFile(isNode, sides[0], sides[1]);
    }

    /**
     * Adds the file to the inputs. It replaces an input without a mapping that is the same file, so
     * that it can refer to one file of a directory, or by name to one of a ZIP archive.
     *
     * @param parsed {@link #file} with the options that apply to all files
     */
    void addTo(List<InputFile> inputs, InputFile parsed) {
        Path given = parsed.path();
        Path path =
                Files.exists(given)
                        ? given
                        : inputs.stream()
                                .map(InputFile::path)
                                .filter(each -> each.endsWith(given))
                                .findFirst()
                                .orElse(given);
        inputs.removeIf(each ->
                each.choice().type().isEmpty()
                        && each.targets().isEmpty()
                        && each.leftOut().isEmpty()
                        && each.path()
                                .toAbsolutePath()
                                .normalize()
                                .equals(path.toAbsolutePath().normalize()));
        var targets = new LinkedHashMap<>(parsed.targets());
        List<String> ends =
                isNode
                        ? List.of()
                        : Stream.of("from", "to")
                                .map(end -> targets.getOrDefault(end, end))
                                .toList();
        if (!isNode) {
            targets.keySet().removeAll(List.of("from", "to"));
        }
        inputs.add(
                new InputFile(
                        path,
                        targets,
                        parsed.leftOut(),
                        parsed.nulls(),
                        parsed.decimalMark(),
                        choice(ends),
                        parsed.progress()));
    }

    /** A relationship type can name the types of its ends: {@code Person:WROTE:Note}. */
    private TableChoice choice(List<String> ends) {
        String[] names = type.split(":", -1);
        boolean namesEnds = !isNode && names.length == 3;
        var choice =
                new TableChoice(
                                Optional.of(namesEnds ? names[1] : type),
                                isNode,
                                List.of(),
                                Map.of(),
                                Map.of())
                        .withEnds(ends);
        return namesEnds
                ? choice.withReferences(
                        Map.of(
                                ends.getFirst(),
                                TableColumn.parse(names[0]),
                                ends.getLast(),
                                TableColumn.parse(names[2])))
                : choice;
    }
}
