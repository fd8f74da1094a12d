package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The stored row of a branch: its number, schema version and ancestors.
 *
 * @param number never used again in the graph
 * @param ancestors the parent first, then its parent, up to main
 * @param pendingVersion the schema that a running change will commit; 0 for none
 * @param hasSource whether a source can own types, so that other graphs' writers need not read
 *     which
 */
public record BranchRecord(
        String name,
        long number,
        int schemaVersion,
        String actor,
        CommitTimestamp created,
        List<Ancestor> ancestors,
        Branch.Rules rules,
        int pendingVersion,
        boolean hasSource) {
    /** The maximum depth of nested branches. A read can look in each of them. */
    public static final int DEPTH_MAX = 16;

    public static final long MAIN = 0;

    /** An ancestor, visible up to a timestamp. */
    public record Ancestor(long branch, String name, CommitTimestamp upTo) {
        Ancestor upTo(CommitTimestamp at) {
            return new Ancestor(branch, name, min(upTo, at));
        }
    }

    public BranchRecord {
        ancestors = List.copyOf(ancestors);
    }

    /** A branch without a pending schema. */
    public BranchRecord(
            String name,
            long number,
            int schemaVersion,
            String actor,
            CommitTimestamp created,
            List<Ancestor> ancestors,
            Branch.Rules rules) {
        this(name, number, schemaVersion, actor, created, ancestors, rules, 0, false);
    }

    /** The layers below a branch that starts at this timestamp. */
    public List<Ancestor> lineage(CommitTimestamp at) {
        var lineage = new ArrayList<Ancestor>();
        lineage.add(new Ancestor(number, name, at));
        ancestors.forEach(ancestor -> lineage.add(ancestor.upTo(at)));
        return lineage;
    }

    public static CommitTimestamp min(CommitTimestamp a, CommitTimestamp b) {
        return a.isAfter(b) ? b : a;
    }

    public Branch branch() {
        Optional<Ancestor> parent = ancestors.stream().findFirst();
        return new Branch(
                name,
                parent.map(Ancestor::name),
                parent.map(Ancestor::upTo).orElse(CommitTimestamp.ZERO),
                created,
                actor,
                schemaVersion,
                rules);
    }

    /** Whether the branch reads the rows of the other one as a layer. */
    public boolean descendsFrom(long branch) {
        return ancestors.stream().anyMatch(ancestor -> ancestor.branch() == branch);
    }

    /** The name of this branch or one of its ancestors, as it was at the fork. */
    String nameOf(long branch) {
        return ancestors.stream()
                .filter(ancestor -> ancestor.branch() == branch)
                .map(Ancestor::name)
                .findFirst()
                .orElse(name);
    }

    public BranchRecord withPending(int version) {
        return new BranchRecord(
                name, number, schemaVersion, actor, created, ancestors, rules, version, hasSource);
    }

    /** The same branch with another schema version, and none pending. */
    public BranchRecord withSchema(int version) {
        return new BranchRecord(
                name, number, version, actor, created, ancestors, rules, 0, hasSource);
    }

    public BranchRecord withSource(boolean has) {
        return new BranchRecord(
                name, number, schemaVersion, actor, created, ancestors, rules, pendingVersion, has);
    }

    /** The same branch with other rules. */
    public BranchRecord withRules(Branch.Rules next) {
        return new BranchRecord(
                name,
                number,
                schemaVersion,
                actor,
                created,
                ancestors,
                next,
                pendingVersion,
                hasSource);
    }

    /** The stored value. For a new branch, the commit fills in the timestamp of the creation. */
    public Tuple value(boolean fresh) {
        Tuple forks = Tuple.of();
        for (Ancestor ancestor : ancestors) {
            forks = forks.with(ancestor.branch(), ancestor.name(), ancestor.upTo());
        }
        Tuple row =
                Tuple.of(
                        number,
                        schemaVersion,
                        actor,
                        fresh ? Tuple.COMMIT_STAMP : created,
                        forks,
                        rules.isProtected(),
                        rules.allowsSelfMerge(),
                        rules.isPrivate(),
                        pendingVersion);
        if (rules.admitsCreator()) {
            return row.with(hasSource, rules.approvals(), true);
        }
        return rules.approvals() > 0
                ? row.with(hasSource, rules.approvals())
                : hasSource ? row.with(true) : row;
    }

    public static BranchRecord decode(String name, Tuple value) {
        // a tag has its commit there
        boolean isBranch = value.size() > 9 && value.get(9) instanceof Boolean;
        Tuple forks = value.tuple(4);
        var ancestors = new ArrayList<Ancestor>();
        for (int i = 0; i < forks.size(); i += 3) {
            ancestors.add(new Ancestor(forks.number(i), forks.string(i + 1), forks.stamp(i + 2)));
        }
        return new BranchRecord(
                name,
                value.number(0),
                Math.toIntExact(value.number(1)),
                value.string(2),
                value.stamp(3),
                ancestors,
                new Branch.Rules(
                        value.bool(5),
                        value.bool(6),
                        value.bool(7),
                        isBranch && value.size() > 10 ? Math.toIntExact(value.number(10)) : 0,
                        isBranch && value.size() > 11 && value.bool(11)),
                Math.toIntExact(value.number(8)),
                isBranch && value.bool(9));
    }

    /** Reads the branch, or fails with BRANCH_NOT_FOUND; with WRONG_STATE for a tag. */
    public static BranchRecord read(Reader reader, GraphId graph, String name) {
        return find(reader, graph, name)
                .orElseThrow(() ->
                        reader.get(GraphKeys.tag(graph, name)).isEmpty()
                                ? missing(name)
                                : HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "'%s' is a tag, which never changes: create a branch from it"
                                                .formatted(name)));
    }

    /** Reads a branch or a tag, which is stored as a fork that never gets a commit. */
    public static BranchRecord readable(Reader reader, GraphId graph, String name) {
        return find(reader, graph, name)
                .or(() -> reader.get(GraphKeys.tag(graph, name)).map(BranchRecord::ofTag))
                .orElseThrow(() -> missing(name));
    }

    /** The branches that have a name, and the tags. */
    public static List<BranchRecord> named(Reader reader, GraphId graph) {
        var named = new ArrayList<BranchRecord>();
        for (KeyRange range : List.of(GraphKeys.branches(graph), GraphKeys.tags(graph))) {
            reader.stream(range)
                    .forEach(entry ->
                            named.add(decode(entry.key().tuple().string(2), entry.tuple())));
        }
        return named;
    }

    /** The fork in the row of a tag. */
    public static BranchRecord ofTag(Reader.Entry tag) {
        return decode(tag.key().tuple().string(2), tag.tuple());
    }

    private static HedgerowException missing(String name) {
        return HedgerowException.of(
                Failure.BRANCH_NOT_FOUND,
                name.startsWith("co_")
                        ? "'%s' is not the id of a commit, and the graph has no such branch"
                                .formatted(name)
                        : "The graph has no branch '%s'".formatted(name));
    }

    public static Optional<BranchRecord> find(Reader reader, GraphId graph, String name) {
        return reader.get(GraphKeys.branch(graph, name)).map(entry -> decode(name, entry.tuple()));
    }
}
