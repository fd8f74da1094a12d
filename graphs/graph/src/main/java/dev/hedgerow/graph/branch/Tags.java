package dev.hedgerow.graph.branch;

import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Branch.Tag;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.storage.BranchName;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.CommitRequest;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.kernel.Actors;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.NamedFields;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;

/**
 * Creates, lists and deletes tags. A tag is a fork that never gets a commit, so it is read, merged
 * and retained like a branch. Its row has a key of its own, where no writer of a branch finds it.
 */
public final class Tags {
    private final GraphContext context;

    public Tags(GraphContext context) {
        this.context = context;
    }

    /** See {@code Graph.createTag}. */
    public void create(Transaction tx, CreateBranch request, String message, Branch.Quota quota) {
        BranchName.checked("tag", request.name());
        CommitRequest.limitMessage(message);
        Branches.Forked forked = new Branches(context).fork(tx, request);
        if (count(tx, GraphKeys.tagCount(context.id()), 1) > quota.graph()
                || count(tx, GraphKeys.tagCount(context.id(), Actors.person(request.actor())), 1)
                        > quota.actor()) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "Tag limit reached (%,d per graph, %,d per actor): delete some first"
                            .formatted(quota.graph(), quota.actor()));
        }
        Tuple tagged =
                NamedFields.of(forked.branch().value(true))
                        .with(BranchRecord.TAG_COMMIT, forked.state().head())
                        .with(BranchRecord.TAG_MESSAGE, message)
                        .tuple();
        tx.putVersionstamped(
                GraphKeys.GRAPH, GraphKeys.tagTuple(context.id(), request.name()), tagged);
    }

    private static long count(Transaction tx, Key counter, int delta) {
        long count = tx.get(counter).map(entry -> entry.tuple().number(0)).orElse(0L) + delta;
        tx.put(counter, Tuple.of(count));
        return count;
    }

    /** See {@code Graph.tag}. */
    public Tag find(String name) {
        try (var now = context.store().snapshot()) {
            return decode(read(now, name));
        }
    }

    private Reader.Entry read(Reader reader, String name) {
        return reader.get(GraphKeys.tag(context.id(), name))
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.BRANCH_NOT_FOUND,
                                "The graph has no tag '%s': see 'tag list'".formatted(name)));
    }

    public List<Tag> list(Optional<String> after, int limit) {
        KeyRange all = GraphKeys.tags(context.id());
        KeyRange rest = after.map(name -> all.after(GraphKeys.tag(context.id(), name))).orElse(all);
        try (var now = context.store().snapshot()) {
            return now.scan(rest, limit, Reader.Direction.ASCENDING).stream()
                    .map(Tags::decode)
                    .toList();
        }
    }

    /** See {@code Graph.deleteTag}. */
    public Tag delete(Transaction tx, String name) {
        Reader.Entry row = read(tx, name);
        Tag tag = decode(row);
        tx.delete(row.key());
        var _ = count(tx, GraphKeys.tagCount(context.id()), -1);
        var _ = count(tx, GraphKeys.tagCount(context.id(), Actors.person(tag.actor())), -1);
        BranchRecord fork = BranchRecord.ofTag(row);
        BranchRetention.detach(tx, context.id(), fork);
        BranchRetention.release(tx, context.id(), fork.number());
        return tag;
    }

    private static Tag decode(Reader.Entry row) {
        BranchRecord fork = BranchRecord.ofTag(row);
        NamedFields value = row.fields();
        return new Tag(
                fork.name(),
                value.stamp(BranchRecord.TAG_COMMIT),
                fork.created(),
                fork.actor(),
                value.string(BranchRecord.TAG_MESSAGE));
    }
}
