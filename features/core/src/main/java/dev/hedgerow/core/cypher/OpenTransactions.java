package dev.hedgerow.core.cypher;

import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.core.access.Authorizer;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.RestrictedTokens;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.query.RunningQueries;
import dev.hedgerow.query.RunningQueries.RunningQuery;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/**
 * The open transactions of all members of a cluster. A caller sees those on its graphs: its own,
 * and with the right to administer all. Each member authorizes for itself. One that does not answer
 * is left out.
 */
public final class OpenTransactions {
    /** The text with which a write to a memory is listed. */
    public static final String MEMORY_WRITE = "// a write to a memory";

    private static final String SERVICE = "transactions";
    private static final Duration ANSWER_MAX = Duration.ofSeconds(2);
    private static final JsonMapper JSON = new JsonMapper();
    private static final System.Logger LOG = System.getLogger(OpenTransactions.class.getName());

    private final RunningQueries running;
    private final Authorizer authorizer;
    private final Optional<Cluster> cluster;

    /**
     * @param cancelled the id of the one to cancel; empty for a list
     */
    private record Question(Principal principal, Optional<String> cancelled) {}

    private record Answer(List<RunningQuery> found) {}

    public OpenTransactions(
            RunningQueries running, Authorizer authorizer, Optional<Cluster> cluster) {
        this.running = running;
        this.authorizer = authorizer;
        this.cluster = cluster;
        cluster.ifPresent(members ->
                members.peers()
                        .serve(
                                SERVICE,
                                (_, request) ->
                                        JSON.writeValueAsBytes(
                                                new Answer(
                                                        here(
                                                                JSON.readValue(
                                                                        request,
                                                                        Question.class))))));
    }

    /** The oldest first. */
    public List<RunningQuery> list(Principal principal) {
        var question = new Question(principal, Optional.empty());
        return Stream.concat(here(question).stream(), elsewhere(question))
                .sorted(Comparator.comparing(RunningQuery::since))
                .toList();
    }

    /** Cancels one that the caller sees. */
    public Optional<RunningQuery> cancel(Principal principal, String id) {
        var question = new Question(principal, Optional.of(id));
        return here(question).stream().findAny().or(() -> elsewhere(question).findFirst());
    }

    private List<RunningQuery> here(Question question) {
        Principal principal = question.principal();
        authorizer.check(principal, Privilege.READ, "list queries");
        List<RunningQuery> found =
                running.list(principal.tenant()).stream()
                        .filter(each -> question.cancelled().map(each.id()::equals).orElse(true))
                        .filter(each ->
                                each.owner().equals(principal.account())
                                        || (authorizer.allows(
                                                        principal,
                                                        Privilege.ADMINISTER,
                                                        each.graph())
                                                && (question.cancelled().isEmpty()
                                                        || !RestrictedTokens.includes(principal))))
                        .filter(each -> authorizer.includes(principal, each.graph()))
                        // All tokens of a user share an account, whatever their scopes.
                        .filter(each ->
                                each.actor().equals(principal.actor())
                                        || !authorizer.isMasked(principal, each.graph()))
                        .filter(each ->
                                !principal.credential().memoryOnly()
                                        || (each.actor().equals(principal.actor())
                                                && each.cypher().equals(MEMORY_WRITE)))
                        .toList();
        if (question.cancelled().isPresent()) {
            for (RunningQuery each : found) {
                // a session that may only read has the account of its token
                each.changes()
                        .ifPresent(branch ->
                                authorizer.branch(
                                        principal,
                                        "cancel this query",
                                        each.graph().value(),
                                        branch));
                running.cancel(each);
            }
        }
        return found;
    }

    private Stream<RunningQuery> elsewhere(Question question) {
        return cluster.stream()
                .flatMap(members ->
                        members.members().stream()
                                .filter(each ->
                                        !each.memberId().equals(members.self().value())
                                                && each.silentMillis().orElse(0L)
                                                        <= ANSWER_MAX.toMillis())
                                .flatMap(each ->
                                        ask(members, new InstanceId(each.memberId()), question)
                                                .stream()));
    }

    private static List<RunningQuery> ask(Cluster members, InstanceId member, Question question) {
        try {
            return JSON.readValue(
                            members.peers()
                                    .request(
                                            member,
                                            SERVICE,
                                            JSON.writeValueAsBytes(question),
                                            ANSWER_MAX),
                            Answer.class)
                    .found();
        } catch (HedgerowException e) {
            if (!e.failure().kind().ours()) {
                throw e;
            }
            LOG.log(
                    System.Logger.Level.DEBUG,
                    "%s did not list its transactions".formatted(member),
                    e);
            return List.of();
        }
    }
}
