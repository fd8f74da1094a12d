package dev.hedgerow.server;

import dev.hedgerow.archives.Archives;
import dev.hedgerow.cluster.ClusterRecovery;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.LocalPaths;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.PrivateFolders;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.server.runtime.ClusterStart;
import dev.hedgerow.server.runtime.ConfigurationPage;
import dev.hedgerow.server.runtime.ConfigurationReader;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import dev.hedgerow.server.runtime.ServerFiles;
import dev.hedgerow.server.runtime.ServerOption;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.Backups.Backup;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The commands that work on directories instead of a running server. Each returns its output. */
final class OfflineCommands {

    private static final String KEEP = "--keep-tokens";
    private static final String REVOKE = "--revoke-tokens";

    private OfflineCommands() {}

    /** The arguments {@code SOURCE --data DIR [--keep-tokens | --revoke-tokens]}, in any order. */
    private record Restore(Path source, Path data, Credentials credentials) {

        static Restore parse(List<String> words, String usage) {
            var rest = new ArrayList<String>();
            words.forEach(word ->
                    rest.addAll(
                            word.startsWith("--data=")
                                    ? List.of(word.split("=", 2))
                                    : List.of(word)));
            // With both flags, one stays in the list, and fails the check below.
            Credentials credentials =
                    rest.remove(REVOKE)
                            ? Credentials.REVOKE
                            : rest.remove(KEEP) ? Credentials.KEEP : Credentials.SUSPEND;
            int flag = rest.indexOf("--data");
            if (rest.size() != 3 || flag < 0 || flag == 2) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "Expected '%s --data DIR [%s | %s]'".formatted(usage, KEEP, REVOKE));
            }
            return new Restore(
                    LocalPaths.requireLocal(Path.of(rest.get(flag == 0 ? 2 : 0))),
                    Path.of(rest.get(flag + 1)),
                    credentials);
        }

        String nextSteps() {
            return
"""
Start it with: hedgerow up --data %s
Or give that directory to --open or hedgerow.open.
The server writes a new administrator's token at its first start. %s
In a fleet, or with an archive location: add --restore-as copy, or --restore-as cell. Only the control cell has tokens.\
"""
                    .formatted(
                            data,
                            switch (credentials) {
                                case SUSPEND ->
                                        "Earlier tokens, users and access keys are suspended,\nbecause some may have been revoked since. List them with: hedgerow auth resume --dry-run";
                                case KEEP ->
                                        "Earlier tokens, users and access keys stay valid,\nincluding those that were revoked since.";
                                case REVOKE ->
                                        "All earlier tokens and access keys are revoked then.";
                            });
        }
    }

    /** {@code cluster init} or {@code cluster recover}. */
    static String cluster(List<String> words) {
        Platform.requireClusters("This command");
        List<String> rest = words.subList(Math.min(1, words.size()), words.size());
        return words.indexOf("recover") == 0 ? recover(rest) : foundCluster(rest);
    }

    private static String recover(List<String> words) {
        Restore restore = Restore.parse(words, "hedgerow cluster recover MEMBER_DIR");
        ClusterRecovery.Result result =
                RestoredDataFolder.recover(
                        restore.source(),
                        restore.data(),
                        restore.credentials(),
                        Environment.system());
        return
"""
Recovered the commits up to %s into %s, as a single server
Later commits, which only the lost members had, are missing.%s Never start the old members again.
To make it the first member of a new cluster: hedgerow cluster init --data %s
%s\
"""
                .formatted(
                        result.newest().instant(),
                        restore.data(),
                        result.groups() > 1
                                ? " The last transactions across Raft groups can be incomplete."
                                : "",
                        restore.data(),
                        restore.nextSteps());
    }

    /** {@code cluster init} with flags as of {@code up}. */
    private static String foundCluster(List<String> flags) {
        var configuration = ConfigurationReader.read(flags, System.getenv());
        try (var _ = ServerFiles.lock(configuration.data())) {
            String address = ClusterStart.found(configuration, Environment.system());
            return """
            The server in %1$s is the first member of a cluster, at %2$s
            Start it with:                  hedgerow up --data %1$s
            Then let other servers join with: hedgerow cluster token\
            """
                    .formatted(configuration.data(), address);
        }
    }

    /** {@code backup check BACKUP}, or {@code backup restore BACKUP --data DIR}. */
    static String backup(List<String> words) {
        if (words.indexOf("fetch") == 0) {
            return fetch(words);
        }
        if (words.size() == 2 && words.getFirst().equals("check")) {
            Path folder = LocalPaths.requireLocal(Path.of(words.get(1)));
            Backup whole = Backups.verify(folder);
            return "The backup is complete: %,d bytes up to %s%s"
                    .formatted(whole.bytes(), whole.stamp().instant(), warning(folder));
        }
        if (words.indexOf("restore") != 0) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Expected 'hedgerow backup restore BACKUP --data DIR' or 'hedgerow backup check"
                            + " BACKUP'");
        }
        Restore restore =
                Restore.parse(words.subList(1, words.size()), "hedgerow backup restore BACKUP");
        Backup backup =
                RestoredDataFolder.restore(restore.source(), restore.data(), restore.credentials());
        return "Restored %,d bytes up to %s into %s%nNot carried over: later commits, erasures, tokens, revocations and other changes, and the server's settings.%n%s%s%s"
                .formatted(
                        backup.bytes(),
                        backup.stamp().instant(),
                        restore.data(),
                        restore.nextSteps(),
                        RestoredDataFolder.sources(restore.data(), Environment.system()).stream()
                                .map(each -> "\n" + each)
                                .collect(Collectors.joining()),
                        warning(restore.source()));
    }

    /** A warning about a backup that other users can read. */
    private static String warning(Path backup) {
        return PrivateFolders.isOpen(backup)
                ? "\nOther users of this machine can read the backup, including its access keys. Run: "
                        + ShellWords.of("chmod 700", backup)
                : "";
    }

    /** {@code backup fetch CELL[/ID] BACKUP} with flags as of {@code up}. */
    private static String fetch(List<String> words) {
        if (words.size() < 3 || !PrivateFolders.isEmpty(Path.of(words.get(2)))) {

            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Expected 'hedgerow backup fetch CELL[/ID] BACKUP' with the name of a cell, and a new or empty directory");
        }
        var configuration =
                ConfigurationReader.read(words.subList(3, words.size()), System.getenv());
        String[] parts = words.get(1).split("/", 2);
        Path folder = LocalPaths.requireLocal(Path.of(words.get(2)));
        var _ = PrivateFolders.make(folder);
        String id =
                Archives.fetch(
                        configuration.egress().archive(),
                        parts[0],
                        Stream.of(parts).skip(1).findFirst(),
                        folder);
        return "Fetched %s, %,d bytes. Continue with: %s"
                .formatted(
                        id,
                        Backups.verify(folder).bytes(),
                        ShellWords.of("hedgerow backup restore", folder, "--data", "DIR"));
    }

    /** {@code config reference}, or {@code config show} with flags as of {@code up}. */
    static String config(List<String> words) {
        if (words.equals(List.of("reference"))) {
            return ConfigurationPage.markdown();
        }
        if (!words.isEmpty() && words.getFirst().equals("show")) {
            var text = new StringBuilder();
            ConfigurationReader.effective(words.subList(1, words.size()), System.getenv())
                    .forEach(each ->
                            text.append(
                                    "%-26s  %-20s  %s%n"
                                            .formatted(
                                                    each.setting().key(),
                                                    each.value(),
                                                    each.place())));
            return text.toString();
        }
        throw HedgerowException.of(
                Failure.INVALID_REQUEST,
                "Expected 'hedgerow config reference' or 'hedgerow config show'");
    }

    static String help() {
        var text = new StringBuilder("hedgerow up [--SETTING VALUE …]   runs a server\n\n");
        for (ServerOption serverOption : ServerOption.values()) {
            String sentence = serverOption.meaning().replaceAll("\\[(.*?)]\\(.*?\\)", "$1");
            int end = sentence.indexOf(". ");
            text.append(
                    "  --%-26s %s (%s)%n"
                            .formatted(
                                    serverOption.key(),
                                    end < 0 ? sentence : sentence.substring(0, end + 1),
                                    serverOption.fallback()));
        }
        return text.append(
                        """

                        The heap has no flag: set the environment variable HEDGEROW_HEAP, such as 4g (a quarter of the memory).
                        Flags override environment variables such as HEDGEROW_PORT, and these override the file of --config.
                        'hedgerow config reference' describes each setting, 'hedgerow config show' prints the values.\
                        """)
                .toString();
    }
}
