package dev.hedgerow.cli.access;

import dev.hedgerow.api.AccessPolicy;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands of {@code policy}. */
@Command(name = "policy")
public final class PolicyCommands implements PlainCommand.Group {
    private final Session session;

    public PolicyCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("show", UserEndpoints.SHOW_POLICY)
                        .printing(policy ->
                                session.lines(
                                        "# version %d%n%s"
                                                .formatted(
                                                        policy.version(),
                                                        policy.text()
                                                                .replaceFirst(
                                                                        "^# version [0-9]+\n", "")
                                                                .stripTrailing()))));
    }

    @Command(name = "apply")
    int apply(
            @Parameters(paramLabel = "FILE") Path file,
            @Option(names = "--dry-run") boolean preview,
            @Option(names = "--if-version", paramLabel = "N") Optional<Long> version) {
        String text;
        try {
            text = InputFiles.text(file);
        } catch (IOException e) {
            throw HedgerowException.ofFile(e, "Cannot read the policy file " + file);
        }
        return apply(
                new AccessPolicy.ApplyPolicy(
                        Optional.of(text), Optional.empty(), Optional.of(preview), version));
    }

    @Command(name = "grant")
    int grant(
            @Parameters(paramLabel = "USER") String user,
            @Parameters(paramLabel = "ACTIONS") String actions,
            @Parameters(paramLabel = "GRAPH") String graph,
            @Option(names = "--branch", paramLabel = "PATTERN") Optional<String> branch) {
        var rule =
                new AccessPolicy.UserRule(
                        user,
                        List.of(actions.split(",", -1)),
                        List.of(graph),
                        branch.map(List::of));
        return apply(
                new AccessPolicy.ApplyPolicy(
                        Optional.empty(), Optional.of(rule), Optional.empty(), Optional.empty()));
    }

    private int apply(AccessPolicy.ApplyPolicy request) {
        AccessPolicy policy = session.server().call(UserEndpoints.APPLY_POLICY, request);
        session.warnOfUnconfirmed(policy.unconfirmed());
        return session.answer(
                policy,
                _ -> {
                    List<String> changes = policy.changes().orElse(List.of());
                    if (request.addRule().isPresent() && changes.isEmpty()) {
                        session.print("The policy already grants this. Nothing was changed.");
                        return;
                    }
                    changes.forEach(change -> session.print("It " + change));
                    session.print(
                            request.dryRun().orElse(false)
                                    ? "Nothing was changed. Apply it with "
                                            + ShellWords.of("--if-version", policy.version())
                                    : "Applied version " + policy.version());
                });
    }

    @Command(name = "explain")
    int explain(
            @Parameters(paramLabel = "USER") String user,
            @Parameters(paramLabel = "ACTION") String action,
            @Parameters(paramLabel = "GRAPH[@BRANCH]") String address) {
        String[] parts = address.split("@", 2);
        var found =
                session.server()
                        .call(
                                UserEndpoints.EXPLAIN_POLICY,
                                new UserEndpoints.ExplainRequest(
                                        user,
                                        action,
                                        parts[0],
                                        Stream.of(parts).skip(1).findAny()));
        var _ =
                session.answer(
                        found,
                        _ ->
                                session.print(
                                        (found.allowed() ? "Allowed. " : "Refused. ")
                                                + found.reason()));
        return found.allowed() ? 0 : 1;
    }
}
