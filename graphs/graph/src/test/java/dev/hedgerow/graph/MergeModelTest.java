package dev.hedgerow.graph;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.MergeOutcome.Conflicts;
import dev.hedgerow.graph.MergeOutcome.Merged;
import dev.hedgerow.graph.MergeOutcome.UpToDate;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares random writes and merges between several branches with a model: a graph of commits with
 * complete states, merged like git's recursive strategy.
 */
class MergeModelTest {
    private static final String SCHEMA = "node P { name: String @key  a: I32?  b: I32? }";
    private static final int ROWS = 5;
    private static final Object UNSETTLED = "unsettled";

    @TempDir private Path folder;

    private final long seed = Seeds.next();

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void mergesAgreeWithTheModel(boolean large) {
        var random = new Random(seed);
        var limits = new LoadRequest.Limits(folder, large ? -1 : 15 << 20, 2_000);
        int merged = 0;
        int refused = 0;
        for (int play = 0; play < Scale.of(40, 40); play++) {
            Path store = folder.resolve("play" + play);
            try (var test = new TestGraph(StoreKind.MEMORY, store, SCHEMA, limits)) {
                var run = new GraphAndModel(test, random, "seed %d play %d".formatted(seed, play));
                run.play();
                merged += run.merged;
                refused += run.refused;
            }
        }
        assertThat(merged).as("seed %d", seed).isGreaterThan(100);
        assertThat(refused).as("seed %d", seed).isGreaterThan(20);
    }

    /** A commit of the model. Rows by key, with their values by property. */
    private record Version(
            int number, List<Version> parents, Map<String, Map<String, Object>> rows) {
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
        private final TestGraph test;
        private final Random random;
        private final String context;
        private final Map<String, Version> heads = new TreeMap<>();
        private final List<String> story = new ArrayList<>();
        private int versions;
        private int merged;
        private int refused;

        GraphAndModel(TestGraph test, Random random, String context) {
            this.test = test;
            this.random = random;
            this.context = context;
            heads.put("main", version(List.of(), Map.of()));
        }

        private Version version(List<Version> parents, Map<String, Map<String, Object>> rows) {
            return new Version(versions++, parents, rows);
        }

        void play() {
            try {
                for (int step = 0; step < 50; step++) {
                    int what = random.nextInt(10);
                    if (what == 0 && heads.size() < 5) {
                        fork("b" + heads.size());
                    } else if (what < 5 && heads.size() > 1) {
                        merge(one(), one());
                    } else {
                        write(one());
                    }
                }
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

        private void fork(String name) {
            String from = one();
            story.add("fork %s from %s".formatted(name, from));
            test.graph.createBranch(CreateBranch.of(name, "ann").from(new ViewAddress.Head(from)));
            heads.put(name, head(from));
        }

        private void write(String branch) {
            var rows = new TreeMap<>(head(branch).rows());
            String key = "P[p" + random.nextInt(ROWS) + "]";
            String name = key.substring(2, key.length() - 1);
            Map<String, Object> before = rows.get(key);
            if (before != null && random.nextInt(4) == 0) {
                story.add("%s deletes %s".formatted(branch, key));
                test.commitTo(branch, test.node(RowOperation.DELETE, "P", "name", name));
                rows.remove(key);
            } else {
                String property = random.nextBoolean() ? "a" : "b";
                int value = random.nextInt(4);
                story.add("%s sets %s.%s = %d".formatted(branch, key, property, value));
                test.commitTo(
                        branch, test.node(RowOperation.MERGE, "P", "name", name, property, value));
                var after = new TreeMap<String, Object>(before == null ? Map.of() : before);
                after.put("name", name);
                after.put(property, value);
                rows.put(key, after);
            }
            if (!rows.equals(head(branch).rows())) {
                heads.put(branch, version(List.of(head(branch)), rows));
            }
        }

        private void merge(String from, String into) {
            if (from.equals(into)) {
                return;
            }
            Version ours = head(into);
            Version theirs = head(from);
            var conflicts = new TreeSet<String>();
            var rows = merged(base(ours.reach(), theirs.reach()), ours.rows(), theirs.rows());
            rows.forEach((key, row) ->
                    row.forEach((property, value) -> {
                        if (value.equals(UNSETTLED)) {
                            conflicts.add(property.isEmpty() ? key : key + "." + property);
                        }
                    }));
            story.add("merge %s into %s: %s".formatted(from, into, conflicts));
            var request = MergeRequest.of(from, into, "ann");
            MergePreview preview = test.graph.previewMerge(from, into);
            assertThat(preview.conflicts())
                    .extracting(MergeConflict::id)
                    .containsExactlyInAnyOrderElementsOf(conflicts);
            MergeOutcome outcome = test.graph.merge(request);
            if (!conflicts.isEmpty()) {
                refused++;
                assertThat(outcome).isInstanceOf(Conflicts.class);
                boolean take = random.nextBoolean();
                story.add("settled by " + (take ? "theirs" : "ours"));
                var settled =
                        request.otherwise(
                                take
                                        ? new MergeRequest.Resolution.Theirs()
                                        : new MergeRequest.Resolution.Ours());
                outcome = test.graph.merge(settled);
                settle(rows, take ? theirs.rows() : ours.rows());
            }
            assertThat(outcome).isInstanceOfAny(Merged.class, UpToDate.class);
            if (outcome instanceof Merged) {
                merged++;
                heads.put(into, version(List.of(ours, theirs), rows));
            }
            var state = new TreeMap<String, String>();
            rows.forEach((key, row) -> state.put(key, new TreeMap<>(row).toString()));
            assertThat(test.state(into)).isEqualTo(state);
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

        /** The best common ancestors of two sets of commits, merged with each other. */
        private static Map<String, Map<String, Object>> base(Set<Version> one, Set<Version> other) {
            var common = new HashSet<>(one);
            common.retainAll(other);
            List<Version> best =
                    common.stream()
                            .filter(version ->
                                    common.stream()
                                            .noneMatch(o ->
                                                    !o.equals(version)
                                                            && o.reach().contains(version)))
                            .sorted(Comparator.comparingInt(Version::number).reversed())
                            .toList();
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
