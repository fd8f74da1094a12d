package dev.hedgerow.cli.admin;

import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.TextFormat;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code backup create|check|restore}. */
@Command(
        name = "backup",
        description = {
            "Back up all data of a server, and restore it",
            "To undo changes of one graph, use 'hedgerow graph restore' instead."
        })
public final class BackupCommands {
    private final Session session;

    public BackupCommands(Session session) {
        this.session = session;
    }

    @Command(
            name = "create",
            description = "Back up a running server into a directory on its machine")
    int create(
            @Parameters(
                            paramLabel = "BACKUP",
                            description = "A new or empty directory outside the data directory")
                    Path directory) {
        String path = directory.toAbsolutePath().normalize().toString();
        return session.answer(
                session.node().node().backup(path),
                b ->
                        session.print(
                                "Backed up %s up to %s in %s"
                                        .formatted(
                                                TextFormat.bytes(b.bytes()),
                                                TextFormat.moment(b.at()),
                                                b.folder())));
    }

    @Command(name = "check", description = "Check the files of a backup against their checksums")
    int check(@Parameters(paramLabel = "BACKUP") Path backup) {
        return LauncherCommands.needsLauncher("backup check " + backup);
    }

    @Command(
            name = "restore",
            description = {
                "Create a data directory from a backup",
                "--data DIR names a new or empty directory. Then run 'hedgerow up --data DIR'."
            })
    int restore(
            @Parameters(paramLabel = "BACKUP") Path backup,
            @Option(
                            names = "--revoke-tokens",
                            description = "End all tokens and access keys of the backup")
                    boolean revokesTokens) {
        return LauncherCommands.needsLauncher(
                "backup restore " + backup + (revokesTokens ? " --revoke-tokens" : ""));
    }
}
