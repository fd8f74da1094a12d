package dev.hedgerow.access;

import dev.hedgerow.api.AuditEntry;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.cells.CellLink.Method;
import dev.hedgerow.cells.FanOut;
import dev.hedgerow.cells.Topology;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.Users;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.database.host.GraphPattern;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Reader;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Merges the audit logs of all cells by time. The cursor has a position for each, so a silent cell
 * loses nothing.
 */
final class AuditResource {
    private static final String READ = "read the audit log";
    private static final Method<Question, Answer> ASK =
            new Method<>("audit.read", Question.class, Answer.class);

    /** The entries, of all tenants, that one page looks at in a cell. */
    private static final int SCANNED_MAX = 10_000;

    private static final Pattern POSITION =
            Pattern.compile("([0-9]{1,9})~(co_\\w{13}\\.[0-9]{1,18})");

    private final Core core;
    private final CellLink link;

    /** Filters and the position are empty if there are none. */
    private record Question(
            String tenant,
            Instant since,
            String user,
            String graph,
            String after,
            boolean isNewestFirst,
            int limit) {
        boolean matches(AuditLog.Event event) {
            AuditLog.Subject who = event.subject();
            return who.tenant().equals(tenant)
                    && (graph.isEmpty()
                            || (!event.graph().isEmpty()
                                    && GraphPattern.matches(graph, event.graph())))
                    && (user.isEmpty()
                            || user.equals(who.user().isEmpty() ? who.client() : who.user()));
        }
    }

    /**
     * @param last the last entry that it has looked at, without its event if that does not match
     */
    private record Answer(List<AuditLog.Entry> entries, Optional<Mark> last, boolean hasMore) {}

    private record Mark(String position, Instant time) {}

    private record Found(Topology.Peer cell, AuditLog.Entry entry) {}

    AuditResource(Core core) {
        this.core = core;
        this.link = core.locator().link();
        link.serve(ASK, this::here);
    }

    List<Route> routes() {
        return List.of(
                Route.of(
                                UserEndpoints.LIST_AUDIT,
                                (call, request) -> list(call.principal(), request))
                        .needs(Privilege.ADMINISTER, READ));
    }

    private Answer here(Question question) {
        List<AuditLog.Entry> all =
                core.audit()
                        .read(
                                question.since(),
                                question.after(),
                                question.isNewestFirst(),
                                SCANNED_MAX);
        List<AuditLog.Entry> found =
                all.stream()
                        .filter(each -> question.matches(each.event()))
                        .limit(question.limit())
                        .toList();
        boolean isFull = found.size() == question.limit();
        return new Answer(
                found,
                (isFull ? found : all)
                        .reversed().stream()
                                .findFirst()
                                .map(each -> new Mark(each.position(), each.time())),
                isFull || all.size() == SCANNED_MAX);
    }

    private AuditEntry.Page list(Principal principal, UserEndpoints.ListAuditRequest request) {
        core.authorizer().checkTenant(principal, Privilege.ADMINISTER, READ);
        NavigableMap<Integer, String> positions = positions(request.page().after().orElse(""));
        if (positions.isEmpty()) {
            core.audit().flush();
        }
        Instant since = request.since().map(AuditResource::time).orElse(Instant.EPOCH);
        String user = request.user().map(name -> subject(principal.tenant(), name)).orElse("");
        int limit = request.page().limit();
        Map<Integer, Topology.Peer> cells =
                link.refresh().peers().stream()
                        .filter(peer -> peer.number() == link.self() || !peer.members().isEmpty())
                        .collect(Collectors.toMap(Topology.Peer::number, peer -> peer));
        var all =
                FanOut.ask(
                        core.environment().threads(),
                        cells.values(),
                        cell ->
                                link.call(
                                        cell.number(),
                                        ASK,
                                        new Question(
                                                principal.tenant(),
                                                since,
                                                user,
                                                request.graph().orElse(""),
                                                positions.getOrDefault(cell.number(), ""),
                                                request.newest(),
                                                limit)));
        return merge(all, positions, request.newest(), limit);
    }

    /** The id of the user with a name. Any other name can be that of a revoked token. */
    private String subject(String tenant, String name) {
        if (!Accounts.isName(name)) {
            return name;
        }
        try (var now = core.store().snapshot()) {
            Optional<Users.User> user = Users.find(now, tenant, name);
            if (user.isEmpty() && Users.isTaken(now, tenant, name)) {
                throw HedgerowException.of(
                        Failure.NOT_FOUND,
                        ("The user '%s' was deleted, so filter the audit log by the user's id."
                                        + " You can find it in the 'delete a user' entry")
                                .formatted(name));
            }
            return user.map(Users.User::id).orElse(name);
        }
    }

    private AuditEntry.Page merge(
            FanOut.Answers<Topology.Peer, Answer> all,
            Map<Integer, String> positions,
            boolean isNewestFirst,
            int limit) {
        Comparator<Instant> order =
                isNewestFirst ? Comparator.reverseOrder() : Comparator.naturalOrder();
        // A cell that has more could have entries before the later ones of the others.
        Optional<Instant> end =
                all.answers().values().stream()
                        .filter(Answer::hasMore)
                        .flatMap(each -> each.last().stream())
                        .map(Mark::time)
                        .min(order);
        List<Found> page =
                all.answers().entrySet().stream()
                        .flatMap(each ->
                                each.getValue().entries().stream()
                                        .map(entry -> new Found(each.getKey(), entry)))
                        .filter(each ->
                                end.isEmpty() || order.compare(each.entry().time(), end.get()) <= 0)
                        .sorted(Comparator.comparing(each -> each.entry().time(), order))
                        .limit(limit)
                        .toList();
        page.forEach(each -> positions.put(each.cell().number(), each.entry().position()));
        all.answers()
                .forEach((cell, answer) ->
                        answer.last()
                                .filter(_ ->
                                        page.stream()
                                                        .filter(each -> each.cell().equals(cell))
                                                        .count()
                                                == answer.entries().size())
                                .ifPresent(last -> positions.put(cell.number(), last.position())));
        try (var now = core.store().snapshot()) {
            return new AuditEntry.Page(
                    page.stream().map(each -> shown(now, each)).toList(),
                    positions.entrySet().stream()
                            .map(each -> each.getKey() + "~" + each.getValue())
                            .collect(Collectors.joining(",")),
                    end.isPresent() || page.size() == limit,
                    Optional.of(all.failures().keySet().stream().map(Topology.Peer::name).toList())
                            .filter(names -> !names.isEmpty()));
        }
    }

    private static NavigableMap<Integer, String> positions(String cursor) {
        var positions = new TreeMap<Integer, String>();
        for (String part : cursor.isEmpty() ? new String[0] : cursor.split(",", -1)) {
            Matcher found = POSITION.matcher(part);
            if (!found.matches()
                    || CommitTimestamp.parse(found.group(2).replaceFirst("\\..*", "")).isEmpty()) {
                throw Call.invalid(
                        "'after' must be the cursor returned with an earlier page of the audit log");
            }
            positions.put(Integer.valueOf(found.group(1)), found.group(2));
        }
        return positions;
    }

    private static Instant time(String text) {
        try {
            Instant time =
                    text.contains("T")
                            ? OffsetDateTime.parse(text).toInstant()
                            : LocalDate.parse(text).atStartOfDay(ZoneOffset.UTC).toInstant();
            return Collections.min(
                    List.of(
                            Collections.max(List.of(time, Instant.EPOCH)),
                            CommitTimestamp.MAX.instant()));
        } catch (DateTimeException _) {
            throw Call.invalid(
                    "'since' must be an ISO 8601 date or time, such as 2030-01-31 or 2030-01-31T12:00:00Z");
        }
    }

    private static AuditEntry shown(Reader now, Found found) {
        AuditLog.Event event = found.entry().event();
        AuditLog.Subject who = event.subject();
        UnaryOperator<String> named =
                id ->
                        id.startsWith("us_") && event.graph().isEmpty()
                                ? Users.name(now, id).orElse(id)
                                : id;
        return new AuditEntry(
                ResponseFormats.time(found.entry().time()),
                found.cell().name(),
                known(who.user()).map(id -> Users.name(now, id).orElse(id)),
                known(who.client()),
                known(who.token()),
                known(who.address()),
                event.action(),
                known(event.graph()),
                known(event.object()).map(named),
                ResponseFormats.word(event.outcome()),
                known(event.result()),
                found.entry().count());
    }

    private static Optional<String> known(String text) {
        return Optional.of(text).filter(_ -> !text.isEmpty());
    }
}
