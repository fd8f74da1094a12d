package dev.hedgerow.cli.command;

import dev.hedgerow.api.Schema;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.InputFiles;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.SourceOptions;
import dev.hedgerow.cli.session.UsageErrors;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code apply}. The server interprets the files. */
public final class ApplyCommand {
    /** More than a server accepts. It keeps a wrong directory out of memory. */
    private static final long BYTES_MAX = 16 << 20;

    /** The parameters of the directory's source. */
    static final class SourceFlags {
        @Option(names = "--where", paramLabel = "COLUMN=VALUE")
        Optional<String> where = Optional.empty();

        @Option(names = "--all-rows")
        boolean allRows;

        @Option(names = "--address", paramLabel = "ADDRESS")
        Optional<String> address = Optional.empty();

        @Option(names = "--yes")
        boolean isConfirmed;
    }

    private final Session session;
    private final Map<String, String> files = new TreeMap<>();
    private long bytes;

    public ApplyCommand(Session session) {
        this.session = session;
    }

    @Command(name = "apply")
    int apply(
            @Parameters(paramLabel = "PATTERN[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "DIR") Path directory,
            @Option(names = "--dry-run") boolean dryRun,
            @Option(names = "--no-wait") boolean noWait,
            @Mixin SourceFlags flags)
            throws IOException {
        if (dryRun && noWait) {
            throw UsageErrors.of("Cannot combine --dry-run with --no-wait");
        }
        if (!Files.isDirectory(directory)) {
            throw UsageErrors.of(
                    "%s is not a directory. For one schema file, use 'hedgerow schema apply'"
                            .formatted(directory));
        }
        read(directory, "");
        var change =
                new Schema.ChangeGraphs(
                        address.graph(),
                        Optional.empty(),
                        Optional.empty(),
                        Optional.of(files),
                        Optional.of(address.branch()),
                        Optional.empty(),
                        parameters(flags, flags.isConfirmed));
        var commands = new SchemaCommands(session);
        if (dryRun) {
            return commands.planGraphs(change);
        }
        if (files.containsKey(SourceOptions.FILE) && !flags.isConfirmed) {
            List<Schema.GraphPlan> asking =
                    session.server().graphs().planSchema(change, _ -> {}).stream()
                            .filter(plan -> plan.confirmations().isPresent())
                            .toList();
            if (!asking.isEmpty()
                    && !Confirmation.toApply(session, () -> asking.forEach(commands::print))) {
                return 1;
            }
            change = change.with(parameters(flags, !asking.isEmpty()));
        }
        return commands.applyToGraphs(change, true, noWait);
    }

    private Optional<Schema.SourceParameters> parameters(SourceFlags flags, boolean isConfirmed) {
        boolean hasSource = files.containsKey(SourceOptions.FILE);
        return Optional.of(
                        new Schema.SourceParameters(
                                flags.address,
                                session.variable(SourceOptions.PASSWORD).filter(_ -> hasSource),
                                flags.where.map(SourceOptions::filter),
                                Optional.of(flags.allRows),
                                Optional.of(isConfirmed)))
                .filter(each -> hasSource || each.namesRows() || each.address().isPresent());
    }

    private void read(Path directory, String prefix) throws IOException {
        try (var visible = Files.newDirectoryStream(directory, "[!.]*")) {
            for (Path each : visible) {
                bytes += Files.size(each);
                if (bytes > BYTES_MAX) {
                    throw UsageErrors.of(
                            "The directory is too large (the 16 MiB limit was reached at %s): remove everything but migrations and queries"
                                    .formatted(each));
                }
                if (Files.isDirectory(each)) {
                    read(each, prefix + each.getFileName() + "/");
                } else {
                    files.put(prefix + each.getFileName(), InputFiles.text(each));
                }
            }
        }
    }
}
