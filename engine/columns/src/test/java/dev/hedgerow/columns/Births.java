package dev.hedgerow.columns;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeConflict.Kind;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.MergeRequest.Resolution;
import dev.hedgerow.graph.Node;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.schema.OpenRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * A model of what an entity is. A creation sets a property with a new name, its birth. Every later
 * write records the births that it has seen, also a relationship those of its node.
 */
final class Births {
    private static final String OF_S = "[k IN keys(s) WHERE k STARTS WITH 'born']";

    private final OpenStore open;
    private final Random random;
    private final boolean picks;
    private final CommitTimestamp first;
    final List<String> story = new ArrayList<>();

    /** The births in the history of each branch, and in the history before each birth. */
    private final Map<String, Set<String>> known = new TreeMap<>();

    private final Map<String, Set<String>> earlier = new HashMap<>();

    Births(OpenStore open, Random random, boolean picks) {
        this.open = open;
        this.random = random;
        this.picks = picks;
        first = open.graph().head("main");
        List.of("main", "dev").forEach(branch -> known.put(branch, new HashSet<>()));
    }

    private String branch() {
        return List.copyOf(known.keySet()).get(random.nextInt(known.size()));
    }

    private Set<String> known(String branch) {
        return Objects.requireNonNull(known.get(branch));
    }

    void step(int step) {
        String branch = branch();
        String from = branch();
        String seat = "(s:Seat {no: %d})".formatted(random.nextInt(2));
        switch (random.nextInt(14)) {
            case 0 -> {
                if (known.size() < 4) {
                    story.add("fork b%d from %s".formatted(step, branch));
                    open.graph()
                            .createBranch(
                                    CreateBranch.of("b" + step, "ann")
                                            .from(new ViewAddress.Head(branch)));
                    known.put("b" + step, new HashSet<>(known(branch)));
                }
            }
            case 1, 2, 3 -> {
                earlier.put("born" + step, Set.copyOf(known(branch)));
                known(branch).add("born" + step);
                write(branch, "MERGE %s ON CREATE SET s.born%d = 1".formatted(seat, step));
            }
            case 4, 5 -> write(branch, "MATCH %s DETACH DELETE s".formatted(seat));
            case 6 -> write(branch, "MATCH %s SET s.saw%d = %s".formatted(seat, step, OF_S));
            case 7 -> write(branch, "MATCH %s CREATE (s)-[:R {saw: %s}]->()".formatted(seat, OF_S));
            case 8 -> write(branch, "MATCH %s SET s.no = %d".formatted(seat, 100 + step));
            default -> merge(from, branch);
        }
    }

    private void write(String branch, String cypher) {
        story.add(branch + ": " + cypher);
        open.run(branch, cypher);
    }

    private void merge(String from, String into) {
        if (from.equals(into) || known(from).isEmpty()) {
            return;
        }
        var request = MergeRequest.of(from, into, "ann");
        var head = open.graph().head(from);
        if (picks && random.nextBoolean() && head.isAfter(first)) {
            request =
                    MergeRequest.of(head.toString(), into, "ann")
                            .source(MergeRequest.Source.CHERRY_PICK);
        }
        story.add("%s %s into %s".formatted(request.source(), from, into));
        var resolutions = new HashMap<String, Resolution>();
        for (var each : open.graph().previewMerge(request, MergePreview.Page.FIRST).conflicts()) {
            if (each.kind() == Kind.ID_COLLISION) {
                story.add("  " + each.problem());
                resolutions.put(each.id(), new Resolution.Ours());
                assertThat(births(each.ours()).stream().filter(births(each.theirs())::contains))
                        .as("the common births of a collision")
                        .isEmpty();
            }
        }
        assertThat(
                        open.graph()
                                .merge(
                                        TRUSTED,
                                        request.resolving(resolutions)
                                                .otherwise(new Resolution.Ours())))
                .isInstanceOfAny(MergeOutcome.Merged.class, MergeOutcome.UpToDate.class);
        known(into).addAll(known(from));
        // a pick leaves no history, so a later merge cannot know which entity came first
        if (!picks) {
            open.run(
                            into,
                            "MATCH (s:Seat) RETURN %s + reduce(all = [], k IN [k IN keys(s) WHERE k STARTS WITH 'saw'] | all + s[k]) + reduce(all = [], saw IN [(s)-[r]->() | r.saw] | all + saw)"
                                    .formatted(OF_S))
                    .forEach(row -> checkIsOne((List<?>) Objects.requireNonNull(row.getFirst())));
        }
    }

    private static List<String> births(MergeConflict.Side side) {
        return side.value() instanceof Node node
                ? OpenRow.of(node.values()).properties().keySet().stream()
                        .filter(name -> name.startsWith("born"))
                        .toList()
                : List.of();
    }

    /** Only concurrent births can be one entity. */
    private void checkIsOne(List<?> births) {
        var left = new TreeSet<>(births.stream().map(String::valueOf).toList());
        var joined = new ArrayList<>(List.of(left.removeFirst()));
        for (int i = 0; i < joined.size(); i++) {
            String one = joined.get(i);
            var concurrent =
                    left.stream()
                            .filter(other -> !follows(one, other) && !follows(other, one))
                            .toList();
            joined.addAll(concurrent);
            concurrent.forEach(left::remove);
        }
        assertThat(left).as("fused with %s", joined).isEmpty();
    }

    private boolean follows(String birth, String other) {
        return Objects.requireNonNull(earlier.get(birth)).contains(other);
    }

    /**
     * An entity that one side has deleted and the other has created again needs a conflict: its
     * own, or for an incoming relationship that of an end.
     *
     * @param base facts by the ids of an entity; those of the base have the property {@code
     *     inherited}
     */
    static void checkDeletions(
            Map<String, Object> base,
            Map<String, Object> ours,
            Map<String, Object> theirs,
            List<MergeConflict> conflicts,
            long seed) {
        for (String ids : base.keySet()) {
            boolean isOurs = ours.containsKey(ids);
            String mark = ids + ".inherited";
            if (base.containsKey(mark)
                    && isOurs != theirs.containsKey(ids)
                    && !(isOurs ? ours : theirs).containsKey(mark)) {
                // a relationship has the ids of its source, itself and its target
                String own = ids.substring(ids.length() / 2 - 18, ids.length() / 2 + 18);
                assertThat(conflicts)
                        .as("seed %d: the deletion of %s", seed, ids)
                        .map(each -> each.row().orElseThrow().id().toString())
                        .anyMatch(id -> isOurs ? id.equals(own) : ids.contains(id));
            }
        }
    }
}
