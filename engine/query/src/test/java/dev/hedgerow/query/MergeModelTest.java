package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.Graphs.CreateGraph;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergeOutcome.Conflicts;
import dev.hedgerow.graph.MergeOutcome.Merged;
import dev.hedgerow.graph.MergeOutcome.UpToDate;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares random histories with a model: a DAG of commits with complete states, merged like git's
 * recursive strategy. Between writes and merges, branches are deleted, created again and forked
 * from earlier commits, schemas change, releases are pinned, and the retention passes. The model
 * forgets nothing, so none of this may change the result of a merge.
 */
class MergeModelTest {
    private static final int ROWS = 5;
    private static final int BRANCHES = 5;
    private static final int STEPS = 70;
    private static final Object UNSETTLED = "unsettled";

    /** Properties that branches add on their own, in any order. */
    private static final Map<String, String> ADDED = Map.of("c", "I64 @default(1)", "d", "I64?");

    @TempDir private Path folder;

    private final long seed = Seeds.next();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergesAgreeWithTheModel(boolean large) {
        var random = new Random(seed);
        var limits = new LoadRequest.Limits(folder, large ? -1 : 15 << 20, 2_000);
        var options = StoreOptions.DEFAULT.withRetention(Duration.ZERO);
        int merged = 0;
        int refused = 0;
        for (int play = 0; play < Scale.of(600, 60); play++) {
            var environment = Environment.system();
            var disk = new MemoryDisk(environment.clock());
            try (Store store = Stores.open(disk.attach(), environment, options)) {
                String context = "seed %d play %d".formatted(seed, play);
                var run = new GraphAndModel(store, limits, random, context);
                run.play();
                merged += run.merged;
                refused += run.refused;
            }
        }
        assertThat(merged).as("seed %d", seed).isGreaterThan(100);
        assertThat(refused).as("seed %d", seed).isGreaterThan(20);
    }

    private static String schema(Collection<String> added) {
        return added.stream()
                .map(name -> name + ": " + ADDED.get(name))
                .collect(
                        Collectors.joining(
                                " ", "node P { name: String @key a: I64? b: I64? ", " }"));
    }

    /**
     * A commit of the model.
     *
     * @param rows by key, with their values by property; also defaults of properties not yet added
     * @param added the added properties of its schema
     */
    private record Version(
            int number,
            CommitTimestamp commit,
            List<Version> parents,
            Map<String, Map<String, Object>> rows,
            Set<String> added) {
        Set<Version> reach() {
            var reach = new HashSet<Version>();
            var open = new ArrayList<>(List.of(this));
            while (!open.isEmpty()) {
                Version next = open.removeLast();
                if (reach.add(next)) {
                    open.addAll(next.parents());
                }
            }
            return reach;
        }

        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Version version && version.number == number;
        }

        @Override
        public int hashCode() {
            return number;
        }
    }

    /** The same commits in the graph and in the model. */
    private static final class GraphAndModel {
        private final Store store;
        private final Graph graph;
        private final Queries queries;
        private final Random random;
        private final String context;
        private final Map<String, Version> heads = new TreeMap<>();
        private final Map<String, String> parents = new TreeMap<>();

        /** The release of each branch, after its predecessor. */
        private final Map<String, List<Version>> releases = new TreeMap<>();

        private final List<String> story = new ArrayList<>();
        private int versions;
        private int merged;
        private int refused;

        /** Whether the retention has passed, and whether a branch has an earlier fork point. */
        private boolean collected;

        private boolean forkedEarlier;

        GraphAndModel(Store store, LoadRequest.Limits limits, Random random, String context) {
            this.store = store;
            this.random = random;
            this.context = context;
            var environment = Environment.system();
            var graphs = new Graphs(store, environment, limits);
            graph = graphs.create(new CreateGraph("t", "g", schema(Set.of()), "g.pg", "ann"));
            store.transact(tx -> {
                Store.Scope.find(tx, graph.keys())
                        .orElseThrow()
                        .retain(tx, Optional.of(Duration.ZERO));
                return graph;
            });
            var operations = new Operations(store, environment);
            queries = new Queries(store, graphs, operations, QueryFixture.SETTINGS, environment);
            commit("main", List.of(), Map.of(), Set.of());
        }

        private void commit(
                String branch,
                List<Version> parents,
                Map<String, Map<String, Object>> rows,
                Set<String> added) {
            heads.put(branch, new Version(versions++, graph.head(branch), parents, rows, added));
        }

        void play() {
            boolean forgets = random.nextBoolean();
            try {
                for (int step = 0; step < STEPS; step++) {
                    String branch = one();
                    switch (random.nextInt(24)) {
                        case 0, 1, 2 -> fork("b" + random.nextInt(BRANCHES), branch);
                        case 3, 4 -> delete(branch);
                        case 5 -> addProperty(branch);
                        case 6 -> release(branch);
                        case 7 -> collect(forgets);
                        case 8, 9, 10, 11, 12, 13, 14, 15 -> merge(one(), branch);
                        default -> write(branch);
                    }
                }
                heads.keySet().forEach(this::check);
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError(context + "\n" + String.join("\n", story), e);
            }
        }

        private String one() {
            return List.copyOf(heads.keySet()).get(random.nextInt(heads.size()));
        }

        private Version head(String branch) {
            return Objects.requireNonNull(heads.get(branch));
        }

        private void collect(boolean forgets) {
            if (forgets) {
                story.add("the retention passes");
                var _ = store.collect();
                collected = true;
            }
        }

        private void fork(String name, String from) {
            if (heads.containsKey(name)) {
                return;
            }
            Version at = head(from);
            while (random.nextInt(4) == 0 && !at.parents().isEmpty()) {
                at = at.parents().getFirst();
            }
            boolean earlier = !at.equals(head(from));
            if (earlier && store.oldestReadable().isAfter(at.commit())) {
                return;
            }
            story.add("fork %s from %s at %d".formatted(name, from, at.number()));
            ViewAddress address =
                    earlier
                            ? new ViewAddress.AtTimestamp(from, at.commit())
                            : new ViewAddress.Head(from);
            graph.createBranch(CreateBranch.of(name, "ann").from(address));
            forkedEarlier |= earlier;
            heads.put(name, at);
            parents.put(name, from);
            check(name);
        }

        private void delete(String branch) {
            if (!branch.equals("main") && !parents.containsValue(branch)) {
                story.add("delete " + branch);
                graph.deleteBranch(branch);
                queries.drop(graph.id(), branch);
                heads.remove(branch);
                parents.remove(branch);
                releases.remove(branch);
            }
        }

        private void addProperty(String branch) {
            Version head = head(branch);
            var added = new TreeSet<>(head.added());
            if (added.add(random.nextBoolean() ? "c" : "d")) {
                story.add("%s has the properties %s".formatted(branch, added));
                Schema schema = Schemas.parse("g.pg", schema(added));
                store.transact(
                        tx -> graph.changeSchema(tx, branch, schema, Optional.empty(), "ann"));
                commit(branch, List.of(head), head.rows(), added);
            }
        }

        private void release(String branch) {
            List<Version> known = releases.getOrDefault(branch, List.of());
            LockClaim claim =
                    queries.locks().acquire(graph.id(), "test", MaterializationLocks.LEASE);
            if (known.size() == 2 && random.nextBoolean()) {
                story.add("roll back " + branch);
                store.transact(tx -> queries.releases().rollback(tx, graph, branch, claim, "ann"));
                releases.put(branch, known.reversed());
            } else if (known.isEmpty() || !known.getLast().equals(head(branch))) {
                story.add("release " + branch);
                var deadline = Environment.system().clock().deadline(Duration.ofMinutes(1));
                var version = queries.releases().prepare(graph, branch, Optional.empty(), deadline);
                store.transact(
                        tx -> queries.releases().promote(tx, graph, branch, version, claim, "ann"));
                releases.put(
                        branch,
                        known.isEmpty()
                                ? List.of(head(branch))
                                : List.of(known.getLast(), head(branch)));
            }
            check(branch);
        }

        /** Writes with Cypher, which begins at the head and its schema whatever is released. */
        private void write(String branch) {
            Version head = head(branch);
            var rows = new TreeMap<>(head.rows());
            String name = "p" + random.nextInt(ROWS);
            String key = "P[" + name + "]";
            Map<String, Object> before = rows.get(key);
            String cypher;
            if (before != null && random.nextInt(4) == 0) {
                cypher = "MATCH (p:P {name: '%s'}) DELETE p".formatted(name);
                rows.remove(key);
            } else {
                var properties = new ArrayList<>(List.of("a", "b"));
                properties.addAll(head.added());
                String property = properties.get(random.nextInt(properties.size()));
                long value = random.nextInt(4);
                cypher = "MERGE (p:P {name: '%s'}) SET p.%s = %d".formatted(name, property, value);
                var after =
                        new TreeMap<String, Object>(
                                before == null ? Map.of("name", name, "c", 1L) : before);
                after.put(property, value);
                rows.put(key, after);
            }
            story.add("%s (%d): %s".formatted(branch, versions, cypher));
            var author = new WriteAccess.Author("ann", "", Optional.empty());
            var _ = queries.run(graph, new ViewAddress.Head(branch), request(cypher), _ -> author);
            if (!rows.equals(head.rows())) {
                commit(branch, List.of(head), rows, head.added());
            }
        }

        private static QueryRequest request(String cypher) {
            return new QueryRequest(
                    cypher, Map.of(), Optional.empty(), QueryRequest.Limits.INTERACTIVE);
        }

        /** The store has the head of the branch, and Cypher reads its release. */
        private void check(String branch) {
            var address = new ViewAddress.Head(branch);
            var stored = new ArrayList<Object>();
            try (GraphView view = graph.view(address)) {
                assertThat(view.schema().version()).isEqualTo(graph.schema(branch).version());
                for (Node node : view.nodes(view.schema().node("P").orElseThrow())) {
                    var values = new HashMap<>(node.properties());
                    values.values().removeIf(Objects::isNull);
                    stored.add(values);
                }
                assertThat(view.schema().node("P").orElseThrow().properties())
                        .hasSize(3 + head(branch).added().size());
            }
            assertThat(stored).as(branch).isEqualTo(visible(head(branch)));
            Version released = releases.getOrDefault(branch, List.of(head(branch))).getLast();
            var read = request("MATCH (p:P) RETURN properties(p) ORDER BY p.name");
            assertThat(queries.run(graph, address, read).rows())
                    .as("readers of " + branch)
                    .<Object>map(row -> row.getFirst())
                    .isEqualTo(visible(released));
        }

        private static List<Map<String, Object>> visible(Version version) {
            var rows = new ArrayList<Map<String, Object>>();
            for (Map<String, Object> row : version.rows().values()) {
                var values = new HashMap<>(row);
                values.keySet()
                        .removeIf(
                                name -> ADDED.containsKey(name) && !version.added().contains(name));
                rows.add(values);
            }
            return rows;
        }

        private void merge(String from, String into) {
            if (from.equals(into)) {
                return;
            }
            Version ours = head(into);
            Version theirs = head(from);
            var rows = merged(base(ours.reach(), theirs.reach()), ours.rows(), theirs.rows());
            story.add("merge %s into %s (%d): %s".formatted(from, into, versions, conflicts(rows)));
            MergePreview preview;
            try {
                preview = graph.previewMerge(from, into);
            } catch (HedgerowException e) {
                // a fork from the past can have a base that nothing has protected
                if (e.failure() == Failure.HISTORY_GONE && collected && forkedEarlier) {
                    return;
                }
                throw e;
            }
            List<String> found = preview.conflicts().stream().map(MergeConflict::id).toList();
            if (collected && best(ours.reach(), theirs.reach()).size() > 1) {
                // the base of several bases can be gone: then what they dispute is a conflict
                preview.conflicts().forEach(conflict -> dispute(rows, conflict));
            }
            assertThat(found).containsExactlyInAnyOrderElementsOf(conflicts(rows));
            var request = MergeRequest.of(from, into, "ann");
            MergeOutcome outcome = graph.merge(request);
            if (!found.isEmpty()) {
                refused++;
                assertThat(outcome).isInstanceOf(Conflicts.class);
                boolean take = random.nextBoolean();
                story.add("settled by " + (take ? "theirs" : "ours"));
                outcome =
                        graph.merge(
                                request.otherwise(
                                        take
                                                ? new MergeRequest.Resolution.Theirs()
                                                : new MergeRequest.Resolution.Ours()));
                settle(rows, take ? theirs.rows() : ours.rows());
            }
            assertThat(outcome).isInstanceOfAny(Merged.class, UpToDate.class);
            if (outcome instanceof Merged) {
                merged++;
                var added = new TreeSet<>(ours.added());
                added.addAll(theirs.added());
                commit(into, List.of(ours, theirs), rows, added);
            }
            assertThat(head(into).rows()).isEqualTo(rows);
            check(into);
        }

        private static void dispute(Map<String, Map<String, Object>> rows, MergeConflict conflict) {
            rows.computeIfAbsent(conflict.entity().toString(), _ -> new TreeMap<>())
                    .put(conflict.property().orElse(""), UNSETTLED);
        }

        private static Set<String> conflicts(Map<String, Map<String, Object>> rows) {
            var conflicts = new TreeSet<String>();
            rows.forEach((key, row) ->
                    row.forEach((property, value) -> {
                        if (value.equals(UNSETTLED)) {
                            conflicts.add(property.isEmpty() ? key : key + "." + property);
                        }
                    }));
            return conflicts;
        }

        private static void settle(
                Map<String, Map<String, Object>> rows, Map<String, Map<String, Object>> side) {
            for (String key : List.copyOf(rows.keySet())) {
                Map<String, Object> row = Objects.requireNonNull(rows.get(key));
                Map<String, Object> requested = side.get(key);
                if (row.containsKey("")) {
                    if (requested == null) {
                        rows.remove(key);
                    } else {
                        rows.put(key, requested);
                    }
                    continue;
                }
                for (String property : List.copyOf(row.keySet())) {
                    if (Objects.equals(row.get(property), UNSETTLED)) {
                        Object value = requested == null ? null : requested.get(property);
                        if (value == null) {
                            row.remove(property);
                        } else {
                            row.put(property, value);
                        }
                    }
                }
            }
        }

        /** The best common ancestors of two sets of commits, newest first. */
        private static List<Version> best(Set<Version> one, Set<Version> other) {
            var common = new HashSet<>(one);
            common.retainAll(other);
            var best = new HashSet<>(common);
            common.forEach(version -> version.parents().forEach(best::remove));
            return best.stream()
                    .sorted(Comparator.comparingInt(Version::number).reversed())
                    .toList();
        }

        /** The best common ancestors, merged with each other. */
        private static Map<String, Map<String, Object>> base(Set<Version> one, Set<Version> other) {
            List<Version> best = best(one, other);
            Map<String, Map<String, Object>> rows = best.getFirst().rows();
            Set<Version> reach = best.getFirst().reach();
            for (Version next : best.subList(1, best.size())) {
                rows = merged(base(reach, next.reach()), rows, next.rows());
                reach = new HashSet<>(reach);
                reach.addAll(next.reach());
            }
            return rows;
        }

        private static Map<String, Map<String, Object>> merged(
                Map<String, Map<String, Object>> base,
                Map<String, Map<String, Object>> ours,
                Map<String, Map<String, Object>> theirs) {
            var merged = new TreeMap<String, Map<String, Object>>();
            Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
                    .forEach(key -> {
                        var row = mergedRow(base.get(key), ours.get(key), theirs.get(key));
                        if (row != null) {
                            merged.put(key, new TreeMap<>(row));
                        }
                    });
            return merged;
        }

        private static @Nullable Map<String, Object> mergedRow(
                @Nullable Map<String, Object> base,
                @Nullable Map<String, Object> ours,
                @Nullable Map<String, Object> theirs) {
            if (Objects.equals(ours, theirs) || Objects.equals(theirs, base)) {
                return ours;
            }
            if (Objects.equals(ours, base)) {
                return theirs;
            }
            if (ours == null || theirs == null) {
                var row = new TreeMap<String, Object>(ours == null ? theirs : ours);
                row.put("", UNSETTLED);
                return row;
            }
            var row = new TreeMap<String, Object>();
            Stream.concat(ours.keySet().stream(), theirs.keySet().stream())
                    .forEach(property -> {
                        Object before = base == null ? null : base.get(property);
                        Object our = ours.get(property);
                        Object their = theirs.get(property);
                        Object value =
                                Objects.equals(our, their) || Objects.equals(their, before)
                                        ? our
                                        : Objects.equals(our, before) ? their : UNSETTLED;
                        if (value != null) {
                            row.put(property, value);
                        }
                    });
            return row;
        }
    }
}
