package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.ChecksumMemberRequest;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The commands {@code cluster
 * init|recover|status|members|token|verify|ranges|move|retention|transfer|remove|upgrade|rotate}.
 */
@Command(name = "cluster")
public final class ClusterCommands implements PlainCommand.Group {
    private final Session session;

    public ClusterCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("status", ClusterEndpoints.SHOW_CLUSTER)
                        .printing(this::printStatus),
                PlainCommand.of("members", ClusterEndpoints.SHOW_CLUSTER)
                        .printing(shown -> session.table(table(shown), "")),
                PlainCommand.of("token", ClusterEndpoints.CREATE_JOIN_TOKEN)
                        .printing(this::printToken),
                PlainCommand.of("ranges", ClusterEndpoints.LIST_RANGES).printing(this::printRanges),
                PlainCommand.of("upgrade", ClusterEndpoints.UPGRADE_CLUSTER)
                        .saying(shown -> "The cluster writes format " + shown.format()));
    }

    private void printStatus(Cluster shown) {
        List<Cluster.Member> voters =
                shown.members().stream()
                        .filter(member -> !member.role().equals("learner"))
                        .toList();
        long running = voters.stream().filter(ClusterCommands::isRunning).count();
        session.print(
                "Cluster %s %s write: %d of %d voting members are running, %d required"
                        .formatted(
                                shown.id(),
                                running > voters.size() / 2 ? "can" : "cannot",
                                running,
                                voters.size(),
                                voters.size() / 2 + 1));
        session.print("");
        session.table(table(shown), "");
    }

    private static boolean isRunning(Cluster.Member member) {
        return member.silentMillis().orElse(0L) < Duration.ofSeconds(3).toMillis();
    }

    private static Table table(Cluster cluster) {
        Table table = Table.of("MEMBER", "ADDRESS", "ROLE", "LAST ANSWER");
        for (Cluster.Member member : cluster.members()) {
            table.row(
                    member.id(),
                    member.address(),
                    member.role(),
                    isRunning(member)
                            ? "now"
                            : TextFormat.duration(
                                            Duration.ofMillis(member.silentMillis().orElse(0L)))
                                    + " ago");
        }
        return table;
    }

    @Command(name = "init")
    int init(
            @Option(names = "--cluster-address", paramLabel = "HOST:PORT")
                    Optional<String> address) {
        return LauncherCommands.needsLauncher(
                "cluster init" + address.map(" --cluster-address "::concat).orElse(""));
    }

    @Command(name = "recover")
    int recover(
            @Parameters(paramLabel = "MEMBER_DIR") Path member,
            @Option(names = "--revoke-tokens") boolean revokesTokens,
            @Option(names = "--keep-tokens") boolean keepsTokens) {
        return LauncherCommands.needsLauncher(
                "cluster recover "
                        + member
                        + (revokesTokens ? " --revoke-tokens" : "")
                        + (keepsTokens ? " --keep-tokens" : ""));
    }

    @Command(name = "retention")
    int retention(@Parameters(paramLabel = "DURATION", arity = "0..1") Optional<String> days) {
        return session.answer(
                days.isPresent()
                        ? session.server()
                                .call(
                                        ClusterEndpoints.CHANGE_RETENTION,
                                        new Cluster.ChangeRetention(OptionUnits.days(days.get())))
                        : session.server().call(ClusterEndpoints.SHOW_CLUSTER),
                shown ->
                        session.print(
                                "The cluster keeps old versions of tables for "
                                        + TextFormat.plural(shown.retentionDays(), "day")));
    }

    private void printToken(Cluster.JoinToken token) {
        String url = session.server().address().url().toString();
        session.print(
                ShellWords.of("hedgerow up --data DIR --join", url, "--join-token", token.token()));
        session.terminal()
                .err()
                .println(
                        "Run this on the new server. The token works once and expires at %s."
                                .formatted(TextFormat.moment(Optional.of(token.expiresAt()))));
    }

    @Command(name = "verify")
    int verify() {
        var checksums = new ArrayList<Cluster.Checksum>();

        Optional<String> at = Optional.empty();
        for (Cluster.Member member :
                session.server().call(ClusterEndpoints.SHOW_CLUSTER).members()) {
            checksums.add(
                    session.server()
                            .call(
                                    ClusterEndpoints.CHECKSUM_MEMBER,
                                    new ChecksumMemberRequest(member.id(), at)));
            at = Optional.of(checksums.getFirst().at());
        }
        boolean equal = checksums.stream().map(Cluster.Checksum::crc).distinct().count() == 1;
        var _ = session.answer(checksums, all -> print(all, equal));
        return equal ? 0 : Failure.Kind.FAILED.exitCode();
    }

    private void print(List<Cluster.Checksum> checksums, boolean equal) {
        Table table = Table.of("MEMBER", "ROWS", "CHECKSUM");
        for (Cluster.Checksum checksum : checksums) {
            table.row(checksum.member(), "%,d".formatted(checksum.rows()), checksum.crc());
        }
        table.print(session.terminal());
        session.print(
                equal
                        ? "All members have the same data."
                        : "The members do not have the same data. Remove the one that differs, and let a new server join.");
    }

    @Command(name = "move")
    int move(
            @Option(names = "--group", required = true, paramLabel = "N") int group,
            @Option(names = "--table", paramLabel = "TABLE") Optional<String> table,
            @Option(names = "--segment", paramLabel = "I/N") Optional<String> segment,
            @Option(names = "--range", paramLabel = "KEY") Optional<String> range) {
        return session.answer(
                session.server()
                        .call(
                                ClusterEndpoints.MOVE_RANGE,
                                new Cluster.Move(group, table, segment, range)),
                this::printRanges);
    }

    private void printRanges(Cluster.Ranges all) {
        Table groups = Table.of("GROUP", "LEADER", "REPLICAS", "TERM", "ENTRIES");
        for (Cluster.Group group : all.groups()) {
            groups.row(
                    Integer.toString(group.group()),
                    group.replicas().stream()
                            .filter(replica -> replica.role().equals("leader"))
                            .map(Cluster.Replica::address)
                            .findFirst()
                            .orElse(""),
                    "%d of %d answer"
                            .formatted(
                                    group.replicas().stream()
                                            .filter(replica -> replica.behind().isPresent())
                                            .count(),
                                    group.replicas().size()),
                    Long.toString(group.term()),
                    "%,d".formatted(group.committed()));
        }
        session.table(groups, "");
        session.print("");
        Table ranges = Table.of("GROUP", "CONTENT", "FIRST KEY");
        all.ranges().stream()
                .filter(range -> range.group() != 0)
                .forEach(range ->
                        ranges.row(
                                Integer.toString(range.group()),
                                range.content().orElse(""),
                                range.from()));
        session.table(
                ranges,
                "Group 0 owns all keys. 'hedgerow cluster move' gives some to another group.");
    }

    @Command(name = "transfer")
    int transfer(
            @Parameters(paramLabel = "MEMBER") String server,
            @Option(names = "--group", paramLabel = "N", defaultValue = "0") int group) {
        return session.answer(
                session.server()
                        .call(
                                ClusterEndpoints.CHANGE_LEADER,
                                new Cluster.ChangeLeader(id(server), Optional.of(group))),
                shown -> session.table(table(shown), ""));
    }

    @Command(name = "remove")
    int remove(@Parameters(paramLabel = "MEMBER") String server) {
        return session.answer(
                session.server().call(ClusterEndpoints.REMOVE_MEMBER, new OfMember(id(server))),
                shown -> session.table(table(shown), ""));
    }

    @Command(name = "rotate")
    int rotate(@Parameters(paramLabel = "MEMBER") String server) {
        return session.answer(
                session.server().call(ClusterEndpoints.ROTATE_MEMBER_KEY, new OfMember(id(server))),
                key ->
                        session.print(
                                "%s now uses key generation %d; the members reject its older keys"
                                        .formatted(key.member(), key.generation())));
    }

    private String id(String server) {
        return session.server().call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                .filter(member -> member.id().equals(server) || member.address().equals(server))
                .map(Cluster.Member::id)
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The cluster has no member '%s'; 'hedgerow cluster members' lists them"
                                        .formatted(server)));
    }
}
