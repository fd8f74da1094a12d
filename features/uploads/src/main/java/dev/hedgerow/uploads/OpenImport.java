package dev.hedgerow.uploads;

import dev.hedgerow.files.BatchSource;
import dev.hedgerow.files.RawVector;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.imports.GraphRows;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.imports.Proposal;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.uploads.ImportFolder.Converted;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prepares the files of an import for an open graph. It finds the key of each label, and what a
 * sync covers, and notes both in the schema as {@code @imported}, so that they fork and merge with
 * the branch.
 *
 * <p>A source is a name with labels. Files belong to it if they have that name and one of its
 * labels, or exactly its labels, because snapshots often have a date in their names.
 *
 * @param schema of the branch, or of the new graph
 * @param by the keys that the caller has named, by label or relationship type
 */
record OpenImport(Schema schema, Map<String, String> by) {
    /**
     * Of the labels and types that a schema notes. A sync still covers the others while its files
     * have them.
     */
    private static final int NOTES_MAX = 2_000;

    private static final int SOURCE_MAX = 60;

    private Optional<String> knownKey(String label) {
        return Optional.ofNullable(by.get(label)).or(() -> schema.importedKey(true, label));
    }

    private static Optional<String> uniqueKey(Schema of, String label) {
        List<String> all =
                of.labelConstraints(true).stream()
                        .filter(rule ->
                                rule.kind().isUnique()
                                        && rule.label().equals(label)
                                        && rule.properties().size() == 1)
                        .map(rule -> rule.properties().getFirst())
                        .toList();
        return all.size() == 1
                ? Optional.of(all.getFirst())
                : all.stream().filter("id"::equals).findFirst();
    }

    private Stream<LabelRule> notes() {
        return schema.labelRules().stream().filter(rule -> rule.kind() == LabelRule.Kind.IMPORTED);
    }

    private static LabelRule note(
            boolean isOfNodes, String name, Optional<String> key, String source) {
        return new LabelRule(
                "", LabelRule.Kind.IMPORTED, isOfNodes, name, key.stream().toList(), source);
    }

    private static String source(String file) {
        return file.codePoints()
                .limit(SOURCE_MAX)
                .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                .toString();
    }

    /** All sources of a label get its latest key. */
    private Schema with(List<LabelRule> added) {
        var keys = new HashMap<List<Object>, Optional<String>>();
        added.forEach(rule ->
                keys.put(
                        List.of(rule.isOfNodes(), rule.label()),
                        rule.properties().stream().findFirst()));
        return withNotes(
                Stream.concat(notes(), added.stream())
                        .map(rule ->
                                note(
                                        rule.isOfNodes(),
                                        rule.label(),
                                        keys.getOrDefault(
                                                List.of(rule.isOfNodes(), rule.label()),
                                                rule.properties().stream().findFirst()),
                                        rule.argument()))
                        // The schema language has no name with a line break.
                        .filter(rule -> (rule.label() + rule.properties()).lines().count() == 1)
                        .distinct()
                        .limit(NOTES_MAX),
                schema);
    }

    /** A long load must not undo the indexes and constraints that came meanwhile. */
    static Schema withNotesOf(Schema proposed, Schema now) {
        return withNotes(new OpenImport(proposed, Map.of()).notes(), now);
    }

    private static Schema withNotes(Stream<LabelRule> notes, Schema schema) {
        return Schemas.open(
                Stream.concat(
                                schema.labelRules().stream()
                                        .filter(rule -> rule.kind() != LabelRule.Kind.IMPORTED),
                                notes)
                        .toList(),
                schema);
    }

    private void requireUsed(Set<String> names) {
        for (String name : by.keySet()) {
            if (!names.contains(name)) {
                throw invalid(
                        "There is a key for %s, which is no label or relationship type of the files: leave it out"
                                .formatted(name));
            }
        }
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }

    /** By label. */
    private Map<String, String> keys(GraphRows read) {
        requireUsed(
                Stream.concat(read.labels().keySet().stream(), read.types().keySet().stream())
                        .collect(Collectors.toSet()));
        var keys = new HashMap<String, String>();
        for (String label : read.labels().keySet()) {
            knownKey(label)
                    .or(() -> uniqueKey(read.schema(), label))
                    .or(read::key)
                    .or(() -> uniqueKey(schema, label))
                    .ifPresent(key -> keys.put(label, key));
        }
        return keys;
    }

    /** A key that the caller names is that of the label, if a type has the same name. */
    private Map<String, String> typeKeys(GraphRows read) {
        var keys = new HashMap<String, String>();
        for (String type : read.types().keySet()) {
            Optional.ofNullable(by.get(type))
                    .filter(_ -> !read.labels().containsKey(type))
                    .or(() -> schema.importedKey(false, type))
                    .ifPresent(key -> keys.put(type, key));
        }
        return keys;
    }

    private Schema noting(GraphRows read, Map<String, String> keys, String source) {
        Map<String, String> typeKeys = typeKeys(read);
        return with(
                Stream.concat(
                                read.labels().keySet().stream()
                                        .map(name ->
                                                note(
                                                        true,
                                                        name,
                                                        Optional.ofNullable(keys.get(name)),
                                                        source)),
                                read.types().keySet().stream()
                                        .map(name ->
                                                note(
                                                        false,
                                                        name,
                                                        Optional.ofNullable(typeKeys.get(name)),
                                                        source)))
                        .toList());
    }

    /** A new graph gets the rows as they are, also those without a key. */
    Converted creation(GraphRows read, String file) {
        Map<String, String> keys = keys(read);
        return new Converted(
                keys.isEmpty() ? schema : noting(read, keys, source(file)),
                read.sources(),
                LoadRequest.Mode.MERGE,
                Optional.empty(),
                Optional.empty());
    }

    /**
     * @throws HedgerowException INVALID_REQUEST if no label has a key
     */
    Converted update(GraphRows read, String file, LoadRequest.Mode mode) {
        Map<String, String> keys = keys(read);
        if (read.labels().keySet().stream().noneMatch(keys::containsKey)) {
            throw invalid(
                    "The files are %s, whose nodes have no ids that stay the same in the next file, so they cannot be found in the graph: name the property that identifies the nodes of each label, with --by LABEL=PROPERTY, or import into a new graph"
                            .formatted(read.format()));
        }
        List<String> sources = sources(read, file);
        var labels = new ArrayList<>(read.labels().keySet());
        var types = new ArrayList<>(read.types().keySet());
        Schema noted =
                noting(
                        read,
                        keys,
                        sources.stream().findFirst().orElseGet(() -> unusedSource(file)));
        notes().filter(rule -> sources.contains(rule.argument()))
                .forEach(rule -> {
                    (rule.isOfNodes() ? labels : types).add(rule.label());
                    if (rule.isOfNodes()) {
                        rule.properties().forEach(key -> keys.putIfAbsent(rule.label(), key));
                    }
                });
        var tables =
                new LoadRequest.Tables(
                        keys,
                        List.of(),
                        Optional.of(new LoadRequest.Snapshot(labels, types, typeKeys(read))));
        return new Converted(noted, read.sources(), mode, Optional.of(tables), Optional.of(schema));
    }

    /**
     * The earlier sources to which the files belong. Branches can have given one source several
     * names.
     */
    private List<String> sources(GraphRows read, String file) {
        Set<String> own = read.labels().keySet();
        var labels = new TreeMap<String, Set<String>>();
        notes().filter(LabelRule::isOfNodes)
                .forEach(rule ->
                        labels.computeIfAbsent(rule.argument(), _ -> new HashSet<>())
                                .add(rule.label()));
        List<String> named =
                labels.entrySet().stream()
                        .filter(each ->
                                each.getKey().matches(Pattern.quote(source(file)) + "( #[0-9]+)?")
                                        && !Collections.disjoint(each.getValue(), own))
                        .map(Map.Entry::getKey)
                        .toList();
        return named.isEmpty()
                ? labels.entrySet().stream()
                        .filter(each -> each.getValue().equals(own))
                        .map(Map.Entry::getKey)
                        .toList()
                : named;
    }

    /** Two sources can have files of one name. */
    private String unusedSource(String file) {
        Set<String> used = notes().map(LabelRule::argument).collect(Collectors.toSet());
        return Stream.iterate(1, number -> number + 1)
                .map(number -> source(file) + (number == 1 ? "" : " #" + number))
                .filter(name -> !used.contains(name))
                .findFirst()
                .orElseThrow();
    }

    /** What an update does not take from the files. */
    List<String> leftOut(GraphRows read) {
        Set<List<Object>> known =
                schema.labelRules().stream().map(LabelRule::subject).collect(Collectors.toSet());
        return read.schema().labelRules().stream()
                .filter(rule -> !known.contains(rule.subject()))
                .map("An update changes only rows, so the graph does not get the %s."::formatted)
                .toList();
    }

    private Optional<LabelRule> noteOf(boolean isOfNodes, String name) {
        return notes().filter(rule -> rule.isOfNodes() == isOfNodes && rule.label().equals(name))
                .findFirst();
    }

    private String sourceOf(boolean isOfNodes, String name) {
        return noteOf(isOfNodes, name).map(LabelRule::argument).orElseGet(() -> unusedSource(name));
    }

    /**
     * An open graph does not remember choices, and a table without them would add its rows again.
     */
    private void requireNoRelationships(String label) {
        if (noteOf(false, label).isPresent() && noteOf(true, label).isEmpty()) {
            throw invalid(
                    "An earlier import has made relationships of %s, and this one would make nodes: repeat its options, or rename the file"
                            .formatted(label));
        }
    }

    /** The file with the key that its label has in the graph, so that none is guessed. */
    InputFile keyed(InputFile file) {
        TableChoice own = file.choice();
        String label = own.type().orElseGet(file::typeName);
        return knownKey(label)
                .or(() -> uniqueKey(schema, label))
                .filter(_ -> own.key().isEmpty())
                .filter(key -> file.columns().contains(file.targets().getOrDefault(key, key)))
                .map(key ->
                        file.with(
                                own.withKey(List.of(file.targets().getOrDefault(key, key))),
                                file.dialect()))
                .orElse(file);
    }

    /**
     * The types that a new graph would get become labels and relationship types.
     *
     * @throws HedgerowException INVALID_REQUEST unless one column identifies the nodes of each
     */
    Converted update(Proposal tables, LoadRequest.Mode mode) {
        Schema typed = tables.schema();
        var keys = new HashMap<String, String>();
        var added = new ArrayList<LabelRule>();
        for (EntityType type :
                Stream.<EntityType>concat(typed.nodes().stream(), typed.edges().stream())
                        .toList()) {
            if (type.key().size() > 1 || tables.positionalTypes().contains(type.name())) {
                throw invalid(
                        "No single column identifies the rows of %s, so they cannot be found in the graph: name one with --by %<s=PROPERTY, or use 'hedgerow load'"
                                .formatted(type.declaredName()));
            }
            type.key().forEach(key -> keys.put(type.declaredName(), key.name()));
            if (!(type instanceof NodeType)) {
                // Each file can suggest another key, or none, which would overwrite earlier rows.
                Optional.ofNullable(by.get(type.name()))
                        .or(() -> schema.importedKey(false, type.name()))
                        .ifPresent(key -> keys.put(type.name(), key));
            }
            if (type instanceof NodeType) {
                requireKnownKey(type.name(), keys);
                requireNoRelationships(type.name());
            } else if (tables.tables().stream()
                    .anyMatch(table -> table.type().equals(type.name()))) {
                added.add(
                        note(
                                false,
                                type.name(),
                                Optional.ofNullable(keys.get(type.name())),
                                sourceOf(false, type.name())));
            }
            if (type instanceof NodeType) {
                added.add(
                        note(
                                true,
                                type.name(),
                                Optional.ofNullable(keys.get(type.name())),
                                sourceOf(true, type.name())));
            }
        }
        keys.putAll(by);
        List<String> texts = textFiles(tables);
        Supplier<List<RowSource>> rows = tables.rows();
        return new Converted(
                with(added),
                () ->
                        rows.get().stream()
                                .<RowSource>map(each ->
                                        new Labelled(each, typed, texts.contains(each.name())))
                                .toList(),
                mode,
                Optional.of(new LoadRequest.Tables(keys, texts, Optional.empty())),
                Optional.of(schema));
    }

    private void requireKnownKey(String label, Map<String, String> keys) {
        Optional<String> known = knownKey(label).or(() -> uniqueKey(schema, label));
        if (known.filter(key -> !key.equals(keys.get(label))).isPresent()) {
            throw invalid(
                    "The graph finds the nodes %s by `%s`, which is no key of the files: map a column to it, as in FILE:%<s=COLUMN, or name another key with --by"
                            .formatted(label, known.orElseThrow()));
        }
    }

    private static List<String> textFiles(Proposal tables) {
        return tables.inputs().stream()
                .filter(file -> !file.isTyped())
                .flatMap(file -> Stream.of(file.name(), file.path().toString()))
                .toList();
    }

    /**
     * Names the labels of the ends. Keys from a text file become texts again, which find strings
     * and numbers alike.
     */
    private static final class Labelled extends BatchSource {
        private final RowSource source;
        private final Schema typed;
        private final boolean isText;

        Labelled(RowSource source, Schema typed, boolean isText) {
            this.source = source;
            this.typed = typed;
            this.isText = isText;
        }

        @Override
        public Optional<Part> nextPart() {
            return source.nextPart()
                    .map(part -> part instanceof RowBatch batch ? labelled(batch) : part);
        }

        private RowBatch labelled(RowBatch batch) {
            var values = new LinkedHashMap<>(batch.values());
            typed.node(batch.type())
                    .filter(_ -> !batch.isOfEdges())
                    .ifPresent(type ->
                            values.computeIfPresent(
                                    type.key().getFirst().name(), (_, key) -> untyped(key)));
            return new RowBatch(
                    batch.file(),
                    batch.lines(),
                    batch.isOfEdges()
                            ? typed.edge(batch.type()).orElseThrow().qualifiedName()
                            : batch.type(),
                    values,
                    batch.id(),
                    batch.from().stream().map(this::untyped).toList(),
                    batch.to().stream().map(this::untyped).toList());
        }

        private RawVector untyped(RawVector keys) {
            var texts = new RawVector(keys.name());
            for (int row = 0; row < keys.size(); row++) {
                if (isText && keys.kind(row) == RawVector.Kind.INTEGER) {
                    texts.add(Long.toString(keys.integer(row)));
                } else {
                    texts.add(keys, row);
                }
            }
            return texts;
        }

        @Override
        public String name() {
            return source.name();
        }

        @Override
        public long bytesRead() {
            return source.bytesRead();
        }

        @Override
        public OptionalLong bytesTotal() {
            return source.bytesTotal();
        }

        @Override
        public void close() {
            source.close();
        }
    }
}
