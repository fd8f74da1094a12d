package dev.hedgerow.graph;

import static dev.hedgerow.graph.Commit.Derivation.NONE;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.Transaction;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The conditions and privileges of a commit (docs/internals/writes.md). Every method that can
 * commit takes one, like the commit validator of Nessie's version store. The code that knows the
 * caller creates it; code below that only {@linkplain #and adds} conditions.
 *
 * @param condition joins the transaction of each commit after its changes, once for each attempt,
 *     and throws to prevent the commit. A write that changes nothing does not run it.
 * @param isSource whether the writer may change what is {@linkplain Graphs#reserve reserved}
 * @param origin names the commit of a clone's origin that the write repeats. Such a write retires
 *     no ids, because the origin lists those as rows. Never compare it with a local timestamp.
 * @param migration the migration that the commit records
 * @param derivation what merges need to know about the commit
 */
public record CommitPolicy(
        Consumer<Transaction> condition,
        boolean isSource,
        Optional<Commit.Provenance> origin,
        Optional<Step> migration,
        Commit.Derivation derivation) {
    /**
     * No condition: for a program, the server itself, and an operation that checks its own rights.
     */
    public static final CommitPolicy TRUSTED = of(_ -> {});

    /** For reads and previews, in which a commit is a bug. */
    public static final CommitPolicy READ_ONLY =
            of(_ -> {
                throw new IllegalStateException("Cannot commit with a read-only policy");
            });

    /**
     * One migration of a branch.
     *
     * @param earlier the migrations that the branch must still have at the commit
     */
    public record Step(String branch, List<Migration> earlier, Migration next) {}

    public static CommitPolicy of(Consumer<Transaction> condition) {
        return new CommitPolicy(condition, false, Optional.empty(), Optional.empty(), NONE);
    }

    /** For the source of a graph, whose condition also writes its checkpoint. */
    public static CommitPolicy ofSource(Consumer<Transaction> condition) {
        return new CommitPolicy(condition, true, Optional.empty(), Optional.empty(), NONE);
    }

    /**
     * For the writes of a clone that repeat a commit of its origin.
     *
     * @param author who wrote all its values, if that is known
     */
    public static CommitPolicy ofPull(CommitTimestamp origin, Optional<String> author) {
        return new CommitPolicy(
                _ -> {},
                true,
                Optional.of(Commit.Provenance.ofOrigin(origin, author)),
                Optional.empty(),
                NONE);
    }

    /** Adds a condition, which runs after the present ones. */
    public CommitPolicy and(Consumer<Transaction> next) {
        return new CommitPolicy(condition.andThen(next), isSource, origin, migration, derivation);
    }

    /** For a write that has computed these properties from their old values. */
    public CommitPolicy computing(Set<String> properties) {
        return properties.isEmpty()
                ? this
                : with(new Commit.Derivation(properties, derivation.identity()));
    }

    /** For a write that repeats a commit of another graph, which had this derivation. */
    public CommitPolicy with(Commit.Derivation other) {
        return new CommitPolicy(condition, isSource, origin, migration, other);
    }

    CommitPolicy recording(Step next) {
        var migrating = new Commit.Derivation(derivation.computed(), next.next().identity());
        return new CommitPolicy(condition, isSource, origin, Optional.of(next), migrating);
    }
}
