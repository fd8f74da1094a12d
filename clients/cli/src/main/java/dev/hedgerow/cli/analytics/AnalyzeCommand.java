package dev.hedgerow.cli.analytics;

import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.client.GraphClient;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code analyze}. */
@Command
public final class AnalyzeCommand {
    private final Session session;

    public AnalyzeCommand(Session session) {
        this.session = session;
    }

    /**
     * @param analyzed the commit on which the algorithm ran
     */
    record Result(String graph, String branch, String analyzed, String property, long nodes) {}

    @Command(name = "analyze")
    int analyze(
            @Parameters(paramLabel = "GRAPH[@VIEW]") GraphAddress address,
            @Parameters(paramLabel = "pagerank|betweenness|components|communities") String name,
            @Option(names = "--labels", paramLabel = "A,B") Optional<String> labels,
            @Option(names = "--types", paramLabel = "R,S") Optional<String> types,
            @Option(names = "--weight", paramLabel = "PROPERTY") Optional<String> weight,
            @Option(names = "--damping", paramLabel = "D") Optional<Double> damping,
            @Option(names = "--iterations", paramLabel = "N") Optional<Long> iterations,
            @Option(names = "--direction", paramLabel = "both") Optional<String> direction,
            @Option(names = "--samples", paramLabel = "N") Optional<Long> samples,
            @Option(names = "--method", paramLabel = "NAME") Optional<String> method,
            @Option(names = "--branch", paramLabel = "NAME") Optional<String> branch,
            @Option(names = "--property", paramLabel = "NAME") Optional<String> property,
            @Mixin SparkEngine.Flags spark)
            throws IOException {
        Algorithm algorithm = Algorithm.of(name, method);
        var options = new LinkedHashMap<String, Object>();
        labels.ifPresent(names -> options.put("labels", List.of(names.split(",", -1))));
        types.ifPresent(names -> options.put("types", List.of(names.split(",", -1))));
        weight.ifPresent(value -> options.put("weight", value));
        damping.ifPresent(value -> options.put("damping", value));
        iterations.ifPresent(value -> options.put("iterations", value));
        direction.ifPresent(value -> options.put("direction", value));
        samples.ifPresent(value -> options.put("samples", value));
        Engine engine =
                spark.engine(session)
                        .orElseGet(() -> new ServerEngine(session.server().graph(address.graph())));
        String written = property.orElse(algorithm.defaultProperty());
        return run(
                engine, address, algorithm, options, branch.orElse("analysis/" + written), written);
    }

    /** The branch comes first: it pins the commit, and a missing right shows before the work. */
    private int run(
            Engine engine,
            GraphAddress address,
            Algorithm algorithm,
            Map<String, Object> options,
            String branch,
            String property)
            throws IOException {
        for (String option : options.keySet()) {
            if (!algorithm.takes(option)) {
                throw UsageErrors.of("This algorithm does not support --" + option);
            }
        }
        GraphClient graph = session.server().graph(address.graph());
        String commit = graph.createBranch(branch, address.branch()).commit();
        var bar = new ProgressBar(session.terminal(), session.environment().clock());
        long nodes;
        try {
            var analysis =
                    new Analysis(
                            address.graph(),
                            branch,
                            graph.schema(Optional.of(branch)),
                            algorithm,
                            options);
            nodes =
                    new ResultBranch(session.server(), analysis, branch, property, bar)
                            .fill(engine);
        } catch (IOException | RuntimeException e) {
            graph.deleteBranch(branch);
            throw e;
        } finally {
            bar.close();
        }
        return session.answer(
                new Result(address.graph(), branch, commit, property, nodes),
                _ ->
                        session.print(
                                "Wrote %s of %,d nodes to %s@%s"
                                        .formatted(property, nodes, address.graph(), branch)));
    }
}
