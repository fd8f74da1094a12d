package dev.hedgerow.core.apply;

import dev.hedgerow.core.catalog.PropertyMarks;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.stored.GqFiles;
import dev.hedgerow.cypher.Cypher;
import dev.hedgerow.database.host.ApplyToGraphs;
import dev.hedgerow.database.host.GraphQueries;
import dev.hedgerow.database.host.SavedQuery;
import dev.hedgerow.database.host.SavedQuery.Kind;
import dev.hedgerow.files.CypherScript;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Migration;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.AppliedMigration;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.query.Queries;
import dev.hedgerow.schema.ManagedSchema;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The files of a directory: migrations in the order of their numbers, and stored queries. */
final class SourceTree {
    /** Lists the hidden properties, one in each line. */
    static final String HIDDEN = "hidden.txt";

    private static final int FILES_MAX = AppliedMigration.MAX;
    private static final int BYTES_MAX = 2 << 20;
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final Pattern STEP =
            Pattern.compile("V?(\\d{1,18})(?:[_-][\\p{L}\\p{M}\\p{N}_-]{1,200})?\\.(?:pg|cypher)");
    private static final Pattern QUERY = Pattern.compile("([a-z]+)/([^/]+)\\.cypher");
    private static final Pattern PARAMETER = Pattern.compile("@param +(\\w+) *:([^=]+)(?:=(.+))?");
    private static final Map<String, Kind> KINDS =
            Map.of(
                    "queries",
                    Kind.SAVED,
                    "mutations",
                    Kind.MUTATION,
                    "checks",
                    Kind.CHECK,
                    "watched",
                    Kind.WATCHED);

    private final NavigableMap<Long, Step> steps = new TreeMap<>();
    private final Map<String, SavedQuery> queries = new TreeMap<>();
    private Optional<String> source = Optional.empty();
    private List<String> hidden = List.of();

    /**
     * A migration with its text, which is parsed on demand so that one schema is in memory at a
     * time.
     */
    record Step(Migration migration, String text) {
        String file() {
            return migration.file();
        }

        boolean isSchema() {
            return file().endsWith(".pg");
        }
    }

    /**
     * @throws HedgerowException INVALID_REQUEST; LIMIT_EXCEEDED; CYPHER_INVALID for a .gq file
     */
    SourceTree(Map<String, String> files) {
        long bytes =
                files.values().stream()
                        .mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length)
                        .sum();
        if (files.size() > FILES_MAX || bytes > BYTES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "The directory must have at most %,d files and %,d bytes in total, got %,d files and %,d bytes"
                            .formatted(FILES_MAX, BYTES_MAX, files.size(), bytes));
        }
        // A checkout on Windows must have the same checksums.
        new TreeMap<>(files)
                .forEach((path, text) ->
                        at(
                                path,
                                () ->
                                        add(
                                                path,
                                                text.replaceFirst("^\\uFEFF", "")
                                                        .replace("\r\n", "\n")
                                                        .stripTrailing())));
    }

    /** Runs work, and prefixes its failure with a file or query. */
    static void at(String place, Runnable work) {
        try {
            work.run();
        } catch (HedgerowException e) {
            // The reason has replaced the rows.
            var context = new TreeMap<>(e.context());
            context.remove(Reason.EXISTING_ROWS.key());
            throw HedgerowException.of(
                    e.failure(), "%.300s: %s".formatted(place, ApplyToGraphs.reason(e)), context);
        }
    }

    private void add(String path, String text) {
        Matcher step = STEP.matcher(path);
        Matcher query = QUERY.matcher(path);
        Kind kind = query.matches() ? KINDS.get(query.group(1)) : null;
        if (step.matches()) {
            var migration =
                    new Migration(
                            Long.parseLong(step.group(1)),
                            path,
                            HexFormat.of().formatHex(Digests.sha256(text)));
            Step other = steps.put(migration.number(), new Step(migration, text));
            if (other != null) {
                throw Call.invalid(
                        "A migration number must be unique, but %s has the same number"
                                .formatted(other.file()));
            }
        } else if (kind != null) {
            add(query(query.group(2), kind, text));
        } else if (path.matches("queries/[^/]+\\.gq")) {
            Cypher.declarations(text).forEach(each -> add(GqFiles.query(each, each.text())));
        } else if (path.equals(DeployedSource.FILE)) {
            source = Optional.of(text);
        } else if (path.equals(HIDDEN)) {
            hidden =
                    text.lines()
                            .map(String::strip)
                            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                            .toList();
        } else if (!path.endsWith(".md")) {
            throw Call.invalid(
                    "Unknown file. Expected NUMBER_NAME.pg, NUMBER_NAME.cypher, source.json, hidden.txt, queries/NAME.gq, or NAME.cypher in queries, mutations, checks or watched");
        }
    }

    private void add(SavedQuery query) {
        GraphQueries.checkName(query.name());
        if (queries.put(query.name(), query) != null) {
            throw Call.invalid(
                    "The name of a query must be unique, got '%s' twice".formatted(query.name()));
        }
    }

    /** The leading comments are the description and the parameters. */
    private static SavedQuery query(String name, Kind kind, String text) {
        var types = new LinkedHashMap<String, String>();
        var defaults = new LinkedHashMap<String, @Nullable Object>();
        var description = new ArrayList<String>();
        for (String line : text.lines().takeWhile(each -> each.startsWith("//")).toList()) {
            String comment = line.substring(2).strip();
            Matcher parameter = PARAMETER.matcher(comment);
            if (!comment.startsWith("@")) {
                description.add(comment);
            } else if (!parameter.matches()
                    || types.put(parameter.group(1), parameter.group(2).strip()) != null) {
                throw Call.invalid(
                        "A parameter must be declared once, as '@param NAME: TYPE [= DEFAULT]', got '%.100s'"
                                .formatted(comment));
            } else if (parameter.group(3) != null) {
                try {
                    defaults.put(
                            parameter.group(1), JSON.readValue(parameter.group(3), Object.class));
                } catch (JacksonException _) {
                    throw Call.invalid(
                            "A default must be JSON in an '@param' line (put strings in double quotes), got '%.100s'"
                                    .formatted(comment));
                }
            }
        }
        return new SavedQuery(
                name,
                kind,
                Cypher.Language.CYPHER,
                text,
                new SavedQuery.Parameters(types, defaults),
                Optional.of(String.join(" ", description)).filter(each -> !each.isBlank()),
                CommitTimestamp.ZERO);
    }

    /** The text of {@link DeployedSource#FILE}. */
    Optional<String> source() {
        return source;
    }

    /** The lines of {@link #HIDDEN}. */
    List<String> hidden() {
        return hidden;
    }

    /** The marks that a graph lacks. A directory never removes one. */
    List<String> missingMarks(PropertyMarks marks) {
        return hidden.stream()
                .map(marks::parse)
                .filter(each -> !marks.graph().entry().hidden().contains(each))
                .distinct()
                .toList();
    }

    /** The names of all its queries. */
    List<String> queryNames() {
        return List.copyOf(queries.keySet());
    }

    /** Rejects what would fail in every graph, before any has changed. */
    void validate(Queries engine) {
        if (steps.isEmpty() && queries.isEmpty() && source.isEmpty() && hidden.isEmpty()) {
            throw Call.invalid(
                    "The directory must have a migration or a query, such as 001_schema.pg");
        }
        for (Step step : steps.values()) {
            ResourceAccount.current().checkpoint();
            if (step.isSchema()) {
                ManagedSchema.validate(step.file(), step.text());
                continue;
            }
            for (CypherScript.Statement statement : CypherScript.read(step.text())) {
                at(
                        "%s, statement in line %d".formatted(step.file(), statement.line()),
                        () -> validate(engine, statement.text()));
            }
        }
        for (SavedQuery query : queries.values()) {
            if (query.language() == Cypher.Language.CYPHER) {
                at(
                        "query '%s'".formatted(query.name()),
                        () -> {
                            var _ = engine.isTransactional(query.text());
                        });
            }
        }
    }

    private static void validate(Queries engine, String statement) {
        if (!engine.isTransactional(statement)) {
            throw Call.invalid(
                    "A migration must be one transaction, so it cannot have IN TRANSACTIONS, procedures that commit, commands, USE, EXPLAIN or PROFILE. Put indexes and constraints into a .pg file");
        }
        if (!engine.parameters(statement).isEmpty()) {
            throw Call.invalid("A migration cannot have parameters: write their values into it");
        }
    }

    /** The schema of a step, with the parts of the source. */
    Schema schema(Step step, ManagedSchema managed) {
        boolean isSuperseded =
                steps.tailMap(step.migration().number(), false).values().stream()
                        .anyMatch(Step::isSchema);
        return managed.complete(
                step.file(),
                step.text(),
                isSuperseded ? ManagedSchema.Age.SUPERSEDED : ManagedSchema.Age.RECORDED);
    }

    /**
     * The steps that follow the applied ones.
     *
     * @throws HedgerowException WRONG_STATE unless the directory begins with exactly those
     */
    List<Step> after(List<Migration> applied) {
        List<Step> all = List.copyOf(steps.values());
        for (int i = 0; i < applied.size(); i++) {
            Migration done = applied.get(i);
            Step step = steps.get(done.number());
            if (step == null) {
                throw diverged(
                        "%s was applied, but is missing from the directory: restore the file"
                                .formatted(done.file()));
            }
            if (!step.migration().checksum().equals(done.checksum())) {
                throw diverged(
                        "%s has changed since it was applied: restore its text, and put the change into a new migration"
                                .formatted(step.file()));
            }
            if (all.get(i).migration().number() != done.number()) {
                throw diverged(
                        "%s is out of order, because %s was applied already: give it a higher number"
                                .formatted(all.get(i).file(), applied.getLast().file()));
            }
        }
        return all.subList(applied.size(), all.size());
    }

    private static HedgerowException diverged(String sentence) {
        return HedgerowException.of(Failure.WRONG_STATE, sentence);
    }

    /** The queries that a branch lacks, or has in another form. */
    List<SavedQuery> changedQueries(Graph graph, String branch) {
        try (GraphView view = graph.view(new ViewAddress.Head(branch))) {
            return queries.values().stream()
                    .filter(query ->
                            GraphQueries.find(view, query.name())
                                    .filter(stored -> content(stored).equals(content(query)))
                                    .isEmpty())
                    .toList();
        }
    }

    /**
     * It goes through text, because a stored number need not have the Java type of a parsed one.
     */
    private static JsonNode content(SavedQuery query) {
        return JSON.readTree(
                JSON.writeValueAsString(
                        List.of(
                                query.kind(),
                                query.language(),
                                query.text(),
                                query.parameters(),
                                query.description())));
    }

    /**
     * The steps that a branch lacks.
     *
     * @throws HedgerowException WRONG_STATE if it has had no schema, and the first one removes
     *     something: the graph was probably created from a later schema, or changed by hand
     */
    List<Step> pending(List<Migration> applied, Schema current, ManagedSchema managed) {
        List<Step> pending = after(applied);
        Optional<Step> first =
                steps.values().stream()
                        .filter(Step::isSchema)
                        .findFirst()
                        .filter(pending::contains);
        List<SchemaStep> removals =
                first.stream()
                        .flatMap(step ->
                                Schemas.evolve(current, schema(step, managed)).steps().stream())
                        .filter(SourceTree::removes)
                        .toList();
        if (!removals.isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    ("%s would drop data or rules from a graph whose schema has never been migrated (%.300s%s): put the graph's current"
                                    + " schema in the first file, or fork a migrated graph")
                            .formatted(
                                    first.orElseThrow().file(),
                                    removals.getFirst(),
                                    removals.size() > 1
                                            ? ", and %d more".formatted(removals.size() - 1)
                                            : ""));
        }
        return pending;
    }

    /** Whether a step takes away values, a type, a rule, an index, a default or an annotation. */
    private static boolean removes(SchemaStep step) {
        return switch (step) {
            case SchemaStep.AllowNull _,
                    SchemaStep.RelaxConstraint _,
                    SchemaStep.RelaxCardinality _,
                    SchemaStep.ChangeKey _,
                    SchemaStep.ConvertProperty _,
                    SchemaStep.WidenProperty _,
                    SchemaStep.NarrowProperty _ ->
                    true;
            case SchemaStep.ChangeDefault each -> each.property().defaultValue().isEmpty();
            case SchemaStep.ChangeInterfaces each -> !each.removed().isEmpty();
            case SchemaStep.ChangeNotes each -> !each.before().isEmpty();
            default -> step.kind() == SchemaStep.Kind.REMOVE;
        };
    }
}
