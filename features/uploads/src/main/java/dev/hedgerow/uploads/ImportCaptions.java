package dev.hedgerow.uploads;

import dev.hedgerow.api.Import.ImportChoices;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.imports.CaptionSearch;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The captions that an import stores, by type. Reviews depend on captions, so in a graph that
 * exists only its administrators set them.
 *
 * @param proposed for new types; they never replace a stored caption
 * @param chosen by the caller
 */
record ImportCaptions(Map<String, String> proposed, Map<String, String> chosen) {
    static final ImportCaptions NONE = new ImportCaptions(Map.of(), Map.of());

    private static final String ACTION = "change the rules";

    /** Half of the rules that a graph may have. */
    private static final int CAPTIONS_MAX = 500;

    static ImportCaptions of(
            Core core,
            Principal principal,
            ImportChoices choices,
            Schema schema,
            Predicate<String> isNew) {
        Map<String, String> chosen = choices.captions().orElse(Map.of());
        chosen.forEach((type, property) -> requireProperty(schema, type, property));
        Map<String, String> stored = Map.of();
        if (choices.graph().isPresent()) {
            String name = choices.graph().get();
            Graph graph = core.authorizer().graph(principal, Privilege.READ, ACTION, name);
            if (!new ImportCaptions(Map.of(), chosen).areAllowed(core, principal, graph)) {
                return NONE;
            }
            stored = GraphSettings.captions(core.store(), graph.id());
        }
        var all = new HashSet<>(stored.keySet());
        if (all.addAll(chosen.keySet()) && all.size() > CAPTIONS_MAX) {
            throw Call.invalid(
                    "A graph must have at most %d captions, but would have %d after this import: choose fewer captions (the properties shown as display names)"
                            .formatted(CAPTIONS_MAX, all.size()));
        }
        var proposed = new TreeMap<String, String>();
        for (NodeType type : schema.nodes()) {
            if (isNew.test(type.name())
                    && !all.contains(type.name())
                    && all.size() + proposed.size() < CAPTIONS_MAX) {
                CaptionSearch.of(type).ifPresent(property -> proposed.put(type.name(), property));
            }
        }
        return new ImportCaptions(proposed, chosen);
    }

    /** The labels that an open graph has, if the caller could otherwise change their captions. */
    static Set<String> labelsInUse(
            Core core, Principal principal, ImportChoices choices, Duration timeout) {
        String branch = Parameters.branch(choices.on());
        return choices
                .graph()
                .map(name ->
                        core.authorizer().graph(principal, Privilege.READ, "import files", name))
                .filter(graph ->
                        NONE.areAllowed(core, principal, graph) && graph.schema(branch).isOpen())
                .stream()
                .flatMap(graph -> core.schemas().labels(principal, graph, branch, timeout).stream())
                .collect(Collectors.toSet());
    }

    private static void requireProperty(Schema schema, String type, String property) {
        List<String> known =
                Stream.<EntityType>concat(schema.nodes().stream(), schema.edges().stream())
                        .filter(each -> each.declaredName().equals(type))
                        .flatMap(each -> each.properties().stream())
                        .map(Property::name)
                        .toList();
        if (!known.contains(property)) {
            throw Call.invalid(
                    "The caption of '%s' must be one of the properties imported for that type, %s, got '%s'"
                            .formatted(type, known, property));
        }
    }

    /**
     * Whether the caller may store them in a graph that exists. Fails if it may not, and has chosen
     * one.
     */
    boolean areAllowed(Core core, Principal principal, Graph graph) {
        if (!chosen.isEmpty()) {
            var _ = core.authorizer().whole(principal, ACTION, graph.entry().name());
        }
        return Authorizer.administersAllBranches(principal, graph.entry());
    }

    Map<String, String> all() {
        var all = new TreeMap<>(proposed);
        all.putAll(chosen);
        return all;
    }

    void store(Core core, Principal principal, Graph graph) {
        var _ =
                core.store()
                        .transact(tx -> {
                            Map<String, String> changed = new TreeMap<>(proposed);
                            changed.keySet()
                                    .removeAll(GraphSettings.captions(tx, graph.id()).keySet());
                            changed.putAll(chosen);
                            changed.forEach((type, property) -> {
                                GraphSettings.putCaption(
                                        tx, graph.id(), type, Optional.of(property));
                                core.audit()
                                        .record(
                                                tx,
                                                principal,
                                                ACTION,
                                                graph.entry().name(),
                                                "caption of " + type,
                                                "the property " + property);
                            });
                            return changed;
                        });
    }
}
