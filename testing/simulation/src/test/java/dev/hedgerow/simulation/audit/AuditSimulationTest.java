package dev.hedgerow.simulation.audit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessLevel;
import dev.hedgerow.core.access.AccessToken;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.AuditLog;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Users;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.simulation.InvariantViolation;
import dev.hedgerow.simulation.Machine;
import dev.hedgerow.simulation.Scenario;
import dev.hedgerow.simulation.Scenarios;
import dev.hedgerow.simulation.SimulationRun;
import dev.hedgerow.simulation.Workload;
import dev.hedgerow.simulation.WorkloadStatistics;
import dev.hedgerow.simulationruntime.SimulatedWorld;
import dev.hedgerow.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Clients repeat each request with its idempotency key until it succeeds, while the process is
 * killed, the power fails and the disk is full. The audit log must then tell exactly their stories.
 */
@Timeout(600)
@SystemTier
final class AuditSimulationTest implements Scenario {
    private static final int CLIENTS = 3;
    private static final Workload.Phases PHASES =
            new Workload.Phases(40, Duration.ofMillis(15), Duration.ofSeconds(1), 120);

    @TempDir private Path uploads;

    @Test
    void eachChangeHasOneEntryAndNoEntryAPlantedValue() {
        var all = WorkloadStatistics.NONE;
        for (long seed : Seeds.range(Scale.of(60, 6))) {
            all = all.plus(Scenarios.play(this, seed));
        }
        System.out.println("audit: " + all);
        assertThat(all.unknown()).as("requests that a crash has interrupted").isPositive();
    }

    @Override
    public String name() {
        return "audit";
    }

    @Override
    public WorkloadStatistics play(SimulatedWorld world) {
        return SimulationRun.play(
                world,
                new Clients(
                        new Machine(world, false, Duration.ofMinutes(1)), world.seed() % 10 == 0));
    }

    private final class Clients implements Workload {
        private final Machine machine;
        private final WorkloadStatistics.Counts counts = new WorkloadStatistics.Counts();
        private final List<Client> clients = new ArrayList<>();
        private final boolean hashes;
        private long starts;

        Clients(Machine machine, boolean hashes) {
            this.machine = machine;
            this.hashes = hashes;
        }

        @Override
        public Setup setup() {
            return new Setup(machine, PHASES, counts);
        }

        private AuditedServer start(Store store) {
            return new AuditedServer(store, machine.server().environment(), uploads, ++starts);
        }

        @Override
        public void begin() {
            try (Store store = machine.open()) {
                Core core = start(store).core();
                IntStream.range(0, CLIENTS)
                        .forEach(i ->
                                clients.add(
                                        new Client(i, Step.story(hashes && i == 0), core, counts)));
                core.engine().stop();
            }
            machine.server().crash();
        }

        @Override
        public void work(Store store) {
            try {
                var _ = serve(store);
            } catch (HedgerowException e) {
                InvariantViolation.unless(
                        e.failure().kind().ours(), "the server does not start: %s", e);
            }
        }

        private AuditedServer serve(Store store) {
            AuditedServer server = start(store);
            Environment environment = machine.server().environment();
            clients.forEach(each ->
                    environment
                            .threads()
                            .start("client", () -> each.run(server, environment.clock())));
            return server;
        }

        @Override
        public Settlement settle(Store store) {
            AuditedServer server = serve(store);
            return new Settlement() {
                @Override
                public boolean isComplete() {
                    return clients.stream().allMatch(Client::isDone);
                }

                @Override
                public Object open() {
                    return clients;
                }

                @Override
                public void check() {
                    List<AuditLog.Entry> entries =
                            server.core().audit().read(Instant.EPOCH, "", false, 10_000);
                    assertThat(entries.toString()).doesNotContain(Step.PLANTED, "hg_");
                    clients.forEach(each -> each.check(entries));
                    var untold = new ArrayList<>(server.auditedByThemselves());
                    Step.story(true).forEach(step -> untold.remove(step.endpoint()));
                    // these need a provider or several hashes; AuditTest has their entries
                    assertThat(untold)
                            .containsExactlyInAnyOrder(
                                    UserEndpoints.SET_OIDC,
                                    UserEndpoints.DELETE_OIDC,
                                    UserEndpoints.CHANGE_PASSWORD);
                }
            };
        }
    }

    /** An administrator, and a user who approves its reviews. Its memory outlives the server. */
    private static final class Client {
        private final String number;
        private final String token;
        private final String session;
        private final List<Step> story;
        private final WorkloadStatistics.Counts counts;
        private int next;
        private boolean isWaiting;
        private String id = "";
        private String complaint = "";

        Client(int index, List<Step> story, Core core, WorkloadStatistics.Counts counts) {
            this.counts = counts;
            number = Integer.toString(index);
            this.story = story;
            AccessTokens tokens = core.accessTokens();
            token = tokens.newSecret();
            session = tokens.newSecret();
            Instant now = core.environment().clock().instant();
            var mia =
                    new Users.User(
                            "us_" + number,
                            "mia" + number,
                            Optional.empty(),
                            List.of(),
                            now,
                            Optional.empty(),
                            false,
                            now);
            var owner =
                    new AccessToken.Owner(Principal.Kind.PERSON, mia.id(), mia.name(), List.of());
            var _ =
                    core.store()
                            .transact(tx -> {
                                Users.put(tx, AccessTokens.TENANT, mia);
                                tokens.put(tx, token, token(tokens.newId(), now, Optional.empty()));
                                tokens.sessions()
                                        .put(
                                                tx,
                                                session,
                                                mia.id(),
                                                token(tokens.newId(), now, Optional.of(owner)));
                                return mia;
                            });
        }

        private AccessToken token(String tokenId, Instant now, Optional<AccessToken.Owner> owner) {
            return new AccessToken(
                    tokenId,
                    owner.isEmpty() ? "admin" + number : "",
                    AccessTokens.TENANT,
                    AccessLevel.ADMINISTER,
                    AccessToken.Scope.TENANT,
                    "test",
                    now,
                    Optional.of(now.plus(Duration.ofDays(1))),
                    tokenId,
                    owner);
        }

        boolean isDone() {
            return next == story.size();
        }

        void run(AuditedServer server, Clock clock) {
            if (isWaiting) {
                counts.lose();
            }
            while (!isDone()) {
                // otherwise a story would end in one life with a disk that takes no time
                clock.sleep(Duration.ofMillis(3));
                Step step = story.get(next);
                String request =
                        step.request().replace('\'', '"').replace("#", number).replace("$", id);
                String secret = step.endpoint() == ReviewEndpoints.APPROVE_REVIEW ? session : token;
                isWaiting = true;
                try {
                    id =
                            server.call(secret, "k" + next, step.endpoint(), request)
                                    .path("id")
                                    .asString(id);
                    isWaiting = false;
                    next++;
                    counts.acknowledge();
                } catch (HedgerowException e) {
                    isWaiting = false;
                    complaint = e.toString();
                    counts.refuse();
                    clock.sleep(Duration.ofMillis(50));
                }
            }
        }

        void check(List<AuditLog.Entry> entries) {
            assertThat(
                            entries.stream()
                                    .map(AuditLog.Entry::event)
                                    .filter(event ->
                                            event.subject().client().equals("admin" + number)
                                                    || event.subject()
                                                            .user()
                                                            .equals("us_" + number))
                                    .map(AuditLog.Event::action))
                    .containsExactlyElementsOf(
                            story.stream().flatMap(step -> step.actions().stream()).toList());
        }

        @Override
        public String toString() {
            return isDone() ? "done" : story.get(next) + ": " + complaint;
        }
    }
}
