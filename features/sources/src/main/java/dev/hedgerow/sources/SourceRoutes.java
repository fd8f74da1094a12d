package dev.hedgerow.sources;

import dev.hedgerow.api.OfGraph;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.api.SourceEndpoints.AddSourceRequest;
import dev.hedgerow.api.SourceEndpoints.ChangeSourceRequest;
import dev.hedgerow.api.SourceEndpoints.ListSourcesRequest;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.Mappings;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Routes for the sources of graphs. */
final class SourceRoutes {
    private static final long QUIET_MS = 5_000;
    private static final long LIMIT_MS = 60_000;

    private final SourceUseCases sources;

    SourceRoutes(SourceUseCases sources) {
        this.sources = sources;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(SourceEndpoints.LIST_SOURCES, this::list),
                Route.of(SourceEndpoints.PLAN_SOURCE, this::plan)
                        .needs(Privilege.ADMINISTER, "add a source"),
                Route.of(SourceEndpoints.SHOW_SOURCE, this::show),
                Route.of(SourceEndpoints.ADD_SOURCE, this::add)
                        .needs(Privilege.ADMINISTER, "add a source")
                        .announced(
                                AddSourceRequest.class,
                                request ->
                                        "allow protected "
                                                + request.body().allowProtected().orElse(false)),
                Route.of(SourceEndpoints.CHANGE_SOURCE, this::change)
                        .needs(Privilege.WRITE, "change a source")
                        .announced(ChangeSourceRequest.class, request -> request.body().action()),
                Route.of(SourceEndpoints.REMOVE_SOURCE, this::remove)
                        .needs(Privilege.ADMINISTER, "remove a source"));
    }

    private Source.Page list(Call call, ListSourcesRequest request) {
        int limit = request.page().limit();
        List<Source> page =
                sources.list(
                        call.principal(),
                        Parameters.nonEmpty(request.graph()),
                        request.page().after(),
                        limit);
        return new Source.Page(
                page, page.size() < limit ? Optional.empty() : Optional.of(page.getLast().graph()));
    }

    private Source.Plan plan(Call call, Source.Upstream body) {
        SourceUseCases.Proposal proposal = sources.plan(call.principal(), upstream(body));
        return new Source.Plan(
                ResponseFormats.word(proposal.mode()),
                Mappings.toJson(proposal.plan().tables()),
                proposal.schema(),
                proposal.plan().notes(),
                proposal.plan().problems());
    }

    private Source show(Call call, OfGraph request) {
        return sources.show(call.principal(), request.graph());
    }

    private Source add(Call call, AddSourceRequest request) {
        Source.AddSource body = request.body();
        long quiet = body.quietMs().orElse(Math.min(QUIET_MS, body.limitMs().orElse(LIMIT_MS)));
        var policy =
                new SourceUseCases.Policy(
                        Duration.ofMillis(quiet),
                        Duration.ofMillis(body.limitMs().orElse(Math.max(quiet, LIMIT_MS))),
                        body.allowProtected().orElse(false),
                        body.replace().orElse(false));
        return sources.add(
                call.principal(), request.graph(), upstream(body.upstream()), policy, call.key());
    }

    private Source change(Call call, ChangeSourceRequest request) {
        var action = choice("action", request.body().action(), SourceUseCases.Action.values());
        return sources.act(call.principal(), request.graph(), action, call.key());
    }

    private Source.Removed remove(Call call, OfGraph request) {
        sources.remove(call.principal(), request.graph(), call.key());
        return new Source.Removed(request.graph());
    }

    private static <E extends Enum<E>> E choice(String field, String word, E[] values) {
        List<String> words = Arrays.stream(values).map(ResponseFormats::word).toList();
        if (!words.contains(word)) {
            throw Call.invalid("'%s' is one of %s, not '%.64s'".formatted(field, words, word));
        }
        return values[words.indexOf(word)];
    }

    private static SourceUseCases.Upstream upstream(Source.Upstream body) {
        return new SourceUseCases.Upstream(
                body.address(),
                body.password().orElse(""),
                body.mode().map(word -> choice("mode", word, SourceUseCases.Mode.values())),
                body.tables().orElse(List.of()),
                body.mapping().map(Mappings::parse),
                body.tenant().map(each -> new Database.Tenant(each.column(), each.value())));
    }
}
