package dev.hedgerow.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Commit.ValueOrigin;
import dev.hedgerow.graph.EntityKey;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.query.ModelMerge.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Blame on the model's DAG: a commit passes a value to the first parent that has it. */
final class ModelBlame {
    /** By the number of a commit that leaves a row out, the merge base to which the row returns. */
    private final Map<Integer, Version> restored = new HashMap<>();

    void restored(Version commit, Version base) {
        restored.put(commit.number(), base);
    }

    /** After the retention has passed, an origin may be unknown, but never wrong. */
    void check(Graph graph, String branch, Version head, boolean isCollected) {
        head.rows()
                .forEach((row, values) -> {
                    var key =
                            EntityKey.NodeKey.of(
                                    "P", head.schema().key(row.substring(2, row.length() - 1)));
                    var blame = graph.blame(new ViewAddress.Head(branch), key);
                    for (String name : values.keySet()) {
                        var found =
                                Objects.requireNonNull(
                                                blame.get(
                                                        new ValueOrigin.Field(
                                                                ValueOrigin.Kind.PROPERTY, name)))
                                        .commit()
                                        .map(Commit::id);
                        if (found.isPresent() || !isCollected) {
                            assertThat(found)
                                    .as("blame of %s.%s on %s", row, name, branch)
                                    .isEqualTo(origin(head, row, name));
                        }
                    }
                });
    }

    private Optional<CommitTimestamp> origin(Version version, String row, String name) {
        List<Version> parents =
                Stream.concat(
                                version.parents().stream(),
                                Stream.ofNullable(restored.get(version.number())))
                        .toList();
        Object value = version.rows().getOrDefault(row, Map.of()).get(name);
        for (Version parent : parents) {
            if (Objects.equals(value, parent.rows().getOrDefault(row, Map.of()).get(name))) {
                return origin(parent, row, name);
            }
        }
        return parents.size() == 1 ? Optional.of(version.commit()) : Optional.empty();
    }
}
