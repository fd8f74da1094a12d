package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.ChecksumMemberRequest;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Quantities;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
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
 * init|recover|status|nodes|token|verify|ranges|move|retention|transfer|remove|upgrade|rotate}.
 */
@Command(name = "cluster", description = "Create a cluster, and show and change its members")
public final class ClusterCommands implements PlainCommand.Group {
    private final Session session;

    public ClusterCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of(
                                "status",
                                ClusterEndpoints.SHOW_CLUSTER,
                                "Show whether the cluster can write, and its leader")
                        .printing(this::printStatus),
                PlainCommand.of("members", ClusterEndpoints.SHOW_CLUSTER, "List the members")
                        .printing(shown -> session.table(table(shown), "")),
                PlainCommand.of(
                                "token",
                                ClusterEndpoints.CREATE_JOIN_TOKEN,
                                "Create a token with which one server can join, and print the command")
                        .printing(this::printToken),
                PlainCommand.of(
                                "ranges",
                                ClusterEndpoints.LIST_RANGES,
                                "List the Raft groups, and the keys that each one owns")
                        .printing(this::printRanges),
                PlainCommand.of(
                                "upgrade",
                                ClusterEndpoints.UPGRADE_CLUSTER,
                                "Make the members write the format of their new release",
                                "Run it when all have that release. They cannot go back afterwards.")
                        .saying(shown -> "The cluster writes format " + shown.format()));
    }

    private void printStatus(Cluster shown) {
        List<Cluster.Member> voters =
                shown.members().stream()
                        .filter(member -> !member.role().equals("learner"))
                        .toList();
        long running = voters.stream().filter(ClusterCommands::isRunning).count();
        session.print(
                "Cluster %s %s write: %d of %d voting nodes run, %d are enough"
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
        Table table = Table.of("NODE", "ADDRESS", "ROLE", "LAST ANSWER");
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

    @Command(
            name = "init",
            description = {
                "Make a stopped server the first member of a new cluster",
                "--data DIR names its data directory, whose data becomes that of the cluster."
            })
    int init(
            @Option(
                            names = "--cluster-address",
                            paramLabel = "HOST:PORT",
                            description = "Where other members reach it; default: 127.0.0.1:7421")
                    Optional<String> address) {
        return LauncherCommands.needsLauncher(
                "cluster init" + address.map(" --cluster-address "::concat).orElse(""));
    }

    @Command(
            name = "recover",
            description = {
                "Rescue the data of one stopped member after the loss of the majority",
                "--data DIR names a new or empty directory, which becomes that of a single server.",
                "Commits that only the lost members had are missing. Never start those members again."
            })
    int recover(
            @Parameters(
                            paramLabel = "MEMBER_DIR",
                            description = "Its data directory, which does not change")
                    Path member,
            @Option(
                            names = "--revoke-tokens",
                            description = "End all earlier tokens and access keys")
                    boolean revokesTokens) {
        return LauncherCommands.needsLauncher(
                "cluster recover " + member + (revokesTokens ? " --revoke-tokens" : ""));
    }

    @Command(
            name = "retention",
            description = {
                "Show or set how long old versions of tables are kept",
                "A shorter retention deletes them within minutes. Graphs have 'graph retention'."
            })
    int retention(
            @Parameters(paramLabel = "DURATION", arity = "0..1", description = "1 to 3650")
                    Optional<String> days) {
        return session.answer(
                days.isPresent()
                        ? session.node()
                                .call(
                                        ClusterEndpoints.CHANGE_RETENTION,
                                        new Cluster.ChangeRetention(Quantities.days(days.get())))
                        : session.node().call(ClusterEndpoints.SHOW_CLUSTER),
                shown ->
                        session.print(
                                "The cluster keeps old versions of tables for "
                                        + TextFormat.plural(shown.retentionDays(), "day")));
    }

    private void printToken(Cluster.JoinToken token) {
        String url = session.node().address().url().toString();
        session.print(
                "hedgerow up --data DIR --join %s --join-token %s".formatted(url, token.token()));
        session.terminal()
                .err()
                .println(
                        "Run this on the new node, once and before %s."
                                .formatted(TextFormat.moment(Optional.of(token.expiresAt()))));
    }

    @Command(
            name = "verify",
            description = {
                "Check that all members have the same data",
                "Each of them reads everything that it stores."
            })
    int verify() {
        var checksums = new ArrayList<Cluster.Checksum>();

        Optional<String> at = Optional.empty();
        for (Cluster.Member member : session.node().call(ClusterEndpoints.SHOW_CLUSTER).members()) {
            checksums.add(
                    session.node()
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
        Table table = Table.of("NODE", "ROWS", "CHECKSUM");
        for (Cluster.Checksum checksum : checksums) {
            table.row(checksum.member(), "%,d".formatted(checksum.rows()), checksum.crc());
        }
        table.print(session.terminal());
        session.print(
                equal
                        ? "All members have the same data."
                        : "The members do not have the same data. Remove the one that differs, and let a new node join.");
    }

    @Command(
            name = "move",
            description = {
                "Split a table from its range, and give it to a Raft group",
                "Reads and writes continue. Group 0 owns everything at first."
            })
    int move(
            @Option(
                            names = "--group",
                            required = true,
                            paramLabel = "N",
                            description = "An existing group, or the next number for a new one")
                    int group,
            @Option(names = "--table", paramLabel = "TABLE", description = "Move this table")
                    Optional<String> table,
            @Option(
                            names = "--segment",
                            paramLabel = "I/N",
                            description = "Only a part of the table's items: 0/2 is the first half")
                    Optional<String> segment,
            @Option(
                            names = "--range",
                            paramLabel = "KEY",
                            description = "Move the range with this first key")
                    Optional<String> range) {
        return session.answer(
                session.node()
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

    @Command(name = "transfer", description = "Make another member the leader")
    int transfer(
            @Parameters(paramLabel = "MEMBER", description = "Its id or address") String node,
            @Option(
                            names = "--group",
                            paramLabel = "N",
                            defaultValue = "0",
                            description = "Of this Raft group; 0 by default")
                    int group) {
        return session.answer(
                session.node()
                        .call(
                                ClusterEndpoints.CHANGE_LEADER,
                                new Cluster.ChangeLeader(id(node), Optional.of(group))),
                shown -> session.table(table(shown), ""));
    }

    @Command(
            name = "remove",
            description = {
                "Remove a member permanently",
                "Its data directory cannot be used again. The others keep all data."
            })
    int remove(@Parameters(paramLabel = "MEMBER", description = "Its id or address") String node) {
        return session.answer(
                session.node().call(ClusterEndpoints.REMOVE_MEMBER, new OfMember(id(node))),
                shown -> session.table(table(shown), ""));
    }

    @Command(
            name = "rotate",
            description = {
                "Replace the key and the certificate of a member",
                "Each member does this by itself every 30 days."
            })
    int rotate(@Parameters(paramLabel = "MEMBER", description = "Its id or address") String node) {
        return session.answer(
                session.node().call(ClusterEndpoints.ROTATE_MEMBER_KEY, new OfMember(id(node))),
                key ->
                        session.print(
                                "%s has a key of generation %d, and the members refuse its older ones"
                                        .formatted(key.member(), key.generation())));
    }

    private String id(String node) {
        return session.node().call(ClusterEndpoints.SHOW_CLUSTER).members().stream()
                .filter(member -> member.id().equals(node) || member.address().equals(node))
                .map(Cluster.Member::id)
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "The cluster has no member '%s'; 'hedgerow cluster members' lists them"
                                        .formatted(node)));
    }
}
