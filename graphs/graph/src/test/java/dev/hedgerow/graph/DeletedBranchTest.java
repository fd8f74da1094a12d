package dev.hedgerow.graph;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.EntityKey.NodeKey;
import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Store;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A deleted branch gives back the space of what nothing reads, and nothing else. */
@AlsoReplicated
final class DeletedBranchTest {
    private static final Pattern MARKER = Pattern.compile("<([\\w.]+)>");
    private static final List<String> PEOPLE = List.of("ann", "bob", "cy");

    @TempDir Path folder;

    private final long seed = Seeds.next();

    private static CommitTimestamp write(TestGraph test, String branch, String marker) {
        return test.commitTo(branch, test.person("ann", "city", "<" + marker + ">")).commit();
    }

    private static void fork(TestGraph test, String name, String from) {
        test.graph.createBranch(CreateBranch.of(name, "ann").from(new ViewAddress.Head(from)));
    }

    private static void merge(TestGraph test, String from, String into) {
        var request =
                MergeRequest.of(from, into, "ann").otherwise(new MergeRequest.Resolution.Theirs());
        assertThat(test.graph.merge(TRUSTED, request))
                .isInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
    }

    /** The markers in all stored versions of a graph. */
    private static Set<String> stored(Store store, Graph graph) {
        var markers = new TreeSet<String>();
        for (Store.Version each : store.versions().scan(graph.keys(), CommitTimestamp.MAX)) {
            MARKER.matcher(
                            new String(
                                    each.value().orElse(new byte[0]), StandardCharsets.ISO_8859_1))
                    .results()
                    .map(found -> found.group(1))
                    .filter(found -> found.length() > 2)
                    .forEach(markers::add);
        }
        return markers;
    }

    private static Set<String> collected(TestGraph test) {
        var _ = test.store.collect();
        return stored(test.store, test.graph);
    }

    @EveryStore
    void unmergedBranchLeavesNothingOnceItsTagAndItsReaderAreGone(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            write(test, Branch.MAIN, "main");
            fork(test, "trial", Branch.MAIN);
            write(test, "trial", "tagged");
            test.tag("tag", new ViewAddress.Head("trial"));
            // the fork point of another branch protects the whole graph at a time when both exist
            fork(test, "other", Branch.MAIN);
            test.graph.deleteBranch("trial");
            assertThat(collected(test)).contains("tagged");

            try (GraphView reader = test.graph.view(new ViewAddress.Head("tag"))) {
                test.store.transact(tx -> test.graph.deleteTag(tx, "tag"));
                test.graph.purgeDeletedBranches();
                Graph copy = test.loadDump("copy", test.dump(test.graph));
                assertThat(stored(test.store, copy)).containsExactly("main");
                assertThat(collected(test)).contains("tagged");
                assertThat(TestGraph.state(reader).toString()).contains("<tagged>");
            }

            assertThat(collected(test)).containsExactly("main");
        }
    }

    @EveryStore
    void mergedBranchKeepsWhatItsHolderHasUntilThatIsDeleted(StoreKind kind) {
        try (var test = new TestGraph(kind, folder)) {
            fork(test, "team", Branch.MAIN);
            fork(test, "agent", Branch.MAIN);
            write(test, "agent", "first");
            write(test, "agent", "second");
            merge(test, "agent", "team");
            write(test, "agent", "unmerged");
            test.graph.deleteBranch("agent");

            assertThat(collected(test)).containsExactly("first", "second");
            assertThat(
                            test.graph
                                    .history(
                                            "team",
                                            NodeKey.of("Person", "ann"),
                                            Optional.empty(),
                                            9)
                                    .getFirst()
                                    .merged())
                    .hasSize(2);

            test.graph.deleteBranch("team");
            assertThat(collected(test)).isEmpty();
        }
    }

    @Test
    void branchesThatHaveMergedOnlyEachOtherGoTogether() {
        try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
            List<String> names = List.of("one", "two", "three");
            names.forEach(name -> fork(test, name, Branch.MAIN));
            for (String from : names) {
                write(test, from, from);
                names.stream()
                        .filter(into -> !into.equals(from))
                        .forEach(into -> merge(test, from, into));
            }

            names.forEach(test.graph::deleteBranch);

            assertThat(collected(test)).isEmpty();
        }
    }

    @Test
    void collectionChangesNoAnswerAndFreesWhatNeverReachedMain() {
        var random = new Random(seed);
        int freed = 0;
        for (int play = 0; play < Scale.of(100, 10); play++) {
            try (var test = new TestGraph(StoreKind.MEMORY, folder)) {
                var run = new Play(test, random);
                try {
                    freed += run.play();
                } catch (AssertionError | RuntimeException e) {
                    throw new AssertionError(
                            "seed %d play %d: %s".formatted(seed, play, run.story), e);
                }
            }
        }
        assertThat(freed).as("seed %d", seed).isPositive();
    }

    /** A random history. Its answers are compared before and after each garbage collection. */
    private static final class Play {
        private final TestGraph test;
        private final Random random;
        private final List<String> story = new ArrayList<>();
        private final List<String> branches = new ArrayList<>(List.of(Branch.MAIN));
        private final List<String> tags = new ArrayList<>();

        /** Each branch or tag with those that it was forked from or has merged. */
        private final Map<String, Set<String>> sources = new TreeMap<>();

        private final Set<String> written = new TreeSet<>();

        Play(TestGraph test, Random random) {
            this.test = test;
            this.random = random;
        }

        /** Returns the number of values that were freed. */
        int play() {
            for (int step = 0; step < 50; step++) {
                String branch = one(branches);
                String source = tags.isEmpty() || random.nextInt(4) > 0 ? one(branches) : one(tags);
                switch (random.nextInt(12)) {
                    case 0, 1 -> fork("branch" + step, source, branches);
                    case 2 -> fork("tag" + step, source, tags);
                    case 3, 4, 5 -> merge(source, branch);
                    case 6, 7 -> delete(source);
                    default -> write(branch, step);
                }
            }
            assertThat(answers(test.loadDump("copy", test.dump(test.graph))))
                    .isEqualTo(answers(test.graph));
            List.copyOf(tags).forEach(this::delete);
            List.copyOf(branches).reversed().forEach(this::delete);
            var reached = new HashSet<>(List.of(Branch.MAIN));
            while (reached.addAll(
                    reached.stream()
                            .flatMap(each -> sources.getOrDefault(each, Set.of()).stream())
                            .toList())) {
                story.add("reached " + reached);
            }
            Set<String> left = collected(test);
            assertThat(left)
                    .allMatch(marker -> reached.contains(marker.substring(0, marker.indexOf('.'))));
            return written.size() - left.size();
        }

        private <T> T one(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private void derive(String name, String source) {
            sources.computeIfAbsent(name, _ -> new TreeSet<>()).add(source);
        }

        private void fork(String name, String source, List<String> kind) {
            if (kind.size() == 4) {
                return;
            }
            ViewAddress at =
                    random.nextInt(3) > 0
                            ? new ViewAddress.Head(source)
                            : new ViewAddress.AtTimestamp(
                                    source, one(test.graph.log(source, Optional.empty(), 3)).id());
            story.add("%s from %s".formatted(name, at));
            if (name.startsWith("tag")) {
                test.tag(name, at);
            } else {
                test.graph.createBranch(CreateBranch.of(name, "ann").from(at));
            }
            kind.add(name);
            derive(name, source);
        }

        private void merge(String from, String into) {
            if (!from.equals(into)) {
                story.add("merge %s into %s".formatted(from, into));
                DeletedBranchTest.merge(test, from, into);
                derive(into, from);
            }
        }

        private void write(String branch, int step) {
            String name = one(PEOPLE);
            String marker = branch + "." + step;
            story.add("write %s of %s".formatted(marker, name));
            if (random.nextInt(5) == 0 && test.find(branch, name).isPresent()) {
                test.commitTo(branch, test.noPerson(name));
            } else {
                test.commitTo(branch, test.person(name, "city", "<" + marker + ">"));
                written.add(marker);
            }
        }

        private void delete(String name) {
            boolean isTag = tags.contains(name);
            if (name.equals(Branch.MAIN)) {
                return;
            }
            story.add("delete " + name);
            if (isTag) {
                test.store.transact(tx -> test.graph.deleteTag(tx, name));
                test.graph.purgeDeletedBranches();
            } else {
                test.graph.deleteBranch(name);
            }
            (isTag ? tags : branches).remove(name);
            List<Object> before = answers(test.graph);
            var _ = test.store.collect();
            assertThat(answers(test.graph)).isEqualTo(before);
        }

        /** All states, the histories through merges, and conflicts with their origins. */
        private List<Object> answers(Graph graph) {
            var answers = new ArrayList<Object>();
            var names = new ArrayList<>(branches);
            names.addAll(tags);
            for (String name : names) {
                for (Commit commit : graph.log(name, Optional.empty(), 100)) {
                    answers.add(TestGraph.state(graph, new ViewAddress.AtCommit(commit.id())));
                }
                answers.add(TestGraph.feed(graph, name, CommitTimestamp.ZERO, 100).toString());
                PEOPLE.forEach(person ->
                        answers.add(
                                graph.history(
                                                name,
                                                NodeKey.of("Person", person),
                                                Optional.empty(),
                                                100)
                                        .toString()));
                branches.stream()
                        .filter(into -> !into.equals(name))
                        .forEach(into ->
                                answers.add(graph.previewMerge(name, into).conflicts().toString()));
            }
            return answers;
        }
    }
}
