package dev.hedgerow.connectors;

import dev.hedgerow.egress.Location;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.imports.Dialect;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.RowProblem;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Violation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The options of {@code hedgerow import} for a source of files, read from {@link #FILE} beside
 * them. They allow invalid rows to be skipped, or describe the format of the files.
 *
 * @param nulls words that mean null
 * @param dateFormats by column, for each file that has it
 */
record FileSourceOptions(
        boolean skipBadRows,
        boolean padShortRows,
        List<String> nulls,
        Optional<Integer> skipLines,
        Optional<Boolean> skipTotals,
        Map<String, String> dateFormats,
        Optional<ZoneId> timeZone) {
    static final String FILE = "_import.json";
    private static final int BYTES_MAX = 64 << 10;
    private static final String SKIP = "skipBadRows";
    private static final String PAD = "padShortRows";
    private static final String NULLS = "nulls";
    private static final String LINES = "skipLines";
    private static final String TOTALS = "skipTotals";
    private static final String DATES = "dateFormats";
    private static final String ZONE = "timeZone";

    /**
     * Returns the strict defaults if {@link #FILE} is missing. Fails with INVALID_REQUEST for an
     * invalid one.
     */
    static FileSourceOptions read(Location location, List<Location.File> listing) {
        // A bucket can answer the read of a missing file with FORBIDDEN.
        String text =
                listing.stream().anyMatch(each -> each.name().equals(FILE))
                        ? location.find(FILE, BYTES_MAX)
                                .map(bytes -> new String(bytes, StandardCharsets.UTF_8))
                                .orElse("{}")
                        : "{}";
        if (!(JsonTree.parse(text).map(JsonTree::root).orElse("") instanceof Map<?, ?> fields)) {
            throw invalid("no JSON object");
        }
        fields.forEach((name, value) -> {
            boolean isValid =
                    switch (String.valueOf(name)) {
                        case SKIP, PAD, TOTALS -> value instanceof Boolean;
                        case LINES ->
                                value instanceof Long lines
                                        && lines >= 0
                                        && lines <= Integer.MAX_VALUE;
                        case NULLS ->
                                value instanceof List<?> words
                                        && words.stream().allMatch(String.class::isInstance);
                        case DATES ->
                                value instanceof Map<?, ?> formats
                                        && formats.values().stream()
                                                .allMatch(String.class::isInstance);
                        case ZONE -> value instanceof String;
                        default -> false;
                    };
            if (!isValid) {
                throw invalid("an invalid field '%.40s'".formatted(name));
            }
        });
        var formats = new TreeMap<String, String>();
        if (fields.get(DATES) instanceof Map<?, ?> given) {
            given.forEach((column, pattern) ->
                    formats.put(String.valueOf(column), String.valueOf(pattern)));
        }
        return new FileSourceOptions(
                fields.get(SKIP) instanceof Boolean skips && skips,
                fields.get(PAD) instanceof Boolean pads && pads,
                fields.get(NULLS) instanceof List<?> words
                        ? words.stream().map(String::valueOf).toList()
                        : List.of(),
                Optional.ofNullable((Long) fields.get(LINES)).map(Long::intValue),
                Optional.ofNullable((Boolean) fields.get(TOTALS)),
                formats,
                Optional.ofNullable((String) fields.get(ZONE)).map(Dialect::zone));
    }

    private static HedgerowException invalid(String found) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "%s must be an object with the optional booleans '%s', '%s' and '%s', the count '%s', the string '%s', the list of strings '%s' and the object of strings '%s', got %s: correct it"
                        .formatted(FILE, SKIP, PAD, TOTALS, LINES, ZONE, NULLS, DATES, found));
    }

    InputFile input(Path file, InputFile.Progress progress) {
        return InputFile.parse(file.toString(), nulls, progress)
                .withShared(
                        new Dialect(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                List.of(),
                                Optional.empty(),
                                skipBadRows,
                                padShortRows,
                                skipLines,
                                skipTotals,
                                Map.of(),
                                timeZone));
    }

    /**
     * Gives each file the date formats of its columns. Fails with INVALID_REQUEST if a format names
     * a column that no file has.
     */
    List<InputFile> withDateFormats(List<InputFile> files) {
        if (dateFormats.isEmpty()) {
            return files;
        }
        var unused = new TreeSet<>(dateFormats.keySet());
        var result = new ArrayList<InputFile>();
        for (InputFile file : files) {
            var own = new TreeMap<>(dateFormats);
            Set<String> names = file.names(found -> found.containsAll(dateFormats.keySet()));
            own.keySet().retainAll(names);
            // A file without rows does not show its columns.
            unused.removeIf(column -> names.isEmpty() || names.contains(column));
            result.add(file.with(file.choice(), file.dialect().with(List.of(), own)));
        }
        if (!unused.isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "'%s' in %s must name columns of the files, got '%.100s': correct it"
                            .formatted(DATES, FILE, unused.first()));
        }
        return result;
    }

    /**
     * The advice that names the option which accepts one of {@link
     * dev.hedgerow.imports.Proposal#unaccepted}.
     */
    static String remedy(RowProblem problem) {
        return switch (problem.kind()) {
            case SHORT_ROW -> remedy("read the missing fields as null", PAD, "true");
            case NOT_FINITE ->
                    remedy(
                            "read them as null",
                            NULLS,
                            problem.examples().stream()
                                    .map(word -> '"' + word + '"')
                                    .toList()
                                    .toString());
            default -> skipRowsRemedy();
        };
    }

    /** Replaces the options of {@code hedgerow import} in the error for unreadable rows. */
    static HedgerowException reworded(HedgerowException failure) {
        List<Violation> all =
                failure.violations().stream()
                        .map(each ->
                                each.reworded(
                                        each.problem(),
                                        each.fix()
                                                .replace(
                                                        "skip such rows (--skip-bad-rows)",
                                                        skipRowsRemedy())
                                                .replaceAll(
                                                        " with --skip-lines (\\d+)",
                                                        remedy("", LINES, "$1"))
                                                .replace(
                                                        " with --skip-totals",
                                                        remedy("", TOTALS, "true"))
                                                .replace(
                                                        " with --no-skip-totals",
                                                        remedy("", TOTALS, "false"))
                                                .replaceFirst(
                                                        "(, or )?name its encoding \\(.*\\)", "")))
                        .toList();
        return all.equals(failure.violations())
                ? failure
                : HedgerowException.refused(
                        failure.failure(),
                        "Cannot read the files of the source: " + all.getFirst(),
                        all);
    }

    /**
     * Replaces the options of {@code hedgerow import} in one of {@link
     * dev.hedgerow.imports.Proposal#notes}.
     */
    static String reworded(String note) {
        return note.replace(" with --time-zone", remedy("", ZONE, "\"ZONE\""))
                .replaceFirst(
                        "(?s) with --date-format .*=(excel(-time)?).?$",
                        remedy("", DATES, "{\"COLUMN\": \"$1\"}"));
    }

    private static String skipRowsRemedy() {
        return remedy("leave such rows out", SKIP, "true");
    }

    private static String remedy(String effect, String field, String value) {
        return "%s with {\"%s\": %s} in a file %s at the source's address"
                .formatted(effect, field, value, FILE);
    }
}
