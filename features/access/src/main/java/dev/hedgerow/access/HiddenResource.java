package dev.hedgerow.access;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.HiddenProperties;
import dev.hedgerow.api.OfGraph;
import dev.hedgerow.cells.Cell;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessToken;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.MaskedCallers;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Users;
import dev.hedgerow.core.catalog.PropertyMarks;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.GraphId;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;

/** Shows and changes the hidden properties of a graph. */
final class HiddenResource {
    private static final int MARKS_MAX = 1_000;
    private static final int PAGE = 1_000;

    /** Only the control cell knows all tokens and users. */
    private static final CellLink.Method<Readers, HiddenProperties.AffectedReaders>
            AFFECTED_READERS =
                    new CellLink.Method<>(
                            "hidden.losing", Readers.class, HiddenProperties.AffectedReaders.class);

    private record Readers(String tenant, GraphId graph, String name) {
        boolean loses(Principal principal) {
            return Authorizer.allows(principal, Privilege.RUN, graph, name)
                    && !MaskedCallers.unmasks(principal, graph, name);
        }
    }

    private final Core core;

    HiddenResource(Core core) {
        this.core = core;
        core.locator().link().serve(AFFECTED_READERS, this::affectedReaders);
    }

    List<Route> routes() {
        return List.of(
                Route.of(AccessEndpoints.SHOW_HIDDEN_PROPERTIES, this::show),
                Route.of(AccessEndpoints.HIDE_PROPERTIES, this::change)
                        .needs(Privilege.ADMINISTER, PropertyMarks.ACTION)
                        .auditedByItself());
    }

    private HiddenProperties show(Call call, OfGraph request) {
        Graph graph =
                core.authorizer()
                        .graph(
                                call.principal(),
                                Privilege.READ,
                                "list hidden properties",
                                request.graph());
        List<String> marks = graph.entry().hidden();
        try (var now = core.store().snapshot()) {
            return new HiddenProperties(
                    graph.entry().name(),
                    new PropertyMarks(core.engine(), core.authorizer(), graph)
                            .properties(now, marks),
                    marks,
                    Optional.empty(),
                    Optional.empty());
        }
    }

    private HiddenProperties change(Call call, AccessEndpoints.HideRequest request) {
        Principal principal = call.principal();
        Graph graph = core.authorizer().whole(principal, PropertyMarks.ACTION, request.graph());
        var marks = new PropertyMarks(core.engine(), core.authorizer(), graph);
        List<String> hide = parse(marks, request.body().hide());
        List<String> unhide = parse(marks, request.body().unhide());
        // The report is computed first, so that nothing changes if the control cell or the scan of
        // a large graph fails.
        Optional<HiddenProperties.AffectedReaders> losing =
                Optional.of(graph)
                        .filter(_ ->
                                !hide.isEmpty()
                                        && Authorizer.allowsInTenant(
                                                principal, Privilege.ADMINISTER))
                        .map(this::affectedReaders);
        List<String> warnings = marks.unused(principal, hide);
        return core.store()
                .transact(tx -> {
                    NavigableSet<String> all =
                            marks.without(tx, core.graphs().entry(tx, graph.id()).hidden(), unhide);
                    hide.forEach(each -> marks.check(tx, each));
                    all.addAll(hide);
                    if (!request.body().dryRun().orElse(false)) {
                        marks.put(tx, principal, all);
                    }
                    return new HiddenProperties(
                            graph.entry().name(),
                            marks.properties(tx, all),
                            List.copyOf(all),
                            losing,
                            Optional.of(warnings).filter(each -> !each.isEmpty()));
                });
    }

    private static List<String> parse(PropertyMarks marks, Optional<List<String>> given) {
        List<String> all = given.orElse(List.of());
        if (all.size() > MARKS_MAX) {
            throw Call.invalid(
                    "A request must name at most %,d properties, got %,d"
                            .formatted(MARKS_MAX, all.size()));
        }
        return all.stream().map(marks::parse).toList();
    }

    private HiddenProperties.AffectedReaders affectedReaders(Graph graph) {
        var readers = new Readers(graph.entry().tenant(), graph.id(), graph.entry().name());
        HiddenProperties.AffectedReaders known =
                core.locator().link().call(Cell.CONTROL, AFFECTED_READERS, readers);
        return new HiddenProperties.AffectedReaders(
                known.tokens(),
                known.users(),
                core.rows().feed().readers(graph.id()).stream()
                        .filter(readers::loses)
                        .map(each ->
                                "%s at %s".formatted(each.actor(), each.credential().address()))
                        .distinct()
                        .sorted()
                        .toList());
    }

    private HiddenProperties.AffectedReaders affectedReaders(Readers readers) {
        var tokens = new ArrayList<String>();
        List<AccessToken> page = core.accessTokens().list(readers.tenant(), Optional.empty(), PAGE);
        while (!page.isEmpty()) {
            page.stream()
                    .filter(token ->
                            core.accessTokens().standIn(token).filter(readers::loses).isPresent())
                    .forEach(token -> tokens.add("%s (%s)".formatted(token.actor(), token.id())));
            page =
                    core.accessTokens()
                            .list(readers.tenant(), Optional.of(page.getLast().id()), PAGE);
        }
        try (var now = core.store().snapshot()) {
            return new HiddenProperties.AffectedReaders(
                    tokens,
                    Users.list(now, readers.tenant(), "", Integer.MAX_VALUE).stream()
                            .map(Users.User::name)
                            .filter(name ->
                                    core.accessTokens()
                                            .standIn(readers.tenant(), name)
                                            .filter(readers::loses)
                                            .isPresent())
                            .toList(),
                    List.of());
        }
    }
}
