package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Memory;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.files.Compression;
import dev.hedgerow.files.JsonObjects;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.GraphFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.file.Path;
import java.text.BreakIterator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * The facts and links of Markdown files, and of the JSON Lines of the MCP reference server for
 * memory.
 */
final class MemoryFiles {
    /** The limits of a memory. */
    static final int NAME_MAX = 200;

    private static final int TEXT_MAX = 2_000;

    private final List<Memory.NewFact> facts = new ArrayList<>();
    private final List<Memory.Link> links = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();

    static boolean canRead(Path file) {
        return isMarkdown(file)
                || GraphFormat.of(List.of(file)).equals(Optional.of(GraphFormat.MCP_MEMORY));
    }

    private static boolean isMarkdown(Path file) {
        return file.toString().matches("(?is).*\\.(md|markdown)");
    }

    List<Memory.NewFact> facts() {
        return facts;
    }

    List<Memory.Link> links() {
        return links;
    }

    /** What the facts keep differently from the files. */
    List<String> notes() {
        return notes;
    }

    void read(Path file) throws IOException {
        String name = String.valueOf(file.getFileName());
        if (isMarkdown(file)) {
            MarkdownFacts.read(
                    InputFiles.text(file),
                    fact ->
                            add(
                                    name + ":" + fact.line(),
                                    fact.context(),
                                    fact.text(),
                                    fact.entity()));
            return;
        }
        try (RowSource rows = JsonObjects.of(Compression.open(file), name, OptionalLong.empty())) {
            for (Optional<Row> row = rows.next(); row.isPresent(); row = rows.next()) {
                String place = name + ":" + row.get().place().line();
                if (!(row.get() instanceof Row.NodeRow object)) {
                    throw invalid(place, "a JSON object");
                }
                line(place, object.values());
            }
        }
    }

    private void line(String place, Map<String, @Nullable Object> line) {
        // Other servers leave the type out.
        Object type =
                line.getOrDefault("type", line.containsKey("relationType") ? "relation" : "entity");
        if ("relation".equals(type)) {
            String link = name(place, line, "relationType");
            links.add(
                    new Memory.Link(
                            name(place, line, "from"),
                            link.equalsIgnoreCase("about") ? "IS_ABOUT" : link,
                            name(place, line, "to")));
        } else if ("entity".equals(type)
                && line.getOrDefault("observations", List.of()) instanceof List<?> observations) {
            String entity = name(place, line, "name");
            // An entity of a memory has only a name, so its type is a fact.
            var texts = new ArrayList<@Nullable Object>(observations);
            texts.addFirst(line.get("entityType"));
            for (Object each : texts) {
                if (!(each instanceof String text)) {
                    throw invalid(place, "strings for 'entityType' and 'observations'");
                }
                add(place, entity + ": ", text, Optional.of(entity));
            }
        } else {
            throw invalid(place, "a relation, or an entity with an array of observations");
        }
    }

    private static String name(String place, Map<String, @Nullable Object> line, String member) {
        if (line.get(member) instanceof String name
                && !name.isBlank()
                && name.length() <= NAME_MAX) {
            return name.strip();
        }
        throw invalid(place, "1 to %d characters for '%s'".formatted(NAME_MAX, member));
    }

    private static HedgerowException invalid(String place, String expected) {
        return HedgerowException.of(
                Failure.ROWS_INVALID,
                "%s: expected %s. Nothing was written".formatted(place, expected));
    }

    /**
     * A text that is too long for one fact becomes several.
     *
     * @param context begins each of them, because a fact is recalled alone
     */
    private void add(String place, String context, String text, Optional<String> entity) {
        int before = facts.size();
        for (String rest = text.strip(); !rest.isEmpty(); ) {
            int end = end(rest, TEXT_MAX - context.length());
            facts.add(
                    new Memory.NewFact(
                            context + rest.substring(0, end).strip(),
                            entity.map(List::of),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty(),
                            Optional.empty()));
            rest = rest.substring(end).strip();
        }
        if (facts.size() > before + 1) {
            notes.add(
                    "%s exceeds the maximum fact length, so it is split into %d facts."
                            .formatted(place, facts.size() - before));
        }
    }

    /** Prefers the end of a sentence, and then that of a word. */
    private static int end(String text, int max) {
        if (text.length() <= max) {
            return text.length();
        }
        for (BreakIterator ends :
                List.of(
                        BreakIterator.getSentenceInstance(Locale.ROOT),
                        BreakIterator.getLineInstance(Locale.ROOT))) {
            ends.setText(text);
            int end = ends.preceding(max);
            if (end > 0) {
                return end;
            }
        }
        return Character.isLowSurrogate(text.charAt(max)) ? max - 1 : max;
    }
}
