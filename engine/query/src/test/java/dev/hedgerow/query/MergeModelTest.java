package dev.hedgerow.query;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static dev.hedgerow.query.ModelComputed.literal;
import static dev.hedgerow.query.ModelMerge.base;
import static dev.hedgerow.query.ModelMerge.best;
import static dev.hedgerow.query.ModelMerge.conflicts;
import static dev.hedgerow.query.ModelMerge.dispute;
import static dev.hedgerow.query.ModelMerge.lost;
import static dev.hedgerow.query.ModelMerge.merged;
import static dev.hedgerow.query.ModelMerge.settle;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.hedgerow.columns.CypherExpressions;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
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
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.query.ModelMerge.Version;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.simulationruntime.MemoryDisk;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Compares random histories with a model: a DAG of commits with complete states, merged like git's
 * recursive strategy. Between writes and merges, branches are deleted, created again and forked
 * from earlier commits, schemas change in every direction, earlier states are restored, commits are
 * tagged, reverted and cherry-picked, chains grow deeper than 40 and lose inner branches, releases
 * are pinned, and the retention passes. The model forgets nothing, so none of this may change the
 * result of a merge. At the end, a dump, a fork and the reopened store have the same states.
 */
@SystemTier
class MergeModelTest {
    private static final int ROWS = 5;
    private static final int BRANCHES = 5;
    private static final int STEPS = 70;
    private static final int DEEP = 40;

    @TempDir private Path folder;

    private final long seed = Seeds.next();

    @Test
    void mergesAgreeWithTheModel() {
        play(false);
    }

    /** {@code MergeEquivalenceTest} compares them with the others in every run. */
    @Test
    @LongTier
    void mergesAsBulkLoadsAgreeWithTheModel() {
        play(true);
    }

    private void play(boolean large) {
        var random = new Random(seed);
        var limits = new LoadRequest.Limits(folder, large ? -1 : 15 << 20, 2_000, 2);
        var options = StoreOptions.DEFAULT.withRetention(Duration.ZERO);
        int merged = 0;
        int refused = 0;
        var seen = new TreeSet<String>();
        for (int play = 0; play < Scale.of(600, 60); play++) {
            var environment = Environment.system();
            var disk = new MemoryDisk(environment.clock());
            String context = "seed %d play %d".formatted(seed, play);
            GraphAndModel run;
            try (Store store = Stores.open(disk.attach(), environment, options)) {
                run = new GraphAndModel(store, limits, random, context);
                run.play();
                merged += run.merged;
                refused += run.refused;
                seen.addAll(run.seen);
            }
            try (Store store = Stores.open(disk.attach(), environment, options)) {
                Graph reopened = new Graphs(store, environment).open(run.graph.id());
                assertThatCode(() -> run.checkNamed(reopened))
                        .as("%s, after a restart", context)
                        .doesNotThrowAnyException();
            }
        }
        assertThat(merged).as("seed %d", seed).isGreaterThan(100);
        assertThat(refused).as("seed %d", seed).isGreaterThan(20);
        assertThat(seen)
                .as("seed %d", seed)
                .contains(
                        "checked",
                        "converting",
                        "soft drop",
                        "obstacle",
                        "dropped write",
                        "converted side",
                        "revert",
                        "cherry-pick",
                        "revert of a schema",
                        "merged tag",
                        "left out",
                        "deep",
                        "deleted inner branch");
    }

    /** The same commits in the graph and in the model. */
    private static final class GraphAndModel {
        private final Store store;
        private final Graphs graphs;
        private final Graph graph;
        private final Queries queries;
        private final Random random;
        private final String context;
        private final Map<String, Version> heads = new TreeMap<>();
        private final Map<String, Version> tags = new TreeMap<>();
        private final Map<String, String> parents = new TreeMap<>();

        /** The release of each branch, after its predecessor. */
        private final Map<String, List<Version>> releases = new TreeMap<>();

        private final List<String> story = new ArrayList<>();
        private final Set<String> seen = new HashSet<>();
        private final Set<Integer> storedCommits = new HashSet<>();
        private final ModelBlame blame = new ModelBlame();
        private final ModelComputed computed = new ModelComputed();
        private final boolean evolves;
        private final boolean forgets;

        /** Rows are left out only in histories without reverts and cherry-picks. */
        private final boolean picks;

        private int versions;
        private int merged;
        private int refused;

        /** Whether the retention has passed, and whether a branch has an earlier fork point. */
        private boolean collected;

        private boolean forkedEarlier;

        /** A revert can drop a property, so the schema then changes in both directions. */
        private boolean picked;

        GraphAndModel(Store store, LoadRequest.Limits limits, Random random, String context) {
            this.store = store;
            this.random = random;
            this.context = context;
            evolves = random.nextInt(3) > 0;
            forgets = random.nextBoolean();
            picks = random.nextInt(4) > 0;
            var environment = Environment.system();
            graphs = new Graphs(store, environment, limits, new CypherExpressions(environment));
            graph =
                    graphs.create(
                            new CreateGraph("t", "g", ModelSchema.FIRST.text(), "g.pg", "ann"));
            store.transact(tx -> {
                var retention = Optional.of(Duration.ZERO).filter(_ -> forgets);
                Store.Scope.find(tx, graph.keys()).orElseThrow().retain(tx, retention);
                return graph;
            });
            var operations = new Operations(store, environment);
            queries = new Queries(store, graphs, operations, QueryFixture.SETTINGS, environment);
            commit("main", List.of(), Map.of());
        }

        private void commit(
                String branch, List<Version> parents, Map<String, Map<String, Object>> rows) {
            heads.put(
                    branch,
                    new Version(
                            versions++,
                            graph.head(branch),
                            parents,
                            rows,
                            ModelSchema.of(graph.schema(branch), graph)));
        }

        void play() {
            try {
                int grows = random.nextInt(10 * STEPS);
                for (int step = 0; step < STEPS; step++) {
                    String branch = one();
                    if (step == grows) {
                        grow(branch);
                    }
                    switch (random.nextInt(-6, evolves ? 28 : 24)) {
                        case -6 -> leaveOut(branch, one());
                        case -5 -> tag("t" + random.nextInt(3), branch);
                        case -4, -3 -> pick(MergeRequest.Source.REVERT, branch, branch);
                        case -2, -1 -> pick(MergeRequest.Source.CHERRY_PICK, one(), branch);
                        case 0, 1, 2 -> fork("b" + random.nextInt(BRANCHES), branch);
                        case 3, 4 -> delete(branch);
                        case 5 ->
                                change(
                                        branch,
                                        head(branch)
                                                .schema()
                                                .with(random.nextBoolean() ? "c" : "d"));
                        case 24, 25, 26 -> change(branch, head(branch).schema().changed(random));
                        case 27 -> restore(branch);
                        case 6 -> release(branch);
                        case 7 -> collect();
                        case 8, 9, 10, 11, 12, 13, 14, 15 -> merge(one(), branch);
                        default -> write(branch, Optional.empty());
                    }
                }
                collect();
                heads.keySet().forEach(this::check);
                heads.keySet().forEach(this::checkHistory);
                tags.forEach(this::checkTag);
                checkCopies();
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

        /** With the whole history, it removes only what deleted branches have discarded. */
        private void collect() {
            if (forgets) {
                story.add("the retention passes");
                var _ = store.collect();
                collected = true;
            } else {
                var _ = store.versions().compact(graph.keys(), _ -> {});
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
            fork(name, from, at);
        }

        private void fork(String name, String from, Version at) {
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

        /** Forks a chain, in which names recur because most of its branches are deleted again. */
        private void grow(String root) {
            String tip = root;
            for (int level = 0; level < 2 * DEEP; level++) {
                String next = "c" + level % 3;
                if (heads.containsKey(next) && random.nextInt(12) == 0) {
                    next = "kept" + level;
                } else if (heads.containsKey(next)) {
                    delete(next);
                }
                fork(next, tip, head(tip));
                tip = next;
                switch (random.nextInt(10)) {
                    case 0 -> merge(one(), tip);
                    case 1 -> merge(tip, one());
                    case 2 -> collect();
                    case 3 -> leaveOut(tip, one());
                    default -> write(tip, Optional.empty());
                }
            }
            if (graph.lineage(head(tip).commit()).tip().depth() > DEEP) {
                seen.add("deep");
            }
        }

        /** Creates the tag. If it exists, it is merged into the branch or deleted. */
        private void tag(String name, String branch) {
            Version tagged = tags.get(name);
            if (tagged == null) {
                story.add("tag %s as %s".formatted(branch, name));
                var request = CreateBranch.of(name, "ann").from(new ViewAddress.Head(branch));
                store.transact(tx -> {
                    graph.createTag(tx, request, "", Branch.Quota.NONE);
                    return name;
                });
                tags.put(name, head(branch));
                return;
            }
            checkTag(name, tagged);
            if (random.nextBoolean()) {
                seen.add("merged tag");
                merge(name, tagged, branch);
            } else {
                story.add("delete " + name);
                store.transact(tx -> graph.deleteTag(tx, name));
                graph.purgeDeletedBranches();
                tags.remove(name);
            }
        }

        private void checkTag(String name, Version tagged) {
            assertThat(graph.tag(name).commit()).isEqualTo(tagged.commit());
            ModelChecks.checkStored(graph, new ViewAddress.Head(name), tagged);
            checkRead(new ViewAddress.Head(name), tagged);
        }

        void checkNamed(Graph of) {
            Stream.of(heads, tags)
                    .forEach(named ->
                            named.forEach((name, version) ->
                                    ModelChecks.checkStored(
                                            of, new ViewAddress.Head(name), version)));
            if (!evolves) {
                heads.forEach((name, version) -> blame.check(of, name, version, collected));
            }
        }

        private void checkCopies() {
            Graph copy = ModelChecks.restored(store, graphs, graph);
            if (collected) {
                var _ = store.collect();
            }
            checkNamed(copy);
            for (Version each = head(one());
                    !collected && !each.parents().isEmpty();
                    each = each.parents().getFirst()) {
                ModelChecks.checkStored(copy, new ViewAddress.AtCommit(each.commit()), each);
            }
            String forked = one();
            Graph fork = ModelChecks.forked(store, graphs, graph, forked);
            ModelChecks.checkRead(queries, fork, ViewAddress.MAIN, head(forked));
        }

        private void delete(String branch) {
            if (!branch.equals("main")) {
                story.add("delete " + branch);
                graph.deleteBranch(branch);
                queries.drop(graph.id(), branch);
                heads.remove(branch);
                if (parents.containsValue(branch)) {
                    seen.add("deleted inner branch");
                }
                String parent = parents.remove(branch);
                parents.replaceAll((_, each) -> each.equals(branch) ? parent : each);
                parents.forEach(
                        (name, each) -> assertThat(graph.branch(name).parent()).contains(each));
                releases.remove(branch);
            }
        }

        /** Sometimes the branch is written and forked while its rows are checked or converted. */
        private void change(String branch, ModelSchema wanted) {
            story.add("%s (%d) gets %s".formatted(branch, versions, wanted.text()));
            Schema schema = Schemas.parse("g.pg", wanted.text());
            var plan = graph.planSchema(branch, schema, Long.MAX_VALUE).steps();
            var change =
                    store.transact(tx ->
                            graph.changeSchema(
                                    TRUSTED, tx, branch, schema, Optional.empty(), "ann"));
            if (!change.changed()) {
                return;
            }
            ModelSchema next = ModelSchema.of(graph.schema(change.version()), graph);
            assertThat(plan.stream().allMatch(step -> step.obstacles() == 0))
                    .as("%s", plan)
                    .isEqualTo(next.allows(migrated(head(branch), next).values()));
            boolean isPending = graph.schema(branch).version() != change.version();
            var calls = new int[1];
            try {
                graph.completeSchema(
                        TRUSTED,
                        branch,
                        change.version(),
                        "ann",
                        (_, _) -> {
                            if (isPending && calls[0]++ < 2 && random.nextBoolean()) {
                                interfere(branch, next);
                            }
                        });
            } catch (HedgerowException e) {
                assertThat(e.failure()).isEqualTo(Failure.SCHEMA_INVALID);
                assertThat(next.allows(migrated(head(branch), next).values()))
                        .as("%s", e)
                        .isFalse();
                graph.abandonSchema(branch, change.version());
                seen.add("obstacle");
                check(branch);
                return;
            }
            graph.dropIndexEntries(branch, change.dropped());
            graph.fillIndexes(branch, _ -> {});
            plan.forEach(step -> seen.add(step.step().category().toString()));
            commit(branch, List.of(head(branch)), migrated(head(branch), next));
            assertThat(next.allows(head(branch).rows().values())).isTrue();
            check(branch);
        }

        private static Map<String, Map<String, Object>> migrated(
                Version version, ModelSchema next) {
            return version.rowsIn(
                    new ModelSchema(version.schema().type(), next.textKey(), next.columns()));
        }

        private void interfere(String branch, ModelSchema pending) {
            if (random.nextInt(3) == 0) {
                fork("b" + random.nextInt(BRANCHES), branch);
            } else if (pending.type() == head(branch).schema().type()) {
                write(branch, Optional.of(pending));
            }
        }

        private void restore(String branch) {
            Version head = head(branch);
            Version earlier = head;
            while (random.nextInt(4) > 0 && !earlier.parents().isEmpty()) {
                earlier = earlier.parents().getFirst();
            }
            if (collected) {
                return;
            }
            story.add("%s (%d) is restored to %d".formatted(branch, versions, earlier.number()));
            var request =
                    new MergeRequest.RevertTo(
                            branch,
                            new ViewAddress.AtCommit(earlier.commit()),
                            Optional.empty(),
                            "",
                            "ann",
                            Optional.empty());
            if (!graph.revertTo(TRUSTED, request, _ -> {})
                    .orThrow()
                    .commit()
                    .equals(head.commit())) {
                graph.fillIndexes(branch, _ -> {});
                ModelSchema restored = ModelSchema.of(graph.schema(branch), graph);
                assertThat(earlier.schema().columns()).allMatch(restored::has);
                commit(branch, List.of(head), earlier.rowsIn(restored));
            }
            assertThat(head(branch).rows()).isEqualTo(earlier.rowsIn(head(branch).schema()));
            check(branch);
        }

        /** Returns one row of a branch to its merge base with another one. */
        private void leaveOut(String branch, String into) {
            if (branch.equals(into) || evolves || picked || (collected && forkedEarlier)) {
                return;
            }
            Version head = head(branch);
            var base = graph.mergeBase(branch, into);
            if (base.isEmpty()) {
                return;
            }
            String name = Integer.toString(random.nextInt(ROWS));
            story.add("%s (%d) leaves %s out against %s".formatted(branch, versions, name, into));
            Map<String, Object> row =
                    base(head(into).reach(), head.reach(), head.schema()).get("P[" + name + "]");
            var rows = new TreeMap<>(head.rows());
            rows.compute("P[" + name + "]", (_, _) -> row);
            Set<EntityKey> part = Set.of(EntityKey.NodeKey.of("P", head.schema().key(name)));
            var request =
                    new MergeRequest.RevertTo(
                            branch,
                            base.get(),
                            Optional.of(head.commit()),
                            "",
                            "ann",
                            Optional.empty(),
                            Optional.of(part),
                            false,
                            false);
            if (!graph.revertTo(TRUSTED, request, _ -> {})
                    .orThrow()
                    .commit()
                    .equals(head.commit())) {
                commit(branch, List.of(head), rows);
                blame.restored(
                        head(branch), best(head(into).reach(), head.reach()).iterator().next());
                seen.add("left out");
            }
            assertThat(head(branch).rows()).isEqualTo(rows);
            check(branch);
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
            queries.locks().release(claim);
            check(branch);
        }

        /** Writes with Cypher, which begins at the head and its schema whatever is released. */
        private void write(String branch, Optional<ModelSchema> pending) {
            Version head = head(branch);
            ModelSchema schema = head.schema();
            var rows = new TreeMap<>(head.rows());
            String name = Integer.toString(random.nextInt(ROWS));
            String key = "P[" + name + "]";
            Map<String, Object> before = rows.get(key);
            var after = new TreeMap<String, Object>(before == null ? Map.of() : before);
            String cypher = "MERGE (p:P {name: %s})".formatted(literal(schema.key(name)));
            boolean deletes = before != null && random.nextInt(4) == 0;
            if (deletes) {
                cypher += " DELETE p";
                rows.remove(key);
            } else {
                int chosen = random.nextInt(Math.max(1, schema.columns().size()));
                for (ModelSchema.Column column : schema.columns()) {
                    if (schema.columns().indexOf(column) == chosen
                            || (before == null
                                    && (column.required() || column.name().equals("c")))) {
                        Object value =
                                column.text() && random.nextInt(8) == 0
                                        ? "x"
                                        : column.value(random.nextInt(4));
                        boolean computes = !evolves && !picks && random.nextBoolean();
                        cypher += ModelComputed.assignment(column.name(), value, computes);
                        after.put(column.name(), value);
                    }
                }
                rows.put(key, after);
            }
            story.add("%s (%d): %s".formatted(branch, versions, cypher));
            var author = new WriteAccess.Author(TRUSTED, "ann", "", Optional.empty());
            try {
                var _ =
                        QueryFixture.autoCommit(
                                queries,
                                graph,
                                new ViewAddress.Head(branch),
                                ModelChecks.request(cypher),
                                _ -> author);
            } catch (HedgerowException e) {
                var refusedState = new Version(-1, head.commit(), List.of(head), rows, schema);
                assertThat(
                                schema.allows(rows.values())
                                        && pending.stream()
                                                .allMatch(next ->
                                                        next.allows(
                                                                refusedState
                                                                        .rowsIn(next)
                                                                        .values())))
                        .as("%s", e)
                        .isFalse();
                return;
            }
            assertThat(schema.allows(rows.values())).isTrue();
            if (!rows.equals(head.rows())) {
                commit(branch, List.of(head), rows);
                computed.record(head(branch), key, cypher);
                if (!deletes) {
                    pending.ifPresent(next ->
                            assertThat(
                                            next.allows(
                                                    List.of(
                                                            schema.convert(
                                                                    after, next, _ -> false))))
                                    .isTrue());
                }
            }
        }

        /** The store has the head of the branch, and Cypher reads its release. */
        private void check(String branch) {
            var address = new ViewAddress.Head(branch);
            ModelChecks.checkStored(graph, address, head(branch));
            checkRead(address, releases.getOrDefault(branch, List.of(head(branch))).getLast());
        }

        /**
         * Every readable commit has its own schema and rows, from whichever version it is derived.
         */
        private void checkHistory(String branch) {
            var commits = new ArrayList<>(List.of(head(branch)));
            while (!commits.getLast().parents().isEmpty()) {
                commits.add(commits.getLast().parents().getFirst());
            }
            Collections.shuffle(commits, random);
            for (Version each : commits) {
                if (!store.oldestReadable().isAfter(each.commit())) {
                    var address = new ViewAddress.AtCommit(each.commit());
                    if (storedCommits.add(each.number())) {
                        ModelChecks.checkStored(graph, address, each);
                    }
                    checkRead(address, each);
                }
            }
        }

        private void checkRead(ViewAddress address, Version version) {
            ModelChecks.checkRead(queries, graph, address, version);
        }

        private void merge(String from, String into) {
            if (!from.equals(into)) {
                merge(from, head(from), into);
            }
        }

        private void merge(String from, Version theirs, String into) {
            story.add("merge %s into %s (%d)".formatted(from, into, versions));
            Version ours = head(into);
            merge(
                    MergeRequest.of(from, into, "ann"),
                    theirs,
                    schema -> base(ours.reach(), theirs.reach(), schema));
        }

        /** Reverts or repeats a commit in the log of a branch. */
        private void pick(MergeRequest.Source source, String from, String into) {
            Version commit = head(from);
            while (random.nextInt(3) > 0 && !commit.parents().isEmpty()) {
                commit = commit.parents().getFirst();
            }
            if (collected || !picks || commit.parents().isEmpty()) {
                return;
            }
            story.add("%s %d on %s (%d)".formatted(source.verb(), commit.number(), into, versions));
            boolean reverts = source == MergeRequest.Source.REVERT;
            Version before = commit.parents().getFirst();
            Version ours = head(into);
            merge(
                    MergeRequest.of(commit.commit().toString(), into, "ann").source(source),
                    reverts ? before : commit,
                    (reverts ? commit : before)::rowsIn);
            if (!head(into).equals(ours)) {
                seen.add(
                        source.verb()
                                + (head(into).schema().equals(ours.schema())
                                        ? ""
                                        : " of a schema"));
            }
            if (reverts && commit.equals(ours) && !head(into).equals(ours)) {
                assertThat(head(into).schema().columns())
                        .hasSameElementsAs(before.schema().columns());
                assertThat(head(into).rows()).isEqualTo(before.rows());
            }
        }

        /**
         * @param base its rows in a schema
         */
        private void merge(
                MergeRequest asked,
                Version theirs,
                Function<ModelSchema, Map<String, Map<String, Object>>> base) {
            String into = asked.into();
            Version ours = head(into);
            boolean isPick = asked.source() != MergeRequest.Source.BRANCH;
            picked |= isPick;
            MergePreview preview;
            try {
                preview = graph.previewMerge(asked, MergePreview.Page.FIRST);
            } catch (HedgerowException e) {
                // a fork from the past can have a base that nothing has protected
                if ((e.failure() == Failure.HISTORY_GONE && collected && forkedEarlier)
                        || ((evolves || picked)
                                && String.valueOf(e.getMessage())
                                        .matches(".*(' both |builds on a schema).*"))) {
                    return;
                }
                throw e;
            }
            ModelSchema schema = ModelSchema.of(preview.schema(), graph);
            var rows = merged(base.apply(schema), ours.rowsIn(schema), theirs.rowsIn(schema));
            computed.dispute(
                    rows, base.apply(schema), List.of(ours, theirs), schema, collected, preview);
            Set<String> lostHere = lost(ours, base.apply(ours.schema()), schema);
            Set<String> lostThere = lost(theirs, base.apply(theirs.schema()), schema);
            var found = new TreeSet<>(preview.conflicts().stream().map(MergeConflict::id).toList());
            if (collected && best(ours.reach(), theirs.reach()).size() > 1) {
                if (evolves || picked) {
                    return;
                }
                // the base of several bases can be gone: then what they dispute is a conflict
                preview.conflicts().forEach(conflict -> dispute(rows, conflict));
            }
            Set<String> expected =
                    Stream.of(conflicts(rows), lostHere, lostThere)
                            .flatMap(Set::stream)
                            .collect(Collectors.toSet());
            assertThat(found).hasSameElementsAs(expected);
            MergeRequest request = asked;
            boolean take = random.nextBoolean();
            if (!found.isEmpty()) {
                refused++;
                assertThat(graph.merge(TRUSTED, request)).isInstanceOf(Conflicts.class);
                story.add(found + " settled by " + (take ? "theirs" : "ours"));
                request =
                        request.otherwise(
                                take
                                        ? new MergeRequest.Resolution.Theirs()
                                        : new MergeRequest.Resolution.Ours());
                settle(rows, (take ? theirs : ours).rowsIn(schema));
            }
            if (!lostHere.isEmpty() || !lostThere.isEmpty()) {
                seen.add("dropped write");
            }
            if (schema.allows(rows.values()) && (take ? lostThere : lostHere).isEmpty()) {
                merge(request, isPick ? List.of(ours) : List.of(ours, theirs), rows);
            } else {
                assertThat(graph.merge(TRUSTED, request)).isInstanceOf(MergeOutcome.Rejected.class);
            }
            check(into);
        }

        private void merge(
                MergeRequest request, List<Version> sides, Map<String, Map<String, Object>> rows) {
            String into = request.into();
            MergeOutcome outcome = graph.merge(TRUSTED, request);
            assertThat(outcome).isInstanceOfAny(Merged.class, UpToDate.class);
            if (outcome instanceof Merged) {
                merged++;
                graph.fillIndexes(into, _ -> {});
                commit(into, sides, rows);
                for (ModelSchema.Column column : head(into).schema().columns()) {
                    if (column.source() != null
                            && !sides.stream().allMatch(side -> side.schema().has(column))) {
                        seen.add("converted side");
                    }
                }
                if (!evolves && !picked) {
                    sides.forEach(side ->
                            assertThat(side.schema().columns()).allMatch(head(into).schema()::has));
                }
            }
            assertThat(head(into).rows()).isEqualTo(rows);
        }
    }
}
