package dev.hedgerow.graph.write;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.commit.UnreadRows;
import dev.hedgerow.graph.storage.EntityKeyCodec;
import dev.hedgerow.graph.storage.Ref;
import dev.hedgerow.graph.storage.Ref.EdgeRef;
import dev.hedgerow.graph.storage.Ref.NodeRef;
import dev.hedgerow.graph.storage.RowIds;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.SchemaAdvice;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowCheck;
import dev.hedgerow.schema.RowCheck.Mode;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Validates the rows of a request against a schema and collects all problems. */
public final class RowValidator {

    private static final int ID_MAX = 255;
    private static final int PAIRS_LISTED = 6;

    /** The fields of CSV that suggest another type than a string. */
    private static final Pattern LITERAL = Pattern.compile("true|false|-?[0-9.]{1,18}");

    private final RowMapper rowMapper;
    private final Ids ids;
    private final Optional<LoadRequest.Mode> mode;
    private final Violations violations;
    private final Consumer<TypedRow> out;
    private final UnreadRows unread = new UnreadRows();
    private boolean hasWholeValues;

    /**
     * @param mode for rows of a load without an operation; empty for other requests
     * @param out receives each row whose key is known
     */
    public RowValidator(
            RowMapper rowMapper,
            Ids ids,
            Optional<LoadRequest.Mode> mode,
            int violationsMax,
            Consumer<TypedRow> out) {
        this.out = out;
        this.rowMapper = rowMapper;
        this.ids = ids;
        this.mode = mode;
        this.violations =
                mode.isPresent()
                        ? new LoadViolations(violationsMax)
                        : new Violations(violationsMax);
    }

    /**
     * Lets the labels and the properties that a row of an open graph gives replace the stored ones,
     * as the format of a push defines it. Otherwise it is an {@link OpenPatch}.
     */
    public void takeWholeValues() {
        hasWholeValues = true;
    }

    /** The problems found so far. */
    public Violations violations() {
        return violations;
    }

    public UnreadRows unread() {
        return unread;
    }

    public void add(Row row) {
        switch (row) {
            case Row.BadRow bad -> {
                violations.add(bad.violation());
                unread.add();
            }
            case Row.NodeRow node ->
                    rowMapper
                            .schema()
                            .node(node.type())
                            .ifPresentOrElse(
                                    type -> add(node, type),
                                    () -> unknown("node", row, node.type()));
            case Row.EdgeRow edge ->
                    rowMapper
                            .schema()
                            .edge(edge.type())
                            .ifPresentOrElse(
                                    type -> add(edge, type),
                                    () -> unknown("edge", row, edge.type()));
        }
    }

    private void unknown(String kind, Row row, String type) {
        boolean node = kind.equals("node");
        if (node) {
            unread.addAnyNode();
        } else {
            unread.add();
        }
        if (rowMapper.schema().isOpen()) {
            violations.add(
                    row.place().toString(),
                    "unknown %s type '%s': the graph is open, so it declares no types"
                            .formatted(kind, type),
                    "load a CSV or Parquet file with --node or --relationship, or write the rows with Cypher");
            return;
        }
        List<EdgeType> pairs = rowMapper.schema().edges(type);
        if (!node && pairs.size() > 1) {
            violations.add(
                    row.place().toString(),
                    "'%s' connects several pairs of node types".formatted(type),
                    "name the pair: " + listed(pairs));
            return;
        }
        boolean other = node ? !pairs.isEmpty() : rowMapper.schema().node(type).isPresent();
        String place = row.place().toString();
        if (other) {
            String actual = node ? "a relationship" : "a node";
            violations.add(
                    place, "'%s' is %s type".formatted(type, actual), "write the row as " + actual);
        } else {
            var unknown =
                    new Violation(
                            place,
                            "unknown %s type '%s'".formatted(kind, type),
                            SpellingSuggester.fix(type, names(node)));
            violations.add(node ? unknown : unknown.advising(addRelationship(type)));
        }
    }

    /** Keys do not show the types of the ends, unless the row names its pair. */
    private static SchemaAdvice addRelationship(String type) {
        String[] pair = type.split(":", 4);
        return pair.length == 3
                ? SchemaAdvice.addRelationship(pair[1], pair[0], pair[2])
                : SchemaAdvice.addRelationship(type, "FROM", "TO");
    }

    private static String listed(List<EdgeType> pairs) {
        return pairs.stream()
                        .limit(PAIRS_LISTED)
                        .map(EdgeType::name)
                        .collect(Collectors.joining(", "))
                + (pairs.size() > PAIRS_LISTED ? ", …" : "");
    }

    private List<String> names(boolean nodes) {
        return (nodes ? rowMapper.schema().nodes() : rowMapper.schema().edges())
                .stream().map(EntityType::name).toList();
    }

    private void add(Row.NodeRow row, NodeType type) {
        String place = row.place().toString();
        var ids = RowIds.of(type, row.id(), row.values());
        RowOperation rowOperation = op(row.op(), type.hasGeneratedId(), ids.isGiven());
        Optional<Content> content =
                content(rowOperation, type, ids.values(), place)
                        .map(valid -> isPatch(row.op(), type) ? valid.asPatch(row.values()) : valid)
                        .flatMap(valid -> valid.withKey(key(type, valid, ids, row)));
        if (content.isPresent()) {
            add(
                    rowOperation,
                    new NodeRef(type.number(), content.get().key()),
                    content.get(),
                    row.ifVersion());
        } else if (!type.key().stream().map(Property::name).allMatch(ids.values()::containsKey)) {
            unread.add(type);
        } else {
            addRefused(
                    rowOperation,
                    keyOfRefused(type, ids).map(key -> new NodeRef(type.number(), key)),
                    place);
        }
    }

    private void add(Row.EdgeRow row, EdgeType type) {
        String place = row.place().toString();
        boolean generatedId = type.isMulti() && type.key().isEmpty();
        var ids = RowIds.of(type, row.id(), row.values());
        RowOperation rowOperation = op(row.op(), generatedId, ids.isGiven());
        Optional<Tuple> from = end(type.from(), row.from(), place, " from");
        Optional<Tuple> to = end(type.to(), row.to(), place, " to");
        Optional<Content> content =
                content(rowOperation, type, ids.values(), place)
                        .map(valid -> isPatch(row.op(), type) ? valid.asPatch(row.values()) : valid)
                        .flatMap(valid -> valid.withKey(key(type, valid, ids, row)));
        if (from.isEmpty() || to.isEmpty()) {
            unread.add();
        } else if (content.isPresent()) {
            var ref = new EdgeRef(type.number(), from.get(), to.get(), content.get().key());
            add(rowOperation, ref, content.get(), row.ifVersion());
        } else {
            addRefused(
                    rowOperation,
                    keyOfRefused(type, ids)
                            .map(key -> new EdgeRef(type.number(), from.get(), to.get(), key)),
                    place);
        }
    }

    /** The own key of an invalid row, if that part is valid. The problems are reported already. */
    private Optional<Tuple> keyOfRefused(EntityType type, RowIds given) {
        if (type.key().isEmpty()) {
            return Optional.of(
                    type instanceof EdgeType edge && !edge.isMulti()
                            ? Tuple.of()
                            : Tuple.of(
                                    given.ids().stream()
                                            .filter(id ->
                                                    id.length() <= ID_MAX
                                                            && JsonTree.isWellFormed(id))
                                            .findFirst()
                                            .orElseGet(ids::body)));
        }
        var raw = new ArrayList<Object>();
        type.key()
                .forEach(part ->
                        Optional.ofNullable(given.values().get(part.name())).ifPresent(raw::add));
        return raw.size() == type.key().size()
                        && rowMapper.of(type).check().key(raw, "")
                                instanceof RowCheck.Key(List<Object> values)
                ? Optional.of(EntityKeyCodec.encode(type.key(), values))
                : Optional.empty();
    }

    /**
     * A load keeps the key of an invalid row, to find repeated keys and missing nodes in the same
     * run.
     */
    private void addRefused(RowOperation rowOperation, Optional<Ref> ref, String place) {
        if (ref.isEmpty()) {
            unread.add();
        } else if (mode.isPresent()) {
            out.accept(
                    new TypedRow(
                            rowOperation, ref.get(), Optional.empty(), new RefusedContent(place)));
        }
    }

    private record RefusedContent(String place) implements TypedRow.Content {
        @Override
        public Map<Integer, @Nullable Object> given() {
            return Map.of();
        }

        @Override
        public boolean isRefused() {
            return true;
        }

        @Override
        public @Nullable Map<Integer, Object> onto(
                @Nullable Map<Integer, Object> stored, Violations violations) {
            return null;
        }
    }

    private RowOperation op(RowOperation rowOperation, boolean generatedId, boolean hasId) {
        if (rowOperation != RowOperation.DEFAULT) {
            return rowOperation;
        }
        if (generatedId && (mode.isEmpty() || !hasId)) {
            return RowOperation.INSERT;
        }
        return mode.map(LoadRequest.Mode::op).orElse(RowOperation.MERGE);
    }

    private boolean isPatch(RowOperation op, EntityType type) {
        return !hasWholeValues
                && OpenRow.isOpen(type)
                && (op == RowOperation.DEFAULT
                        ? mode.orElse(LoadRequest.Mode.MERGE) == LoadRequest.Mode.MERGE
                        : op == RowOperation.MERGE || op == RowOperation.UPDATE);
    }

    private Optional<Tuple> end(NodeType type, List<Object> raw, String place, String which) {
        RowCheck check = rowMapper.of(type).check();
        if (check.key(raw, place) instanceof RowCheck.Key(List<Object> values)) {
            return Optional.of(EntityKeyCodec.encode(type.key(), values));
        }
        // the second parse finds out which end is wrong: few rows are invalid
        if (check.key(raw, place + which) instanceof RowCheck.RefusedKey(var refused)) {
            refused.forEach(violations::add);
        }
        return Optional.empty();
    }

    /** The entity's own key: from its values, else from its id, else a new one. */
    private Optional<Tuple> key(EntityType type, Content content, RowIds given, Row row) {
        String place = content.place();
        if (type.key().isEmpty()) {
            boolean generated =
                    switch (type) {
                        case NodeType _ -> true;
                        case EdgeType edge -> edge.isMulti();
                    };
            return generated ? id(content.op(), given, place) : Optional.of(Tuple.of());
        }
        var values = new ArrayList<Object>();
        for (Property property : type.key()) {
            Object value = content.given().get(property.number());
            if (value == null) {
                violations.add(
                        place,
                        "the key property %s of %s is missing"
                                .formatted(property.name(), type.name()),
                        "give every property of the key");
                return Optional.empty();
            }
            values.add(value);
        }
        Optional<Violation> contradiction =
                given.contradiction(
                        type,
                        values,
                        place,
                        id -> RowIds.isExported(rowMapper, type, row, values, id));
        contradiction.ifPresent(violations::add);
        return contradiction.isPresent()
                ? Optional.empty()
                : Optional.of(EntityKeyCodec.encode(type.key(), values));
    }

    private Optional<Tuple> id(RowOperation rowOperation, RowIds given, String place) {
        if (given.ids().size() > 1) {
            violations.add(place, "the row has conflicting ids " + given.ids(), "give it one id");
            return Optional.empty();
        }
        Optional<String> id = given.ids().stream().findFirst();
        if (id.isEmpty()
                && (rowOperation == RowOperation.UPDATE || rowOperation == RowOperation.DELETE)) {
            violations.add(
                    place, "the row must have an id, because its type has no key", "give its id");
            return Optional.empty();
        }
        if (id.isEmpty() && mode.equals(Optional.of(LoadRequest.Mode.SYNC))) {
            violations.add(
                    place,
                    "the row must have an id to be synced, because its type has no key",
                    "give its id, or load it in another mode");
            return Optional.empty();
        }
        if (id.isPresent() && (id.get().isEmpty() || id.get().length() > ID_MAX)) {
            violations.add(place, "an id must have 1 to %d characters".formatted(ID_MAX), "");
            return Optional.empty();
        }
        return Optional.of(Tuple.of(id.orElseGet(ids::body)));
    }

    private Optional<Content> content(
            RowOperation rowOperation,
            EntityType type,
            Map<String, @Nullable Object> raw,
            String place) {
        Mode mode =
                rowOperation == RowOperation.INSERT || rowOperation == RowOperation.UPSERT
                        ? Mode.WHOLE
                        : Mode.PARTIAL;
        RowCheck check = rowMapper.of(type).check();
        return switch (check.check(raw, place, mode)) {
            case RowCheck.Row(Map<Integer, @Nullable Object> values) ->
                    Optional.of(new Content(rowOperation, check, place, values, Tuple.of()));
            case RowCheck.Refused(List<Violation> refused) -> {
                // problems of unknown properties come first, in the order of the row
                var unknown =
                        raw.keySet().stream()
                                .filter(name -> type.property(name).isEmpty())
                                .iterator();
                refused.forEach(violation ->
                        violations.add(
                                unknown.hasNext()
                                        ? withAdvice(violation, type, unknown.next(), raw)
                                        : violation));
                yield Optional.empty();
            }
        };
    }

    /** In a load, an unknown property is usually an unwanted column. */
    private Violation withAdvice(
            Violation violation,
            EntityType type,
            String column,
            Map<String, @Nullable Object> raw) {
        String fix = violation.fix();
        Object value = raw.get(column);
        if (mode.isPresent()) {
            fix = "leave a CSV column out with _=" + column + (fix.isEmpty() ? "" : "; " + fix);
            if (value instanceof String text && LITERAL.matcher(text).matches()) {
                value = JsonTree.parse(text).map(JsonTree::root).orElse(text);
            }
        }
        Violation fixed = violation.reworded(violation.problem(), fix);
        return rowMapper.schema().isOpen()
                ? fixed
                : fixed.advising(
                        SchemaAdvice.addProperty(type.name(), column, SchemaAdvice.typeOf(value)));
    }

    private void add(
            RowOperation rowOperation, Ref ref, Content content, Optional<String> ifVersion) {
        Optional<CommitTimestamp> version = ifVersion.flatMap(CommitTimestamp::parse);
        if (ifVersion.isPresent() && version.isEmpty()) {
            violations.add(
                    content.place(),
                    "invalid row version '%s'".formatted(ifVersion.get()),
                    "use the commit id returned when the row was read");
        }
        out.accept(new TypedRow(rowOperation, ref, version, content));
    }

    /**
     * The values of a row.
     *
     * @param given parsed, by number of the property; null clears the value
     */
    private record Content(
            RowOperation op,
            RowCheck check,
            String place,
            Map<Integer, @Nullable Object> given,
            Tuple key)
            implements TypedRow.Content {
        Optional<Content> withKey(Optional<Tuple> key) {
            return key.map(tuple -> new Content(op, check, place, given, tuple));
        }

        Content asPatch(Map<String, @Nullable Object> raw) {
            var all = new LinkedHashMap<Integer, @Nullable Object>(given);
            all.put(OpenPatch.REMOVED, OpenPatch.removed(raw.get(OpenPatch.PROPERTIES)));
            return new Content(op, check, place, all, key);
        }

        @Override
        public @Nullable Map<Integer, Object> onto(
                @Nullable Map<Integer, Object> stored, Violations violations) {
            if (op == RowOperation.INSERT || op == RowOperation.UPSERT) {
                return TypedRow.over(Map.of(), given);
            }
            return stored == null
                    ? whole(check, given, place, violations)
                    : TypedRow.applied(check, stored, given, place, violations);
        }
    }

    /** A complete row from some properties, if the row does not exist; null after a violation. */
    public static @Nullable Map<Integer, Object> whole(
            RowCheck check,
            Map<Integer, @Nullable Object> given,
            String place,
            Violations violations) {
        return switch (check.complete(given, place)) {
            case RowCheck.Row(Map<Integer, @Nullable Object> values) ->
                    TypedRow.over(Map.of(), values);
            case RowCheck.Refused(List<Violation> refused) -> {
                refused.forEach(violations::add);
                yield null;
            }
        };
    }
}
