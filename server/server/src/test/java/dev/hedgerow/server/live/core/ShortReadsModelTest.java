package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.core.ReadModelSide.Port;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Servers with read caches and inline threads answer like one server without them. Both get the
 * same random changes. After each, every caller reads every branch, so that the caches are full
 * when the next change comes.
 */
@Timeout(300)
@SystemTier
final class ShortReadsModelTest {
    private static final List<String> NAMES = List.of("a", "b");
    private static final List<Port> PORTS = List.of(Port.values());
    private static final Map<String, Object> READER = Map.of("right", "read");
    private static final Map<String, Object> BRIEF = Map.of("right", "read", "validSeconds", 300);
    private static final String TYPED = "node Person { id: I64 @key\n email: String? }";

    @TempDir Path folder;
    private final long seed = Seeds.next();
    private final Random random = new Random(seed);
    private final List<String> history = new ArrayList<>();
    private final Set<String> outcomes = new TreeSet<>();

    @SuppressWarnings("NullAway.Init") // compare starts them
    private ReadModelSide fast;

    @SuppressWarnings("NullAway.Init")
    private ReadModelSide plain;

    private int size;

    @Test
    void oneServer() throws IOException {
        compare(1, 2);
    }

    @Test
    void cluster() throws IOException {
        compare(3, 1);
    }

    private void compare(int members, int rounds) throws IOException {
        size = members;
        try (var first = new ReadModelSide(folder.resolve("fast"), size, false);
                var second = new ReadModelSide(folder.resolve("plain"), 1, true)) {
            fast = first;
            plain = second;
            NAMES.forEach(this::create);
            List.of("reader", "brief", "mia").forEach(this::issue);
            allow("a");
            assertThat(both("quota", each -> each.atQuota("a")).toString())
                    .containsOnlyOnce("overloaded");
            readAll();
            for (int round = 0; round < rounds; round++) {
                var all = new ArrayList<>(scenes());
                Collections.shuffle(all, random);
                all.forEach(Runnable::run);
            }
            assertThat(outcomes)
                    .containsAnyOf("unauthenticated", "Unauthorized")
                    .contains("graph_not_found", "DatabaseNotFound")
                    .anyMatch(rows -> rows.startsWith("tool ["))
                    .anyMatch(rows -> rows.contains("@example.org"))
                    .anyMatch(rows ->
                            rows.contains("null") || rows.matches("cypher_invalid|SyntaxError"));
            assertThat(plain.spans.inline("plan")).isZero();
            assertThat(fast.spans.inline("plan")).isPositive();
            // Members forward transactions, which adds spans.
            if (size == 1) {
                compareRecords();
            }
        }
    }

    private void compareRecords() {
        assertThat(both("spans", ReadModelSide::spanCounts))
                .containsKey("bolt transaction/query/execution");
        assertThat(both("usage", ReadModelSide::usage)).isNotEmpty();
        assertThat(both("audit", ReadModelSide::audit)).containsKey("[mia, read, a, done]");
    }

    /** Each scene changes something, and takes back what would hide the effects of later ones. */
    private List<Runnable> scenes() {
        return List.of(
                () -> write(name(), "main"),
                () -> write(name(), "dev"),
                this::revocation,
                this::expiry,
                this::policies,
                () -> marks(name()),
                () -> releases(name()),
                () -> branches(name()),
                this::renames,
                () -> deletion(name()),
                () -> restore(name()),
                () -> erasure(name()),
                this::changeOfLeader);
    }

    private void revocation() {
        int member = random.nextInt(size);
        change("revoke", each -> each.revoke(member, "reader"));
        issue("reader");
    }

    private void expiry() {
        // A cluster's time does not follow a clock that jumps.
        if (size == 1) {
            change("expire", each -> each.pass(Duration.ofMinutes(6)));
            issue("brief");
        }
    }

    private void policies() {
        allow("b");
        readAll();
        allow("*");
        readAll();
    }

    private void marks(String graph) {
        post(graph, "/hidden", Map.of("hide", List.of("Person.email")));
        write(graph, "main");
        post(graph, "/hidden", Map.of("unhide", List.of("Person.email")));
    }

    private void releases(String graph) {
        for (String action : List.of("promote", "promote", "rollback", "follow")) {
            post(graph, "/release", Map.of("action", action));
            if (action.equals("promote")) {
                write(graph, "main");
            }
        }
    }

    /** The new branch has the name of the old one, but not its release. */
    private void branches(String graph) {
        post(graph, "/release", Map.of("action", "promote", "branch", "dev"));
        write(graph, "main");
        admin("DELETE", "/v1/graphs/%s/branches/dev".formatted(graph), Map.of());
        post(graph, "/branches", Map.of("name", "dev"));
    }

    private void renames() {
        post("a", "/rename", Map.of("name", "c"));
        post("b", "/rename", Map.of("name", "a"));
        post("c", "/rename", Map.of("name", "b"));
    }

    private void deletion(String graph) {
        int member = random.nextInt(size);
        change("delete " + graph, each -> each.delete(member, graph));
        change("undelete", each -> each.undelete(member));
    }

    private void restore(String graph) {
        post(graph, "/backups", Map.of());
        write(graph, "main");
        int member = random.nextInt(size);
        change("restore " + graph, each -> each.restore(member, graph));
    }

    private void erasure(String graph) {
        String last = "MATCH (p:Person) RETURN p ORDER BY p.id DESC LIMIT 1";
        post(graph, "/erase", Map.of("cypher", last));
    }

    private void changeOfLeader() {
        for (int i = 1; i < size; i++) {
            int member = i;
            change("lead " + member, each -> each.lead(member));
            revocation();
            write(name(), "main");
        }
    }

    private String name() {
        return NAMES.get(random.nextInt(NAMES.size()));
    }

    private void create(String graph) {
        var body =
                graph.equals("a") ? Map.of("name", graph) : Map.of("name", graph, "schema", TYPED);
        succeeds("create", each -> each.admin(0, "POST", "/v1/graphs", body));
        for (int i = 0; i < 3; i++) {
            var insert = insert("main");
            succeeds(
                    "fill",
                    each -> each.admin(0, "POST", "/v1/graphs/%s/query".formatted(graph), insert));
        }
        succeeds(
                "branch",
                each ->
                        each.admin(
                                0,
                                "POST",
                                "/v1/graphs/%s/branches".formatted(graph),
                                Map.of("name", "dev")));
    }

    private void issue(String caller) {
        succeeds(
                "issue " + caller,
                each -> each.issue(caller, caller.equals("brief") ? BRIEF : READER));
    }

    private void allow(String graphs) {
        String rules =
                "rules: [{id: r, user: mia, graphs: ['%s'], actions: [read]}]".formatted(graphs);
        int member = random.nextInt(size);
        succeeds(
                "allow " + graphs,
                each -> each.admin(member, "POST", "/v1/policy", Map.of("text", rules)));
    }

    private Map<String, String> insert(String branch) {
        String cypher =
                "CREATE (:Person {id: %d, email: '%1$d@example.org'})".formatted(history.size());
        return Map.of("cypher", cypher, "at", branch);
    }

    private void write(String graph, String branch) {
        post(graph, "/query", insert(branch));
    }

    private void post(String graph, String path, Map<String, ?> body) {
        admin("POST", "/v1/graphs/" + graph + path, body);
    }

    private void admin(String method, String path, Map<String, ?> body) {
        int member = random.nextInt(size);
        change(
                "%s %s %s".formatted(method, path, body),
                each ->
                        each.admin(
                                member,
                                method,
                                path,
                                body.isEmpty() && method.equals("DELETE") ? null : body));
    }

    private void change(String title, Function<ReadModelSide, String> change) {
        succeeds(title, change);
        readAll();
    }

    private void succeeds(String title, Function<ReadModelSide, String> change) {
        history.add(title);
        assertThat(both(title, change)).as(title).isEqualTo("ok");
    }

    /** In a random order, so that any of them can be the first request after the change. */
    private void readAll() {
        var reads = new ArrayList<List<String>>();
        for (String graph : NAMES) {
            reads.add(List.of("reader", graph, "main"));
            reads.add(List.of("brief", graph, "dev"));
            reads.add(List.of("mia", graph, "main"));
        }
        Collections.shuffle(reads, random);
        for (List<String> read : reads) {
            int member = random.nextInt(size);
            Port port = PORTS.get(random.nextInt(PORTS.size()));
            outcomes.add(
                    both(
                            "%s over %s at %d".formatted(read, port, member),
                            each ->
                                    each.read(
                                            member, port, read.get(0), read.get(1), read.get(2))));
        }
    }

    private <T> T both(String title, Function<ReadModelSide, T> step) {
        T expected = step.apply(plain);
        assertThat(step.apply(fast))
                .as("%s, with the seed %d, after %s", title, seed, history)
                .isEqualTo(expected);
        return expected;
    }
}
