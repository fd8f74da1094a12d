package dev.hedgerow.database;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Branches count, fork, merge in all directions and are deleted. The oracle is a PN-counter
 * (Shapiro et al., SSS 2011): a branch has a set of updates, a merge is their union, and its value
 * their sum.
 */
final class SumModelTest {
    private static final int COUNTERS = 2;

    @TempDir Path folder;

    private record Update(int step, int counter, long difference) {}

    @Test
    void eachUpdateCountsOnce() {
        try (var db = Database.open(folder)) {
            for (long seed : Seeds.range(Scale.of(150))) {
                run(db, seed);
            }
        }
    }

    private static void run(Database db, long seed) {
        var random = new Random(seed);
        String graph = "g" + db.graphs().size();
        Session main =
                random.nextBoolean()
                        ? db.createGraph(graph, "node C { id: I64 @key  n: I64 @merge(sum) }")
                        : open(db.createGraph(graph));
        main.run("UNWIND range(0, %d) AS id CREATE (:C {id: id, n: 0})".formatted(COUNTERS - 1));
        var model = new LinkedHashMap<String, Set<Update>>(Map.of("main", new HashSet<>()));
        var trace = new ArrayList<>(List.of("seed " + seed));
        for (int step = 0; step < 50; step++) {
            List<String> names = List.copyOf(model.keySet());
            String name = names.get(random.nextInt(names.size()));
            String other = names.get(random.nextInt(names.size()));
            Session session = db.session(graph + "@" + name);
            Set<Update> own = Objects.requireNonNull(model.get(name));
            int action = random.nextInt(10);
            trace.add("%d: %d %s %s".formatted(step, action, name, other));
            if (action < 4) {
                var update =
                        new Update(step, random.nextInt(COUNTERS), random.nextInt(3) == 0 ? -1 : 1);
                session.run(
                        "MATCH (c:C {id: $id}) SET c.n = c.n + $by",
                        Map.of("id", update.counter(), "by", update.difference()));
                own.add(update);
            } else if (action == 4 || names.size() < 3) {
                session.createBranch("b" + step);
                model.put("b" + step, new HashSet<>(own));
            } else if (action == 5 && !other.equals("main") && !other.equals(name)) {
                session.deleteBranch(other);
                model.remove(other);
            } else if (!other.equals(name)) {
                assertThat(session.merge(other))
                        .as("%s", trace)
                        .isInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
                own.addAll(Objects.requireNonNull(model.get(other)));
            }
            for (Row row : session.run("MATCH (c:C) RETURN c.id AS id, c.n AS n")) {
                assertThat(row.get("n", Long.class))
                        .as("%s", trace)
                        .isEqualTo(
                                own.stream()
                                        .filter(each -> each.counter() == row.get("id", Long.class))
                                        .mapToLong(Update::difference)
                                        .sum());
            }
        }
    }

    private static Session open(Session session) {
        session.applySchema("open\nnode C { n: Any? @merge(sum) }");
        return session;
    }
}
