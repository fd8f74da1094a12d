package dev.hedgerow.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Operation;
import dev.hedgerow.core.AccessTokens;
import dev.hedgerow.core.Actions;
import dev.hedgerow.core.Authorizer;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.EventType;
import dev.hedgerow.core.IdempotentExecutor;
import dev.hedgerow.core.OperationUseCases;
import dev.hedgerow.core.OperationViews;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Principal;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.egress.Secrets;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.Schedule;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.store.Reader;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * Queues operations that wait for each other, and manages schedules and webhooks. These outlive the
 * token that created them, so they need the right to administer.
 */
final class AutomationUseCases {
    private static final int TASKS_MAX = 100;
    private static final int SCHEDULES_MAX = 20;
    private static final int FAILURES_MAX = 10;
    private static final int URL_MAX = 2_000;
    private static final int KEY_BYTES = 32;
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,63}");

    private final Core core;
    private final Authorizer authorizer;
    private final IdempotentExecutor once;
    private final OperationUseCases operations;
    private final Actions actions;
    private final Schedules schedules;

    AutomationUseCases(
            Core core,
            Authorizer authorizer,
            IdempotentExecutor once,
            OperationUseCases operations,
            Actions actions) {
        this.core = core;
        this.authorizer = authorizer;
        this.once = once;
        this.operations = operations;
        this.actions = actions;
        this.schedules = new Schedules(core.operations());
    }

    /**
     * An action to queue. Its prerequisites are names of tasks of the same request, or ids of
     * operations.
     */
    public record Task(
            String name,
            String action,
            String graph,
            String branch,
            List<String> runsAfter,
            List<String> dependsOn,
            Duration maxWait) {
        public Task {
            requireName("task", name);
            if (runsAfter.size() + dependsOn.size() > TASKS_MAX) {
                throw invalid(
                        "The task '%s' has more than %d prerequisites".formatted(name, TASKS_MAX));
            }
            runsAfter = List.copyOf(runsAfter);
            dependsOn = List.copyOf(dependsOn);
        }

        public Stream<String> prerequisites() {
            return Stream.concat(runsAfter.stream(), dependsOn.stream());
        }
    }

    /** Queues all tasks or none. Returns their operations, in the same order. */
    public List<Operation> start(Principal principal, List<Task> tasks, Optional<String> key) {
        if (tasks.isEmpty() || tasks.size() > TASKS_MAX) {
            throw invalid("A request has 1 to %d tasks, not %d".formatted(TASKS_MAX, tasks.size()));
        }
        var jobs = new LinkedHashMap<Task, Actions.Job<?>>();
        TaskOrder.of(tasks)
                .forEach(task ->
                        jobs.put(
                                task,
                                actions.job(
                                        principal, task.action(), task.graph(), task.branch())));
        List<String> names = tasks.stream().map(Task::name).toList();
        var ids = new HashMap<String, OperationId>();
        for (String other :
                tasks.stream()
                        .flatMap(Task::prerequisites)
                        .distinct()
                        .filter(name -> !names.contains(name))
                        .toList()) {
            if (!other.startsWith("op_")) {
                throw invalid(
                        "'%.64s' is neither a task of this request nor the id of an operation"
                                .formatted(other));
            }
            var id = new OperationId(other);
            var _ = operations.show(principal, id);
            ids.put(other, id);
        }
        String made =
                once.execute(
                                principal,
                                key,
                                "start " + tasks,
                                tx -> {
                                    jobs.forEach((task, job) ->
                                            ids.put(
                                                    task.name(),
                                                    job.enqueue(
                                                            tx,
                                                            core.operations(),
                                                            origin(principal, task, ids))));
                                    return resolve(names, ids).stream()
                                            .map(OperationId::value)
                                            .collect(Collectors.joining(" "));
                                })
                        .text();
        return Stream.of(made.split(" ", -1))
                .map(each -> operations.show(principal, new OperationId(each)))
                .toList();
    }

    private static Origin origin(Principal principal, Task task, Map<String, OperationId> ids) {
        return principal
                .origin()
                .after(
                        new Origin.Prerequisites(
                                resolve(task.runsAfter(), ids),
                                resolve(task.dependsOn(), ids),
                                task.maxWait()));
    }

    private static List<OperationId> resolve(List<String> names, Map<String, OperationId> ids) {
        return names.stream().map(name -> Objects.requireNonNull(ids.get(name))).toList();
    }

    public List<Automation.Schedule> schedules(Principal principal, String graph) {
        Graph open = authorizer.graph(principal, Privilege.READ, "list schedules", graph);
        try (var now = core.store().snapshot()) {
            return schedules.group(now, open.id().value()).stream()
                    .map(each -> view(open, each))
                    .toList();
        }
    }

    /** Creates or replaces a schedule. It skips a run while the previous one is in flight. */
    public Automation.Schedule putSchedule(
            Principal principal, String graph, String name, Automation.PutSchedule request) {
        if (request.zone().isPresent() && request.cron().isEmpty()) {
            throw invalid("Only a cron expression has a zone");
        }
        String branch = Parameters.branch(request.branch());
        Optional<Schedule.Cron> cron =
                request.cron().map(text -> new Schedule.Cron(text, request.zone().orElse("UTC")));
        Graph open = scheduled(principal, graph);
        String stored = storedName(open, name);
        Actions.Job<?> job = actions.job(principal, request.action(), open.id().value(), branch);
        var plan =
                new Schedule.Plan(
                        request.everyMs().map(Duration::ofMillis),
                        cron,
                        Schedule.Overlap.SKIP,
                        FAILURES_MAX);
        var origin = principal.origin();
        Schedule made =
                core.store()
                        .transact(tx -> {
                            // conflicts with the deletion of the graph
                            var _ = core.graphs().entry(tx, open.id());
                            Schedule schedule = job.schedule(tx, schedules, stored, plan, origin);
                            requireAtMost(
                                    schedules.group(tx, open.id().value()).size(),
                                    SCHEDULES_MAX,
                                    "A graph has at most %d schedules; delete one");
                            return schedule;
                        });
        return view(open, made);
    }

    public Automation.Schedule pauseSchedule(
            Principal principal, String graph, String name, boolean paused) {
        Graph open = scheduled(principal, graph);
        String stored = schedule(open, name).name();
        return view(open, paused ? schedules.pause(stored) : schedules.resume(stored));
    }

    public Automation.Schedule deleteSchedule(Principal principal, String graph, String name) {
        Graph open = scheduled(principal, graph);
        Schedule schedule = schedule(open, name);
        schedules.remove(schedule.name());
        return view(open, schedule);
    }

    private Graph scheduled(Principal principal, String graph) {
        return authorizer.whole(principal, "change a schedule", graph);
    }

    private Schedule schedule(Graph graph, String name) {
        return schedules
                .find(storedName(graph, name))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The graph '%s' has no schedule '%s'"
                                        .formatted(graph.entry().name(), name)));
    }

    private static String storedName(Graph graph, String name) {
        requireName("schedule", name);
        return graph.id().value() + "/" + name;
    }

    private Automation.Schedule view(Graph graph, Schedule schedule) {
        Schedule.ScheduleState state = schedule.course();
        return new Automation.Schedule(
                graph.entry().name(),
                schedule.name().substring(schedule.name().indexOf('/') + 1),
                actions.nameOf(schedule.job().kind()),
                JsonMapper.shared()
                        .readTree(schedule.job().request())
                        .path("branch")
                        .stringValueOpt(),
                schedule.plan().every().map(Duration::toMillis),
                schedule.plan().cron().map(Schedule.Cron::expression),
                schedule.plan().cron().map(Schedule.Cron::zone),
                state.paused(),
                state.paused() ? Optional.empty() : Optional.of(state.next()),
                state.failures(),
                schedule.job().origin().actor(),
                state.last().flatMap(core.operations()::find).map(OperationViews::withoutSteps));
    }

    public List<Automation.Webhook> webhooks(Principal principal) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "list webhooks");
        try (var now = core.store().snapshot()) {
            return Webhook.all(now, principal.tenant()).stream()
                    .map(each -> view(each, Optional.empty()))
                    .toList();
        }
    }

    /**
     * Creates or replaces a webhook, with a new secret. Queued deliveries use the new URL and
     * secret.
     */
    public Automation.Webhook putWebhook(
            Principal principal, String name, Automation.PutWebhook request) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "change a webhook");
        requireName("webhook", name);
        String url = request.url();
        String origin = allowedOrigin(url);
        List<EventType> events = request.events().stream().map(EventType::of).distinct().toList();
        Optional<Graph> graph =
                request.graph()
                        .map(each ->
                                authorizer.graph(principal, Privilege.READ, "read a graph", each));
        Optional<String> branch = branch(principal, request, events);
        Optional<CommitTimestamp> head = branch.map(each -> graph.orElseThrow().head(each));
        var random = new byte[KEY_BYTES];
        new SecureRandom().nextBytes(random);
        String key = Base64.getEncoder().encodeToString(random);
        Secrets secrets = core.egress().secrets();
        Webhook made =
                core.store()
                        .transact(tx -> {
                            Optional<Webhook> old = Webhook.find(tx, principal.tenant(), name);
                            requireAtMost(
                                    Webhook.all(tx, principal.tenant()).size()
                                            + (old.isEmpty() ? 1 : 0),
                                    Webhook.TENANT_MAX,
                                    "A tenant has at most %d webhooks; delete one");
                            var webhook =
                                    new Webhook(
                                            old.map(Webhook::id)
                                                    .orElseGet(new Ids(core.environment())::body),
                                            principal.tenant(),
                                            name,
                                            origin,
                                            secrets.seal(url),
                                            secrets.seal(key),
                                            events,
                                            graph.map(each -> each.id().value()),
                                            branch);
                            // conflicts with a move of the graph
                            graph.ifPresent(each -> core.graphs().entry(tx, each.id()));
                            webhook.put(tx, head);
                            return webhook;
                        });
        return view(made, Optional.of("whsec_" + key));
    }

    private static Optional<String> branch(
            Principal principal, Automation.PutWebhook request, List<EventType> events) {
        if (events.isEmpty()) {
            throw invalid("A webhook needs at least one event");
        }
        for (EventType type : events) {
            if (type.isOfFleet()
                    && (request.graph().isPresent()
                            || !principal.tenant().equals(AccessTokens.TENANT))) {
                throw invalid(
                        "The event %s is only for webhooks of the operator that have no graph"
                                .formatted(type.word()));
            }
        }
        boolean commits = events.contains(EventType.BRANCH_COMMITTED);
        if (commits ? request.graph().isEmpty() : request.branch().isPresent()) {
            throw invalid(
                    "The event branch.committed needs a graph, and no other event takes a branch");
        }
        return commits ? Optional.of(request.branch().orElse(Branch.MAIN)) : Optional.empty();
    }

    private String allowedOrigin(String text) {
        try {
            var url = new URI(text);
            if (text.length() <= URL_MAX
                    && text.matches("https?://.*")
                    && url.getHost() != null
                    && url.getUserInfo() == null) {
                var _ = core.egress().webhookHosts().resolve(url);
                return url.getScheme() + "://" + url.getRawAuthority();
            }
        } catch (URISyntaxException _) {
            // reported below, without the URL
        } catch (UnknownHostException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_REQUEST,
                    "The host of the webhook has no address: " + e.getMessage());
        }
        throw invalid(
                "The URL of a webhook begins with http:// or https://, and has no user and at most %d characters"
                        .formatted(URL_MAX));
    }

    /** Queues the event {@code webhook.test}. */
    public Operation testWebhook(Principal principal, String name, Optional<String> key) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "test a webhook");
        var made =
                once.execute(
                        principal,
                        key,
                        "test webhook " + name,
                        tx ->
                                new Outbox(core)
                                        .send(
                                                tx,
                                                webhook(tx, principal, name),
                                                Optional.empty(),
                                                "webhook.test",
                                                Map.of())
                                        .value());
        return operations.show(principal, new OperationId(made.text()));
    }

    public Automation.Webhook deleteWebhook(Principal principal, String name) {
        authorizer.checkTenant(principal, Privilege.ADMINISTER, "delete a webhook");
        Webhook deleted =
                core.store()
                        .transact(tx -> {
                            Webhook webhook = webhook(tx, principal, name);
                            webhook.delete(tx);
                            return webhook;
                        });
        return view(deleted, Optional.empty());
    }

    private static Webhook webhook(Reader reader, Principal principal, String name) {
        requireName("webhook", name);
        return Webhook.find(reader, principal.tenant(), name)
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND, "There is no webhook '%s'".formatted(name)));
    }

    private Automation.Webhook view(Webhook webhook, Optional<String> secret) {
        return new Automation.Webhook(
                webhook.name(),
                webhook.origin(),
                webhook.events().stream().map(EventType::word).toList(),
                webhook.graph().map(id -> authorizer.name(new GraphId(id)).orElse(id)),
                webhook.branch(),
                secret,
                core.operations().latest(webhook.target()).map(OperationViews::withoutSteps));
    }

    private static void requireName(String of, String name) {
        if (!NAME.matcher(name).matches()) {
            throw invalid(
                    "'%.80s' is not a name of a %s: use up to 64 letters, digits, '-' and '_'"
                            .formatted(name, of));
        }
    }

    private static void requireAtMost(int count, int max, String sentence) {
        if (count > max) {
            throw HedgerowException.of(Failure.LIMIT_EXCEEDED, sentence.formatted(max));
        }
    }

    private static HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, sentence);
    }
}
