package dev.hedgerow.reviews;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.ReviewEndpoints.ChangeRulesRequest;
import dev.hedgerow.api.Rules;
import dev.hedgerow.api.Rules.GraphRules;
import dev.hedgerow.api.Rules.MergeRule;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.ClonedGraphs;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.SpellingSuggester;
import dev.hedgerow.reviews.ReviewNotes.Amount;
import dev.hedgerow.reviews.ReviewNotes.Rule;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * REST routes {@code /v1/graphs/{graph}/rules}: automatic merges, lifetimes of branches, and
 * captions.
 */
final class RuleResource {
    private static final int ENTRIES_MAX = 1_000;
    private static final int NAME_MAX = 256;
    private static final int ROWS_MAX = 10_000;
    private static final int NAMES_MAX = 100;

    /** The default for the reviews of an hour. */
    private static final int PER_HOUR = 100;

    private final Core core;

    RuleResource(Core core) {
        this.core = core;
    }

    List<Route> routes() {
        return List.of(
                Route.of(ReviewEndpoints.SHOW_RULES, this::show),
                Route.of(ReviewEndpoints.CHANGE_RULES, this::change)
                        .needs(Privilege.ADMINISTER, "change the rules")
                        .auditedByItself());
    }

    private GraphRules show(Call call, OfGraph request) {
        Graph graph =
                core.authorizer()
                        .graph(call.principal(), Privilege.READ, "read the rules", request.graph());
        return core.store().transact(tx -> read(tx, graph.id()));
    }

    private static GraphRules read(Reader reader, GraphId graph) {
        var merges = new TreeMap<String, MergeRule>();
        ReviewNotes.rules(reader, graph)
                .forEach((branch, rule) ->
                        merges.put(
                                branch,
                                new MergeRule(
                                        (int) rule.perReview().rows(),
                                        Optional.of((int) rule.perReview().deletions()),
                                        Optional.of((int) rule.perHour().rows()),
                                        Optional.of((int) rule.perHour().deletions()),
                                        rule.labels(),
                                        Optional.of(rule.updates()),
                                        Optional.of(rule.attach()))));
        return new GraphRules(
                merges,
                GraphSettings.lifetimes(reader, graph),
                GraphSettings.captions(reader, graph));
    }

    private GraphRules change(Call call, ChangeRulesRequest request) {
        Principal principal = call.principal();
        Graph graph = core.authorizer().whole(principal, "change the rules", request.graph());
        Rules.ChangeRules body = request.body();
        var _ =
                core.once()
                        .of(graph.id())
                        .execute(
                                principal,
                                call.key(),
                                "rules %s %s".formatted(graph.id(), body),
                                tx -> {
                                    GraphRules before = read(tx, graph.id());
                                    body.captions()
                                            .filter(each -> !each.isEmpty())
                                            .ifPresent(_ -> requireOwnCaptions(tx, graph));
                                    body.merges()
                                            .orElse(Map.of())
                                            .forEach((branch, rule) ->
                                                    putRule(tx, graph, branch, rule, principal));
                                    body.lifetimes()
                                            .orElse(Map.of())
                                            .forEach((prefix, lifetime) -> {
                                                GraphSettings.putDefault(
                                                        tx,
                                                        graph.id(),
                                                        name(prefix),
                                                        Optional.ofNullable(lifetime));
                                                Optional.ofNullable(lifetime)
                                                        .ifPresent(each ->
                                                                core.branches()
                                                                        .expiry()
                                                                        .schedule(tx, graph, each));
                                            });
                                    body.captions()
                                            .orElse(Map.of())
                                            .forEach((label, property) ->
                                                    GraphSettings.putCaption(
                                                            tx,
                                                            graph.id(),
                                                            name(label),
                                                            Optional.ofNullable(property)
                                                                    .map(RuleResource::name)));
                                    audit(tx, principal, graph, before, requireFew(tx, graph));
                                    return "";
                                });
        return show(call, new OfGraph(request.graph()));
    }

    private static void putRule(
            Transaction tx,
            Graph graph,
            String branch,
            @Nullable MergeRule rule,
            Principal principal) {
        if (rule != null
                && graph.findBranch(tx, name(branch))
                        .filter(each -> each.rules().isProtected())
                        .isEmpty()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "An automatic merge rule requires a protected branch: protect '%s' first"
                            .formatted(branch));
        }
        if (rule != null && graph.findBranch(tx, branch).orElseThrow().rules().approvals() > 0) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot set an automatic merge rule for '%s': the branch needs approvals. Remove that requirement with 'hedgerow branch protect --approvals 0'"
                            .formatted(branch));
        }
        ReviewNotes.putRule(
                tx,
                graph.id(),
                name(branch),
                Optional.ofNullable(rule)
                        .map(each -> known(rule(each, principal), graph.schema(branch))));
    }

    private static String name(@Nullable String name) {
        if (name == null || name.isEmpty() || name.length() > NAME_MAX) {
            throw Call.invalid(
                    "A branch name, prefix, label or property name in a rule must be 1 to %d characters long"
                            .formatted(NAME_MAX));
        }
        return name;
    }

    private static Rule rule(MergeRule given, Principal principal) {
        int rows = given.rows();
        int deletions = given.deletions().orElse(0);
        var perHour =
                new Amount(
                        given.rowsPerHour().orElse(PER_HOUR * rows),
                        given.deletionsPerHour().orElse(PER_HOUR * deletions));
        if (rows < 1
                || rows > ROWS_MAX
                || deletions < 0
                || deletions > rows
                || perHour.rows() < rows
                || perHour.deletions() < deletions) {
            throw Call.invalid(
                    ("A merge rule must allow between 1 and %,d rows and no more deletions than rows, and its"
                                    + " hourly limits must not be lower than its limits per review")
                            .formatted(ROWS_MAX));
        }
        if (given.labels()
                .filter(labels -> labels.isEmpty() || labels.size() > NAMES_MAX)
                .isPresent()) {
            throw Call.invalid(
                    "A merge rule must list 1 to %d labels; omit the list to allow all labels"
                            .formatted(NAMES_MAX));
        }
        var updates = new TreeMap<String, List<String>>();
        given.updates()
                .orElse(Map.of())
                .forEach((label, properties) -> updates.put(name(label), names(properties)));
        List<String> attach = names(given.attach().orElse(List.of()));
        if (attach.size() > NAMES_MAX
                || updates.values().stream().anyMatch(List::isEmpty)
                || updates.values().stream().mapToInt(List::size).sum() > NAMES_MAX) {
            throw Call.invalid(
                    ("A merge rule must list at most %d types in 'attach' and as many properties in 'updates',"
                                    + " with at least one property for each label in 'updates'")
                            .formatted(NAMES_MAX));
        }
        Optional<List<String>> labels = given.labels().map(RuleResource::names);
        Stream.concat(updates.keySet().stream(), attach.stream())
                .filter(name -> labels.filter(all -> !all.contains(name)).isPresent())
                .findFirst()
                .ifPresent(name -> {
                    throw Call.invalid(
                            "The rule allows changes of %s, which is not among its labels: add it there"
                                    .formatted(name));
                });
        return new Rule(
                new Amount(rows, deletions),
                perHour,
                labels,
                updates,
                attach,
                principal.actor(),
                Optional.empty());
    }

    /** In a typed graph, a name that the schema lacks is a mistake, and would allow nothing. */
    private static Rule known(Rule rule, Schema schema) {
        if (schema.isOpen()) {
            return rule;
        }
        var declared = new TreeSet<String>();
        Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                .forEach(type -> {
                    declared.add(type.declaredName());
                    type.properties()
                            .forEach(each -> declared.add(type.declaredName() + "." + each.name()));
                });
        Stream.of(
                        rule.labels().orElse(List.of()).stream(),
                        rule.attach().stream(),
                        rule.updates().entrySet().stream()
                                .flatMap(of ->
                                        of.getValue().stream()
                                                .map(name -> of.getKey() + "." + name)))
                .flatMap(names -> names)
                .filter(name -> !declared.contains(name))
                .findFirst()
                .ifPresent(name -> {
                    throw Call.invalid(
                            "The rule names %s, which the schema does not have%s"
                                    .formatted(
                                            name,
                                            SpellingSuggester.word(name, List.copyOf(declared))
                                                    .map(": did you mean `%s`?"::formatted)
                                                    .orElse("")));
                });
        return rule;
    }

    private static List<String> names(@Nullable List<String> names) {
        return names == null
                ? List.of()
                : names.stream().map(RuleResource::name).distinct().toList();
    }

    private static void requireOwnCaptions(Reader reader, Graph graph) {
        if (ClonedGraphs.isClone(reader, graph.id())) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The clone '%s' has the captions of its origin: change them there, and pull"
                            .formatted(graph.entry().name()));
        }
    }

    private static GraphRules requireFew(Reader tx, Graph graph) {
        GraphRules all = read(tx, graph.id());
        if (all.merges().size() + all.lifetimes().size() + all.captions().size() > ENTRIES_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "A graph must have at most %,d rules (automatic merges, branch lifetimes and captions together): remove some"
                            .formatted(ENTRIES_MAX));
        }
        return all;
    }

    /** Rules have no versions, so each one that changes gets an entry with all that it says. */
    private void audit(
            Transaction tx, Principal principal, Graph graph, GraphRules before, GraphRules after) {
        Map<String, String> old = texts(before);
        Map<String, String> changed = texts(after);
        old.keySet().forEach(name -> changed.putIfAbsent(name, "removed"));
        changed.entrySet().removeIf(each -> each.getValue().equals(old.get(each.getKey())));
        (changed.isEmpty() ? Map.of("", "no change") : changed)
                .forEach((name, text) ->
                        core.audit()
                                .record(
                                        tx,
                                        principal,
                                        "change the rules",
                                        graph.entry().name(),
                                        name,
                                        text));
    }

    private static Map<String, String> texts(GraphRules rules) {
        var texts = new TreeMap<String, String>();
        rules.merges()
                .forEach((branch, rule) ->
                        texts.put(
                                "merges into " + branch,
                                "rows %d, deletions %d; in an hour rows %d, deletions %d; %s; %s"
                                        .formatted(
                                                rule.rows(),
                                                rule.deletions().orElseThrow(),
                                                rule.rowsPerHour().orElseThrow(),
                                                rule.deletionsPerHour().orElseThrow(),
                                                rule.labels()
                                                        .map(labels -> "labels " + labels)
                                                        .orElse("any label"),
                                                rule.allowances())));
        rules.lifetimes()
                .forEach((prefix, lifetime) ->
                        texts.put(
                                "lifetime of " + prefix,
                                "time to live %s, delete on merge %s"
                                        .formatted(
                                                lifetime.ttlSeconds()
                                                        .map(seconds -> seconds + " s")
                                                        .orElse("none"),
                                                lifetime.deleteOnMerge().orElse(false))));
        rules.captions()
                .forEach((label, property) ->
                        texts.put("caption of " + label, "the property " + property));
        return texts;
    }
}
