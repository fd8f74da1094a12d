package dev.hedgerow.database.host;

import static dev.hedgerow.graph.CommitPolicy.TRUSTED;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.CreateBranch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The branches of an embedded graph. Its program has all rights, so it needs no reviews. */
record ProgramVersions(Program program, Graph graph) implements VersionControl {
    @Override
    public void checkRead() {
        program.requireOpen();
    }

    @Override
    public List<Dbms.Review> reviews(Optional<String> before) {
        throw onlyInNodes("reviews");
    }

    @Override
    public void createBranch(
            String name, ViewAddress from, Lifetime lifetime, Predicate<Branch> isRetry) {
        if (lifetime.ttlSeconds().isPresent() || lifetime.deleteOnMerge().isPresent()) {
            throw onlyInNodes("'ttl' and 'deleteOnMerge'");
        }
        if (graph.findBranch(name).filter(isRetry).isEmpty()) {
            var _ = graph.createBranch(CreateBranch.of(name, program.origin().actor()).from(from));
        }
    }

    @Override
    public void createTag(String name, ViewAddress at) {
        program.createTag(graph, name, at, "");
    }

    @Override
    public Result merge(MergeRequest request, String reason, MergeRequest.Progress progress) {
        return Result.of(
                program.engine()
                        .merges()
                        .merge(
                                TRUSTED,
                                program.origin(),
                                program.account(),
                                graph,
                                request,
                                CheckedMerges.Gate.ofProgram(request, reason),
                                progress));
    }

    private static HedgerowException onlyInNodes(String feature) {
        return HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Cannot use %s in an embedded database: a server is required.".formatted(feature));
    }
}
