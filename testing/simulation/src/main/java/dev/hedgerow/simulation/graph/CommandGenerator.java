package dev.hedgerow.simulation.graph;

import dev.hedgerow.files.RowOperation;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** Generates random requests on few names, so that they conflict. */
final class CommandGenerator {
    private static final int BRANCHES_MAX = 5;
    private static final RowOperation[] WRITES = {
        RowOperation.DEFAULT, RowOperation.UPSERT, RowOperation.MERGE
    };
    private static final RowOperation[] PICKY = {
        RowOperation.INSERT, RowOperation.UPDATE, RowOperation.DELETE, RowOperation.DELETE
    };

    private final ClientHistory clientHistory;
    private final RandomGenerator random;

    CommandGenerator(ClientHistory clientHistory, RandomGenerator random) {
        this.clientHistory = clientHistory;
        this.random = random;
    }

    /**
     * @param name for a new branch
     */
    Command draw(String name) {
        var branches = clientHistory.branches();
        return switch (random.nextInt(20)) {
            case 0 ->
                    branches.size() < BRANCHES_MAX
                            ? new Command.Fork("b-" + name, origin())
                            : write(one(branches));
            case 1 -> new Command.Fork("spare-" + name, origin());
            case 2 -> clientHistory.spare().isEmpty() ? write(one(branches)) : drop();
            case 3, 4, 5 -> branches.size() < 2 ? write(one(branches)) : merge();
            case 7 ->
                    new Command.Apply(
                            one(branches),
                            TestSchema.SCHEMAS.get(random.nextInt(TestSchema.SCHEMAS.size())));
            case 6 ->
                    write(
                            clientHistory.spare().isEmpty()
                                    ? one(branches)
                                    : one(clientHistory.spare()));
            default -> write(one(branches));
        };
    }

    private String one(List<String> names) {
        return names.get(random.nextInt(names.size()));
    }

    private ViewAddress origin() {
        List<String> parents =
                !clientHistory.spare().isEmpty() && random.nextInt(3) == 0
                        ? clientHistory.spare()
                        : clientHistory.branches();
        var past =
                random.nextInt(3) == 0
                        ? clientHistory.earlier(random)
                        : Optional.<CommitTimestamp>empty();
        return past.<ViewAddress>map(ViewAddress.AtCommit::new)
                .orElseGet(() -> new ViewAddress.Head(one(parents)));
    }

    private Command drop() {
        return new Command.Drop(
                clientHistory.spare().remove(random.nextInt(clientHistory.spare().size())));
    }

    private Command merge() {
        var names = new ArrayList<>(clientHistory.branches());
        String from = names.remove(random.nextInt(names.size()));
        Optional<Boolean> winner =
                random.nextInt(3) == 0 ? Optional.empty() : Optional.of(random.nextBoolean());
        return new Command.Merge(from, one(names), winner);
    }

    Command write(String branch) {
        var lines = new ArrayList<Command.RowChange>();
        for (int left = random.nextInt(1, 5); left > 0; left--) {
            lines.add(line());
        }
        Optional<CommitTimestamp> ifHead =
                random.nextInt(12) == 0
                        ? Optional.of(clientHistory.observed().head(branch))
                                .filter(head -> head.isAfter(CommitTimestamp.ZERO))
                        : Optional.empty();
        boolean loaded = ifHead.isEmpty() && random.nextBoolean();
        return new Command.Write(branch, lines, ifHead, loaded);
    }

    private Command.RowChange line() {
        ModelKey modelKey = id();
        RowOperation[] ops = random.nextInt(5) == 0 ? PICKY : WRITES;
        RowOperation rowOperation = ops[random.nextInt(ops.length)];
        Optional<CommitTimestamp> version =
                random.nextInt(10) == 0
                        ? Optional.ofNullable(clientHistory.versions().get(modelKey))
                        : Optional.empty();
        return new Command.RowChange(
                rowOperation,
                modelKey,
                rowOperation == RowOperation.DELETE ? Map.of() : values(modelKey.type()),
                version);
    }

    private ModelKey id() {
        return switch (random.nextInt(6)) {
            case 0, 1 -> person();
            case 2 -> team();
            case 3 -> edge(TestSchema.MEMBER, person(), team());
            default -> edge(TestSchema.KNOWS, person(), person());
        };
    }

    private ModelKey person() {
        return ModelKey.node(TestSchema.PERSON, "p" + random.nextInt(TestSchema.PEOPLE));
    }

    private ModelKey team() {
        return ModelKey.node(TestSchema.TEAM, "t" + random.nextInt(TestSchema.TEAMS));
    }

    private static ModelKey edge(String type, ModelKey from, ModelKey to) {
        return new ModelKey(type, List.of(from.names().getFirst(), to.names().getFirst()));
    }

    private Map<String, @Nullable Object> values(String type) {
        var values = new LinkedHashMap<String, @Nullable Object>();
        switch (type) {
            case TestSchema.PERSON -> {
                perhaps(values, "age", random.nextLong(3));
                perhaps(values, "city", "c" + random.nextInt(3));
                perhaps(values, "email", "e" + random.nextInt(TestSchema.EMAILS));
            }
            case TestSchema.TEAM -> perhaps(values, "motto", "m" + random.nextInt(3));
            case TestSchema.KNOWS -> perhaps(values, "since", random.nextLong(3));
            default -> perhaps(values, "role", "r" + random.nextInt(3));
        }
        return values;
    }

    private void perhaps(Map<String, @Nullable Object> values, String name, Object value) {
        switch (random.nextInt(5)) {
            case 0, 1 -> {}
            case 2 -> values.put(name, null);
            default -> values.put(name, value);
        }
    }
}
