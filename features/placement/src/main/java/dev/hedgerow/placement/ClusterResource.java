package dev.hedgerow.placement;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.Cluster.ChangeLeader;
import dev.hedgerow.api.Cluster.ChangeRetention;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.ChecksumMemberRequest;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.cluster.GroupStatus;
import dev.hedgerow.cluster.JoinAnswer;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Parameters;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.dynamodb.TableRanges;
import dev.hedgerow.fleet.Fleet;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lists and changes the members and the ranges of the server's cluster. A server that runs alone
 * answers WRONG_STATE.
 */
record ClusterResource(Core core, Fleet fleet) {
    private static final String MOVE_RANGES = "move ranges";
    private static final String LET_SERVERS_JOIN_CLUSTER = "let servers join the cluster";
    private static final String CHANGE_LEADER = "change the leader";
    private static final String CHANGE_RETENTION = "change the retention";
    private static final String UPGRADE_CLUSTER = "upgrade the cluster";
    private static final String ROTATE_KEYS_MEMBERS = "rotate keys of members";
    private static final String REMOVE_SERVERS = "remove members";

    private static final int CRC_DIGITS = 8;
    private static final Pattern SEGMENT = Pattern.compile("([0-9]{1,6})/([0-9]{1,6})");
    private static final System.Logger LOG = System.getLogger(ClusterResource.class.getName());

    List<Route> routes() {
        return List.of(
                Route.of(ClusterEndpoints.SHOW_CLUSTER, (call, _) -> members(call.principal())),
                Route.of(ClusterEndpoints.LIST_RANGES, (call, _) -> ranges(call.principal())),
                Route.of(ClusterEndpoints.MOVE_RANGE, this::move)
                        .needs(Privilege.ADMINISTER, MOVE_RANGES),
                Route.of(
                                ClusterEndpoints.CREATE_JOIN_TOKEN,
                                (call, _) -> createToken(call.principal()))
                        .needs(Privilege.ADMINISTER, LET_SERVERS_JOIN_CLUSTER),
                Route.of(ClusterEndpoints.JOIN_CLUSTER, (call, _) -> join(call))
                        .unaudited("It has no caller, and its join token has an entry"),
                Route.of(ClusterEndpoints.CHANGE_LEADER, this::transfer)
                        .needs(Privilege.ADMINISTER, CHANGE_LEADER),
                Route.of(ClusterEndpoints.CHANGE_RETENTION, this::setRetention)
                        .needs(Privilege.ADMINISTER, CHANGE_RETENTION)
                        .announced(ChangeRetention.class, request -> request.days() + " days"),
                Route.of(ClusterEndpoints.UPGRADE_CLUSTER, (call, _) -> upgrade(call.principal()))
                        .needs(Privilege.ADMINISTER, UPGRADE_CLUSTER),
                Route.of(ClusterEndpoints.ROTATE_MEMBER_KEY, this::rotate)
                        .needs(Privilege.ADMINISTER, ROTATE_KEYS_MEMBERS),
                Route.of(ClusterEndpoints.REMOVE_MEMBER, this::remove)
                        .needs(Privilege.ADMINISTER, REMOVE_SERVERS),
                Route.of(ClusterEndpoints.CHECKSUM_MEMBER, this::checksum));
    }

    private dev.hedgerow.cluster.Cluster cluster() {
        return core.cluster()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.WRONG_STATE,
                                "This server is not part of a cluster; stop it, and create a cluster with 'hedgerow cluster init'"));
    }

    private Cluster members(Principal principal) {
        core.authorizer()
                .checkOperator(principal, Privilege.READ, "list the members of the cluster");
        return shown(cluster().members());
    }

    private Cluster shown(List<ClusterMember> members) {
        return new Cluster(
                cluster().id(),
                members.stream().map(ClusterResource::member).toList(),
                (int) cluster().retention().toDays(),
                cluster().format());
    }

    private static Cluster.Member member(ClusterMember member) {
        String voter = member.votes() ? "voter" : "learner";
        return new Cluster.Member(
                member.memberId(),
                member.address(),
                member.leads() ? "leader" : voter,
                member.silentMillis());
    }

    /** Ends a rolling upgrade. See {@link dev.hedgerow.cluster.Cluster#upgrade}. */
    private Cluster upgrade(Principal principal) {
        core.authorizer().checkOperator(principal, Privilege.ADMINISTER, UPGRADE_CLUSTER);
        cluster().upgrade();
        LOG.log(Level.INFO, "format {0} activated by {1}", cluster().format(), principal.actor());
        return shown(cluster().members());
    }

    /** See {@link dev.hedgerow.cluster.Cluster#rotateKey}. */
    private Cluster.MemberKey rotate(Call call, OfMember request) {
        core.authorizer()
                .checkOperator(call.principal(), Privilege.ADMINISTER, ROTATE_KEYS_MEMBERS);
        long generation = cluster().rotateKey(new InstanceId(request.member()));
        LOG.log(
                Level.INFO,
                "key of {0} rotated by {1}",
                request.member(),
                call.principal().actor());
        return new Cluster.MemberKey(request.member(), generation);
    }

    /** Sets how long old versions stay readable on all members. */
    private Cluster setRetention(Call call, ChangeRetention body) {
        int days = body.days();
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, CHANGE_RETENTION);
        if (days < 1 || days > GraphPlacement.RETENTION_DAYS_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "The retention must be between 1 and %d days, got %d"
                            .formatted(GraphPlacement.RETENTION_DAYS_MAX, days));
        }
        cluster().setRetention(Duration.ofDays(days));
        LOG.log(Level.INFO, "retention set to {0} days by {1}", days, call.principal().actor());
        return shown(cluster().members());
    }

    private Cluster.Ranges ranges(Principal principal) {
        core.authorizer()
                .checkOperator(principal, Privilege.READ, "list the ranges of the cluster");
        List<Store.Range> stored = core.store().ranges();
        List<TableRanges> tables =
                stored.size() == 1
                        ? List.of()
                        : core.store().transact(tx -> TableRanges.list(tx.snapshot()));
        return new Cluster.Ranges(
                stored.stream().map(range -> view(range, tables)).toList(),
                cluster().groups().stream().map(ClusterResource::group).toList());
    }

    private static Cluster.Range view(Store.Range stored, List<TableRanges> tables) {
        return new Cluster.Range(
                stored.keys().from().toString(),
                stored.keys().to().toString(),
                stored.group(),
                Optional.of(stored.generation())
                        .filter(moved -> moved.isAfter(CommitTimestamp.ZERO))
                        .map(CommitTimestamp::toString),
                content(stored, tables));
    }

    private static Cluster.Group group(GroupStatus group) {
        return new Cluster.Group(
                group.group(),
                group.term(),
                group.committed(),
                group.replicas().stream().map(each -> replica(each, group.committed())).toList());
    }

    private static Cluster.Replica replica(GroupStatus.Replica replica, long committed) {
        Cluster.Member member = member(replica.member());
        return new Cluster.Replica(
                member.id(),
                member.address(),
                member.role(),
                replica.applied().map(applied -> Math.max(0, committed - applied)),
                replica.bytes(),
                replica.clockOffsetMillis());
    }

    /** Names what was moved to a range; empty in the system group, and after its deletion. */
    private static Optional<String> content(Store.Range range, List<TableRanges> tables) {
        if (range.group() == 0) {
            return Optional.empty();
        }
        return tables.stream()
                .filter(each -> each.all().stream().anyMatch(range.keys()::intersects))
                .map(each -> "table " + each.name())
                .findFirst();
    }

    /** Splits keys from their range, and gives them to a group. See {@link Store#move}. */
    private Cluster.Ranges move(Call call, Cluster.Move body) {
        if (body.table().isPresent() == body.range().isPresent()
                || (body.segment().isPresent() && body.table().isEmpty())) {
            throw Call.invalid(
                    "Specify exactly one table or one range; a segment can be given only with a table");
        }
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, MOVE_RANGES);
        var _ = cluster();
        core.store()
                .move(
                        body.table()
                                .map(table -> keysOf(table, body.segment()))
                                .orElseGet(() -> List.of(range(body.range().orElseThrow()))),
                        body.group());
        LOG.log(Level.INFO, "{0} by {1}", body, call.principal().actor());
        return ranges(call.principal());
    }

    /** Finds the keys of a table, or of one segment of its parallel scan. */
    private List<KeyRange> keysOf(String name, Optional<String> segment) {
        Optional<Matcher> numbers = segment.map(SEGMENT::matcher);
        if (numbers.isPresent() && !numbers.get().matches()) {
            throw Call.invalid(
                    "Invalid segment '%s': expected INDEX/COUNT, such as 0/2 for the first of two"
                            .formatted(segment.orElseThrow()));
        }
        TableRanges table = core.store().transact(tx -> TableRanges.of(tx, name));
        return numbers.map(each ->
                        List.of(
                                table.segment(
                                        Integer.parseInt(each.group(1)),
                                        Integer.parseInt(each.group(2)))))
                .orElseGet(table::all);
    }

    private KeyRange range(String from) {
        return core.store().ranges().stream()
                .map(Store.Range::keys)
                .filter(keys -> keys.from().toString().equals(from))
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.NOT_FOUND,
                                "No range begins at %s; 'hedgerow cluster ranges' lists them"
                                        .formatted(from)));
    }

    /** Creates a token with which one server can join the cluster. */
    private Cluster.JoinToken createToken(Principal principal) {
        core.authorizer().checkOperator(principal, Privilege.ADMINISTER, LET_SERVERS_JOIN_CLUSTER);
        Instant now = core.environment().clock().instant();
        String token = cluster().createToken();
        LOG.log(Level.INFO, "join token created by {0}", principal.actor());
        return new Cluster.JoinToken(
                token, ResponseFormats.time(now.plus(dev.hedgerow.cluster.Cluster.TOKEN_VALID)));
    }

    /** Gives a new server its certificate. The request proves itself with a join token. */
    private Object join(Call call) {
        JoinRequest request = call.body(JoinRequest.class);
        JoinAnswer answer = cluster().admit(request);
        LOG.log(Level.INFO, "{0} at {1} joins the cluster", request.member(), request.address());
        return answer;
    }

    /** Makes another member the leader of a group. */
    private Cluster transfer(Call call, ChangeLeader body) {
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, CHANGE_LEADER);
        return shown(cluster().transfer(body.group().orElse(0), new InstanceId(body.member())));
    }

    /** Reads all data of a member, now or at the timestamp of an earlier checksum. */
    private Cluster.Checksum checksum(Call call, ChecksumMemberRequest request) {
        Optional<CommitTimestamp> at = Parameters.nonEmpty(request.at()).map(Parameters::commit);
        core.authorizer()
                .checkOperator(call.principal(), Privilege.ADMINISTER, "verify the members");
        CommitTimestamp read = at.orElseGet(cluster()::now);
        Store.Checksum sum = cluster().checksum(new InstanceId(request.member()), read);
        return new Cluster.Checksum(
                request.member(),
                read.toString(),
                sum.rows(),
                HexFormat.of().toHexDigits(sum.crc(), CRC_DIGITS));
    }

    /**
     * Removes a member permanently.
     *
     * @throws HedgerowException WRONG_STATE if the members that run would be no majority
     */
    private Cluster remove(Call call, OfMember request) {
        String server = request.member();
        core.authorizer().checkOperator(call.principal(), Privilege.ADMINISTER, REMOVE_SERVERS);
        List<ClusterMember> left = cluster().remove(new InstanceId(server));
        fleet.retire(new InstanceId(server));
        LOG.log(
                Level.INFO,
                "{0} removed from the cluster by {1}",
                server,
                call.principal().actor());
        return shown(left);
    }
}
