package dev.hedgerow.graph.storage;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Segment;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored row of a branch: its number, schema version and fork point.
 *
 * @param number never used again in the graph
 * @param fork empty for main
 * @param pendingVersion the schema that a running change will commit; 0 for none
 * @param hasSource whether a source can own types, so that other graphs' writers need not read
 *     which
 * @param unknown the fields of newer releases, which a rewrite preserves
 */
public record BranchRecord(
        String name,
        long number,
        int schemaVersion,
        String actor,
        CommitTimestamp created,
        Optional<Fork> fork,
        Branch.Rules rules,
        int pendingVersion,
        boolean hasSource,
        NamedFields unknown) {

    public static final long MAIN = 0;

    public static final String TAG_COMMIT = "commit";
    public static final String TAG_MESSAGE = "message";

    /**
     * Includes the fields of tags, so that a deleted tag leaves no message that erasure would miss.
     */
    private static final Set<String> KNOWN =
            Set.of(
                    "number",
                    "schema",
                    "actor",
                    "created",
                    "base",
                    "parent",
                    "protected",
                    "selfMerge",
                    "private",
                    "approvals",
                    "admitsCreator",
                    "pendingSchema",
                    "hasSource",
                    TAG_COMMIT,
                    TAG_MESSAGE);

    /** An ancestor, visible up to a timestamp. */
    public record Ancestor(long branch, String name, CommitTimestamp upTo) {
        public static Ancestor of(Segment segment) {
            return new Ancestor(segment.branch(), segment.name(), segment.upTo());
        }

        /** The same ancestor, visible up to at most this timestamp. */
        public Ancestor asOf(CommitTimestamp at) {
            return new Ancestor(branch, name, upTo.min(at));
        }

        Segment over(@Nullable Segment base) {
            return new Segment(branch, name, upTo, base);
        }

        Tuple encode() {
            return Tuple.of(branch, name, upTo);
        }

        static Ancestor decode(Tuple stored) {
            return new Ancestor(stored.number(0), stored.string(1), stored.stamp(2));
        }
    }

    /**
     * Where a branch begins.
     *
     * @param base the layer below its rows. It never changes, and can be a deleted branch.
     * @param parent its nearest ancestor with a name, which users see. Deletions keep that of a
     *     named branch up to date.
     */
    public record Fork(Ancestor base, Ancestor parent) {}

    /** A branch without a pending schema. */
    public BranchRecord(
            String name,
            long number,
            int schemaVersion,
            String actor,
            CommitTimestamp created,
            Optional<Fork> fork,
            Branch.Rules rules) {
        this(name, number, schemaVersion, actor, created, fork, rules, 0, false, NamedFields.NONE);
    }

    public Branch branch() {
        Optional<Ancestor> parent = fork.map(Fork::parent);
        return new Branch(
                name,
                parent.map(Ancestor::name),
                parent.filter(each -> !isForkOf(each.branch())).isPresent(),
                parent.map(Ancestor::upTo).orElse(CommitTimestamp.ZERO),
                created,
                actor,
                schemaVersion,
                rules);
    }

    /** Whether the rows of the other branch are the layer below those of this one. */
    public boolean isForkOf(long branch) {
        return fork.filter(each -> each.base().branch() == branch).isPresent();
    }

    public BranchRecord withParent(Ancestor parent) {
        Optional<Fork> next = fork.map(each -> new Fork(each.base(), parent));
        return new BranchRecord(
                name,
                number,
                schemaVersion,
                actor,
                created,
                next,
                rules,
                pendingVersion,
                hasSource,
                unknown);
    }

    public BranchRecord withPending(int version) {
        return new BranchRecord(
                name,
                number,
                schemaVersion,
                actor,
                created,
                fork,
                rules,
                version,
                hasSource,
                unknown);
    }

    /** The same branch with another schema version, and none pending. */
    public BranchRecord withSchema(int version) {
        return new BranchRecord(
                name, number, version, actor, created, fork, rules, 0, hasSource, unknown);
    }

    public BranchRecord withSource(boolean has) {
        return new BranchRecord(
                name,
                number,
                schemaVersion,
                actor,
                created,
                fork,
                rules,
                pendingVersion,
                has,
                unknown);
    }

    /** The same branch with other rules. */
    public BranchRecord withRules(Branch.Rules next) {
        return new BranchRecord(
                name,
                number,
                schemaVersion,
                actor,
                created,
                fork,
                next,
                pendingVersion,
                hasSource,
                unknown);
    }

    /** Replaces the unknown restrictions with those of another branch. */
    public BranchRecord withRestrictionsOf(BranchRecord other) {
        Predicate<String> isRestriction = field -> field.startsWith(NamedFields.RESTRICTION);
        return decode(
                name,
                NamedFields.of(value(false))
                        .select(isRestriction.negate())
                        .withAll(other.unknown.select(isRestriction))
                        .tuple());
    }

    /**
     * The stored value. Every commit decodes it, so defaults are omitted. For a new branch, the
     * commit fills in the creation timestamp.
     */
    public Tuple value(boolean fresh) {
        return NamedFields.NONE
                .with("number", number)
                .with("schema", schemaVersion)
                .with("actor", actor)
                .with("created", fresh ? Tuple.COMMIT_STAMP : created)
                .with("base", fork.map(each -> each.base().encode()))
                .with("parent", fork.map(each -> each.parent().encode()))
                .withFlag("protected", rules.isProtected())
                .withFlag("selfMerge", rules.allowsSelfMerge())
                .withFlag("private", rules.isPrivate())
                .with("approvals", rules.approvals() == 0 ? null : rules.approvals())
                .withFlag("admitsCreator", rules.admitsCreator())
                .with("pendingSchema", pendingVersion == 0 ? null : pendingVersion)
                .withFlag("hasSource", hasSource)
                .withAll(unknown)
                .tuple();
    }

    public static BranchRecord decode(String name, Tuple value) {
        var row = NamedFields.of(value);
        NamedFields unknown = row.select(field -> !KNOWN.contains(field));
        Optional<String> restriction = unknown.unknownRestriction();
        Optional<Fork> fork =
                row.find("base", Tuple.class)
                        .map(base ->
                                new Fork(
                                        Ancestor.decode(base),
                                        Ancestor.decode(row.get("parent", Tuple.class))));
        return new BranchRecord(
                name,
                row.number("number"),
                row.integer("schema"),
                row.string("actor"),
                row.stamp("created"),
                fork,
                new Branch.Rules(
                        row.flag("protected") || restriction.isPresent(),
                        row.flag("selfMerge"),
                        row.flag("private"),
                        row.findInteger("approvals").orElse(0),
                        row.flag("admitsCreator"),
                        restriction),
                row.findInteger("pendingSchema").orElse(0),
                row.flag("hasSource"),
                unknown);
    }

    /** Reads the branch, or fails with BRANCH_NOT_FOUND; with WRONG_STATE for a tag. */
    public static BranchRecord read(Reader reader, GraphId graph, String name) {
        return find(reader, graph, name)
                .orElseThrow(() ->
                        reader.get(GraphKeys.tag(graph, name)).isEmpty()
                                ? missing(name)
                                : HedgerowException.of(
                                        Failure.WRONG_STATE,
                                        "Cannot change '%s', because it is a tag: create a branch from it"
                                                .formatted(name)));
    }

    /** Reads a branch or a tag, which is stored as a fork that never gets a commit. */
    public static BranchRecord readable(Reader reader, GraphId graph, String name) {
        return findReadable(reader, graph, name).orElseThrow(() -> missing(name));
    }

    static Optional<BranchRecord> findReadable(Reader reader, GraphId graph, String name) {
        return find(reader, graph, name)
                .or(() -> reader.get(GraphKeys.tag(graph, name)).map(BranchRecord::ofTag));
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
                        ? "'%s' is not a valid commit id, and the graph has no such branch"
                                .formatted(name)
                        : "The graph has no branch '%s'%s".formatted(name, gitEquivalent(name)));
    }

    /** Git's notations are valid names here, so only a missing branch reveals them. */
    private static String gitEquivalent(String name) {
        if (name.equalsIgnoreCase("HEAD")) {
            return ": a branch's name stands for its latest commit, so write the name of your branch for HEAD (on main, main~1 for HEAD~1)";
        }
        if (name.matches("(?=.*[0-9])[0-9a-f]{6,40}")) {
            return ": the ids of commits start with co_, as 'hedgerow log' shows them";
        }
        if (name.matches("(?i)yesterday|today|.*\\.ago")) {
            return ": write a time as in 2026-01-31T12:00:00Z";
        }
        if (name.startsWith("origin/")) {
            return ": there are no remote-tracking branches, so write "
                    + name.substring("origin/".length());
        }
        return name.contains("..")
                ? ": name one version, or compare two with "
                        + ShellWords.cited(
                                "hedgerow diff GRAPH",
                                Stream.of(name.split("\\.{2,}", 2))
                                        .filter(end -> !end.isEmpty())
                                        .toList())
                : "";
    }

    public static Optional<BranchRecord> find(Reader reader, GraphId graph, String name) {
        return reader.get(GraphKeys.branch(graph, name)).map(entry -> decode(name, entry.tuple()));
    }
}
