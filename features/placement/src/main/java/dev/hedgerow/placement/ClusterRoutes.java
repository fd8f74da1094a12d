package dev.hedgerow.placement;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.Cluster.ChangeLeader;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.ChecksumMemberRequest;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.cluster.GroupStatus;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.core.AccessLevel;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.GraphUseCases;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.ResponseFormats;
import dev.hedgerow.core.Route;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.placement.ClusterUseCases.Keys;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** REST routes for the members and the ranges of the cluster. */
final class ClusterRoutes {
    private static final int CRC_DIGITS = 8;
    private static final Pattern SEGMENT = Pattern.compile("([0-9]{1,6})/([0-9]{1,6})");

    private final ClusterUseCases cluster;

    ClusterRoutes(ClusterUseCases cluster) {
        this.cluster = cluster;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(ClusterEndpoints.SHOW_CLUSTER, (call, _) -> members(call)),
                Route.of(ClusterEndpoints.LIST_RANGES, (call, _) -> ranges(call)),
                Route.of(ClusterEndpoints.MOVE_RANGE, this::move)
                        .needs(AccessLevel.ADMINISTER, "move ranges"),
                Route.of(ClusterEndpoints.CREATE_JOIN_TOKEN, (call, _) -> createToken(call)),
                Route.of(ClusterEndpoints.JOIN_CLUSTER, (call, _) -> join(call)),
                Route.of(ClusterEndpoints.CHANGE_LEADER, this::transfer)
                        .needs(AccessLevel.ADMINISTER, "change the leader"),
                Route.of(ClusterEndpoints.CHANGE_RETENTION, this::setRetention)
                        .needs(AccessLevel.ADMINISTER, "change the retention"),
                Route.of(ClusterEndpoints.UPGRADE_CLUSTER, (call, _) -> upgrade(call)),
                Route.of(ClusterEndpoints.ROTATE_MEMBER_KEY, this::rotate),
                Route.of(ClusterEndpoints.REMOVE_MEMBER, this::remove),
                Route.of(ClusterEndpoints.CHECKSUM_MEMBER, this::checksum));
    }

    private Cluster members(Call call) {
        return shown(cluster.members(call.principal()));
    }

    private Cluster.Ranges ranges(Call call) {
        return shown(cluster.ranges(call.principal()));
    }

    private Cluster.Ranges move(Call call, Cluster.Move body) {
        var named = new ArrayList<Keys>();

        body.table().map(table -> ofTable(table, body.segment())).ifPresent(named::add);
        body.range().map(Keys.OfRange::new).ifPresent(named::add);
        if (named.size() != 1 || (body.segment().isPresent() && body.table().isEmpty())) {
            throw Call.invalid("Name one table or one range; only a table has segments");
        }
        return shown(cluster.move(call.principal(), named.getFirst(), body.group()));
    }

    private static Keys ofTable(String table, Optional<String> segment) {
        if (segment.isEmpty()) {
            return new Keys.OfTable(table);
        }
        Matcher numbers = SEGMENT.matcher(segment.get());
        if (!numbers.matches()) {
            throw Call.invalid(
                    "'%s' is not a segment: 0/2 is the first of two".formatted(segment.get()));
        }
        return new Keys.OfSegment(
                table, Integer.parseInt(numbers.group(1)), Integer.parseInt(numbers.group(2)));
    }

    private static Cluster.Range range(ClusterUseCases.Range range) {
        var stored = range.stored();
        return new Cluster.Range(
                stored.keys().from().toString(),
                stored.keys().to().toString(),
                stored.group(),
                Optional.of(stored.generation())
                        .filter(moved -> moved.isAfter(CommitTimestamp.ZERO))
                        .map(CommitTimestamp::toString),
                range.content());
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
                member.node(),
                member.address(),
                member.role(),
                replica.applied().map(applied -> Math.max(0, committed - applied)),
                replica.bytes(),
                replica.clockOffsetMillis());
    }

    private Cluster.JoinToken createToken(Call call) {
        var created = cluster.createToken(call.principal());
        return new Cluster.JoinToken(created.token(), ResponseFormats.time(created.expires()));
    }

    /** The signature of the request takes the place of an access token. */
    private Object join(Call call) {
        return cluster.admit(call.body(JoinRequest.class));
    }

    private Cluster transfer(Call call, ChangeLeader body) {
        return shown(cluster.transfer(call.principal(), body.group().orElse(0), body.node()));
    }

    private Cluster setRetention(Call call, Cluster.ChangeRetention body) {
        return shown(cluster.setRetention(call.principal(), body.days()));
    }

    private Cluster upgrade(Call call) {
        return shown(cluster.upgrade(call.principal()));
    }

    private Cluster.MemberKey rotate(Call call, OfMember request) {
        String node = request.node();
        return new Cluster.MemberKey(node, cluster.rotateKey(call.principal(), node));
    }

    private Cluster remove(Call call, OfMember request) {
        return shown(cluster.remove(call.principal(), request.node()));
    }

    private Cluster.Checksum checksum(Call call, ChecksumMemberRequest request) {
        var found =
                cluster.checksum(
                        call.principal(),
                        request.node(),
                        Parameters.nonEmpty(request.at()).map(GraphUseCases::commit));
        return new Cluster.Checksum(
                found.node(),
                found.at().toString(),
                found.checksum().rows(),
                HexFormat.of().toHexDigits(found.checksum().crc(), CRC_DIGITS));
    }

    private static Cluster.Ranges shown(ClusterUseCases.Ranges all) {
        return new Cluster.Ranges(
                all.ranges().stream().map(ClusterRoutes::range).toList(),
                all.groups().stream().map(ClusterRoutes::group).toList());
    }

    private static Cluster shown(ClusterUseCases.Members members) {
        return new Cluster(
                members.cluster(),
                members.members().stream().map(ClusterRoutes::member).toList(),
                (int) members.retention().toDays(),
                members.format());
    }

    private static Cluster.Member member(ClusterMember member) {
        String voter = member.votes() ? "voter" : "learner";
        return new Cluster.Member(
                member.node(),
                member.address(),
                member.leads() ? "leader" : voter,
                member.silentMillis());
    }
}
