package dev.hedgerow.server.rest.source;

import dev.hedgerow.api.Source;
import dev.hedgerow.connectors.Database;
import dev.hedgerow.connectors.Mappings;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.server.rest.RestContext;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.SourceUseCases;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Routes for the sources of graphs. */
public final class SourceRoutes {
    private static final String PATH = "/v1/graphs/{graph}/source";
    private static final long QUIET_MS = 5_000;
    private static final long LIMIT_MS = 60_000;

    private final RestContext context;

    public SourceRoutes(RestContext context) {
        this.context = context;
    }

    public List<Route> routes() {
        return List.of(
                Route.get("/v1/sources", this::list),
                Route.post("/v1/sources/plan", this::plan),
                Route.get(PATH, this::show),
                Route.put(PATH, this::add),
                Route.post(PATH, this::change),
                Route.delete(PATH, this::remove));
    }

    private SourceUseCases sources() {
        return context.useCases().sources();
    }

    private Reply list(Call call) {
        Principal principal = context.caller(call.allowQueryParameters("graph", "after", "limit"));
        int limit = RestContext.limit(call);
        List<Source> page =
                sources().list(principal, call.query("graph"), call.query("after"), limit).stream()
                        .map(each -> view(each, false))
                        .toList();
        return Reply.ok(
                new Source.Page(
                        page,
                        page.size() < limit
                                ? Optional.empty()
                                : Optional.of(page.getLast().graph())));
    }

    private Reply plan(Call call) {
        Principal principal =
                context.caller(call.allowQueryParameters(), AccessLevel.ADMINISTER, "add a source");
        SourceUseCases.Proposal proposal =
                sources().plan(principal, upstream(call.body(Source.Upstream.class)));
        return Reply.ok(
                new Source.Plan(
                        ResponseFormats.word(proposal.mode()),
                        Mappings.toJson(proposal.plan().tables()),
                        proposal.schema(),
                        proposal.plan().notes(),
                        proposal.plan().problems()));
    }

    private Reply show(Call call) {
        Principal principal = context.caller(call.allowQueryParameters());
        return Reply.ok(view(sources().show(principal, RestContext.graph(call)), true));
    }

    private Reply add(Call call) {
        Principal principal =
                context.caller(call.allowQueryParameters(), AccessLevel.ADMINISTER, "add a source");
        Source.AddSource body = call.body(Source.AddSource.class);
        long quiet = body.quietMs().orElse(Math.min(QUIET_MS, body.limitMs().orElse(LIMIT_MS)));
        var policy =
                new SourceUseCases.Policy(
                        Duration.ofMillis(quiet),
                        Duration.ofMillis(body.limitMs().orElse(Math.max(quiet, LIMIT_MS))),
                        body.allowProtected().orElse(false),
                        body.replace().orElse(false));
        return Reply.ok(
                view(
                        sources()
                                .add(
                                        principal,
                                        RestContext.graph(call),
                                        upstream(body.upstream()),
                                        policy,
                                        call.key()),
                        true));
    }

    private Reply change(Call call) {
        Principal principal = context.caller(call.allowQueryParameters());
        var action =
                choice(
                        "action",
                        call.body(Source.ChangeSource.class).action(),
                        SourceUseCases.Action.values());
        return Reply.ok(
                view(sources().act(principal, RestContext.graph(call), action, call.key()), true));
    }

    private Reply remove(Call call) {
        Principal principal = context.caller(call.allowQueryParameters());
        sources().remove(principal, RestContext.graph(call), call.key());
        return Reply.ok(new Source.Removed(RestContext.graph(call)));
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

    private static Source view(SourceUseCases.Status status, boolean withMapping) {
        SourceUseCases.Upstream upstream = status.upstream();
        SourceUseCases.Details details = status.details();
        return new Source(
                status.graph(),
                upstream.address(),
                ResponseFormats.word(upstream.mode().orElseThrow()),
                ResponseFormats.word(status.state()),
                status.behind().map(SourceRoutes::view),
                upstream.tenant().map(each -> new Source.Tenant(each.column(), each.value())),
                status.policy().quiet().toMillis(),
                status.policy().limit().toMillis(),
                status.policy().allowProtected(),
                status.log()
                        .map(each ->
                                new Source.Log(each.slot(), each.position(), each.retainedBytes())),
                details.fault()
                        .map(each ->
                                new Source.Fault(
                                        ResponseFormats.time(each.time()),
                                        each.code().code(),
                                        each.message(),
                                        each.rows())),
                details.operation().map(OperationId::value),
                details.types(),
                details.notes(),
                details.skipped(),
                details.history().stream().map(SourceRoutes::view).toList(),
                upstream.mapping().filter(_ -> withMapping).map(Mappings::toJson));
    }

    private static Source.Period view(SourceUseCases.Period period) {
        return new Source.Period(
                ResponseFormats.time(period.from()),
                period.to().map(ResponseFormats::time),
                period.reason());
    }
}
