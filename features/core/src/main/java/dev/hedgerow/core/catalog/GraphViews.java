package dev.hedgerow.core.catalog;

import static dev.hedgerow.schema.Schema.HIDDEN;

import dev.hedgerow.api.Counts;
import dev.hedgerow.api.Excerpts;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.History;
import dev.hedgerow.api.Release;
import dev.hedgerow.api.Schema;
import dev.hedgerow.columns.ObservedSchema;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.change.Captions;
import dev.hedgerow.core.change.ChangeViews;
import dev.hedgerow.core.change.ValueTexts;
import dev.hedgerow.core.operation.OperationViews;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.database.host.RowSearch;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.MaskedRows;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.query.Freshness;
import dev.hedgerow.schema.EdgeType;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.Property;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Converts graphs, schemas, branches and commits to records of the API. */
public final class GraphViews {
    private static final List<String> VERBS = List.of("insert", "update", "delete");
    private static final List<Graph.Omission> NOT_IN_DUMPS =
            List.of(
                    new Graph.Omission(
                            "tokens",
                            "Tokens that name the original graph cannot access this one: create new ones"),
                    new Graph.Omission("schedules", "Set them again"),
                    new Graph.Omission(
                            "webhooks", "Recreate those that were limited to the original graph"),
                    new Graph.Omission("source", "Add it again, if the original graph had one"),
                    new Graph.Omission("approvals", "Open reviews must be approved again"),
                    new Graph.Omission(
                            "later changes",
                            "Commits, protections and erasures after the backup or dump are missing"));

    private GraphViews() {}

    /** The failure of an operation or a source can quote hidden values. */
    static GraphResource.Summary shownTo(Principal principal, GraphResource.Summary whole) {
        return MaskedCallers.includes(principal, whole.entry())
                ? new GraphResource.Summary(
                        whole.entry(),
                        whole.schemaVersion(),
                        whole.head(),
                        whole.counts(),
                        whole.freshness(),
                        Optional.empty(),
                        whole.isHibernated(),
                        whole.behindSource().map(each -> each.with(MaskedCallers.WITHHELD)))
                : whole;
    }

    public static Graph graph(GraphResource.Summary summary) {
        return graph(summary, Optional.empty());
    }

    static Graph graph(GraphResource.Summary summary, Optional<Double> recentExecutionMs) {
        CatalogEntry entry = summary.entry();
        return new Graph(
                entry.id().value(),
                entry.name(),
                entry.tenant(),
                ResponseFormats.time(entry.created().instant()),
                summary.schemaVersion(),
                Branch.MAIN,
                summary.head().toString(),
                summary.counts(),
                Optional.of(freshness(summary.freshness())),
                summary.lastOperation().map(OperationViews::withoutSteps),
                summary.isHibernated(),
                Optional.empty(),
                recentExecutionMs,
                summary.behindSource());
    }

    /**
     * A new graph from a dump or a backup. The original can be on another server, so the report
     * lists what no dump has, whether or not the original had it.
     *
     * @param more what else this restore has not carried over
     */
    public static Graph restored(
            GraphResource.Summary summary, Optional<String> backup, List<Graph.Omission> more) {
        var omitted = new ArrayList<>(NOT_IN_DUMPS);
        omitted.addAll(more);
        return graph(summary).with(new Graph.Restored(backup, Optional.empty(), omitted));
    }

    public static Release.Freshness freshness(Freshness freshness) {
        return new Release.Freshness(
                ResponseFormats.word(freshness.state()),
                freshness.head().toString(),
                ResponseFormats.time(freshness.head().instant()),
                freshness.visible().toString(),
                ResponseFormats.time(freshness.visible().instant()),
                freshness.behind(),
                freshness.lag().toMillis());
    }

    public static Schema schema(SchemaResource.SchemaAt at) {
        boolean isOpen = at.schema().isOpen();
        var nodes =
                new ArrayList<Schema.NodeType>(
                        isOpen
                                ? List.of()
                                : at.schema().nodes().stream().map(GraphViews::node).toList());
        var edges =
                new ArrayList<Schema.EdgeType>(
                        isOpen
                                ? List.of()
                                : at.schema().edges().stream().map(GraphViews::edge).toList());
        Optional<Map<String, Long>> counts =
                at.observed().map(observed -> observed(observed, nodes, edges)).or(at::counts);
        return new Schema(
                at.graph().entry().name(),
                at.branch(),
                at.commit().toString(),
                at.schema().version(),
                at.schema().toString(),
                isOpen,
                RowSearch.isSearchable(at.schema()),
                captions(at.captions(), nodes),
                nodes,
                edges,
                counts);
    }

    private static Map<String, String> captions(
            Map<String, String> chosen, List<Schema.NodeType> nodes) {
        var captions = new TreeMap<>(chosen);
        for (Schema.NodeType type : nodes) {
            Captions.conventional(
                            type.properties().stream()
                                    .filter(each ->
                                            each.type().equals("String")
                                                    && !each.name().equals("id"))
                                    .map(Schema.Property::name)
                                    .toList())
                    .ifPresent(name -> captions.putIfAbsent(type.name(), name));
        }
        return captions;
    }

    /** Adds the labels and connections of an open graph as types, and returns their counts. */
    private static Map<String, Long> observed(
            ObservedSchema observed, List<Schema.NodeType> nodes, List<Schema.EdgeType> edges) {
        var counts = new LinkedHashMap<String, Long>();
        for (ObservedSchema.Label label : observed.labels()) {
            nodes.add(
                    new Schema.NodeType(
                            label.name(),
                            List.of(),
                            properties(label.properties()),
                            Optional.empty()));
            counts.put(label.name(), label.count());
        }
        for (ObservedSchema.Connection each : observed.connections()) {
            boolean isShared =
                    counts.containsKey(each.type())
                            || observed.connections().stream()
                                            .filter(other -> other.type().equals(each.type()))
                                            .count()
                                    > 1;
            String name =
                    isShared ? String.join(":", each.from(), each.type(), each.to()) : each.type();
            edges.add(
                    new Schema.EdgeType(
                            name,
                            each.type(),
                            true,
                            List.of(),
                            properties(each.properties()),
                            Optional.empty(),
                            each.from(),
                            each.to()));
            counts.put(name, each.count());
        }
        return counts;
    }

    private static List<Schema.Property> properties(Map<String, String> types) {
        return types.entrySet().stream()
                .map(each ->
                        new Schema.Property(each.getKey(), each.getValue(), true, Optional.empty()))
                .toList();
    }

    private static Schema.NodeType node(NodeType type) {
        return new Schema.NodeType(type.name(), key(type), properties(type), type.description());
    }

    private static Schema.EdgeType edge(EdgeType type) {
        return new Schema.EdgeType(
                type.name(),
                type.declaredName(),
                type.isMulti(),
                key(type),
                properties(type),
                type.description(),
                type.from().name(),
                type.to().name());
    }

    private static List<String> key(EntityType type) {
        return type.key().stream().map(Property::name).toList();
    }

    private static List<Schema.Property> properties(EntityType type) {
        return type.properties().stream()
                .map(property ->
                        new Schema.Property(
                                property.name(),
                                property.type().toString(),
                                property.nullable(),
                                property.description()))
                .toList();
    }

    /**
     * @param rows a summary that names the changed rows; without it, the summary has the counts
     */
    public static History.Commit commit(
            Commit commit, boolean readable, Optional<String> rows, boolean converts) {
        return new History.Commit(
                commit.id().toString(),
                commit.branch(),
                // A pull merges only its own temporary branch.
                commit.mergeParent()
                        .filter(_ -> commit.provenance().origin().isEmpty())
                        .map(CommitTimestamp::toString),
                ResponseFormats.time(commit.time()),
                commit.actor(),
                commit.message(),
                counts(commit.counts()),
                readable,
                commit.provenance().origin().map(CommitTimestamp::toString),
                commit.message().isEmpty()
                        ? rows.or(() -> summary(counts(commit.counts())))
                                .map(text ->
                                        Character.toUpperCase(text.charAt(0)) + text.substring(1))
                        : Optional.empty(),
                commit.author(),
                commit.provenance().review(),
                converts);
    }

    /** A commit without its counts and summary, which tell of changes to hidden values. */
    public static History.Commit masked(Commit commit, boolean readable, String reader) {
        History.Commit whole = commit(commit, readable, Optional.empty(), false);
        return new History.Commit(
                whole.commit(),
                whole.branch(),
                whole.mergedFrom(),
                whole.at(),
                whole.actor(),
                MaskedRows.message(commit, reader),
                Map.of(),
                readable,
                whole.origin(),
                Optional.empty(),
                whole.author(),
                whole.review(),
                false);
    }

    private static Optional<String> summary(Map<String, Counts> counts) {
        var parts = new StringJoiner(", ");
        counts.forEach((type, count) -> {
            long[] rows = {count.inserted(), count.updated(), count.deleted()};
            for (int i = 0; i < rows.length; i++) {
                if (rows[i] > 0) {
                    parts.add(
                            String.format(
                                    Locale.ROOT,
                                    "%s %,d %s",
                                    VERBS.get(i),
                                    rows[i],
                                    ValueTexts.escaped(type)));
                }
            }
        });
        return Optional.of(Excerpts.cut(parts.toString(), ChangeViews.VALUE_MAX))
                .filter(text -> !text.isEmpty());
    }

    public static Map<String, Counts> counts(dev.hedgerow.graph.Counts counts) {
        var view = new LinkedHashMap<String, Counts>();
        counts.byType()
                .forEach((type, count) ->
                        view.put(
                                type,
                                new Counts(count.inserted(), count.updated(), count.deleted())));
        view.remove(OpenRow.RETIRED);
        HIDDEN.forEach(type -> view.remove(type.name()));
        return view;
    }
}
