package dev.hedgerow.placement;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.Cluster.ChangeLeader;
import dev.hedgerow.api.Cluster.ChangeRetention;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.ClusterEndpoints.ChecksumMemberRequest;
import dev.hedgerow.api.ClusterEndpoints.OfMember;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.core.Call;
import dev.hedgerow.core.Parameters;
import dev.hedgerow.core.Privilege;
import dev.hedgerow.core.Route;
import dev.hedgerow.placement.ClusterUseCases.Keys;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** REST routes for the members and the ranges of the cluster. */
final class ClusterRoutes {
    private static final Pattern SEGMENT = Pattern.compile("([0-9]{1,6})/([0-9]{1,6})");

    private final ClusterUseCases cluster;

    ClusterRoutes(ClusterUseCases cluster) {
        this.cluster = cluster;
    }

    public List<Route> routes() {
        return List.of(
                Route.of(
                        ClusterEndpoints.SHOW_CLUSTER,
                        (call, _) -> cluster.members(call.principal())),
                Route.of(
                        ClusterEndpoints.LIST_RANGES,
                        (call, _) -> cluster.ranges(call.principal())),
                Route.of(ClusterEndpoints.MOVE_RANGE, this::move)
                        .needs(Privilege.ADMINISTER, "move ranges"),
                Route.of(
                                ClusterEndpoints.CREATE_JOIN_TOKEN,
                                (call, _) -> cluster.createToken(call.principal()))
                        .needs(Privilege.ADMINISTER, "let nodes join the cluster"),
                Route.of(ClusterEndpoints.JOIN_CLUSTER, (call, _) -> join(call))
                        .unaudited("It has no caller, and its join token has an entry"),
                Route.of(ClusterEndpoints.CHANGE_LEADER, this::transfer)
                        .needs(Privilege.ADMINISTER, "change the leader"),
                Route.of(ClusterEndpoints.CHANGE_RETENTION, this::setRetention)
                        .needs(Privilege.ADMINISTER, "change the retention")
                        .announced(ChangeRetention.class, request -> request.days() + " days"),
                Route.of(
                                ClusterEndpoints.UPGRADE_CLUSTER,
                                (call, _) -> cluster.upgrade(call.principal()))
                        .needs(Privilege.ADMINISTER, "upgrade the cluster"),
                Route.of(ClusterEndpoints.ROTATE_MEMBER_KEY, this::rotate)
                        .needs(Privilege.ADMINISTER, "rotate keys of members"),
                Route.of(ClusterEndpoints.REMOVE_MEMBER, this::remove)
                        .needs(Privilege.ADMINISTER, "remove nodes"),
                Route.of(ClusterEndpoints.CHECKSUM_MEMBER, this::checksum));
    }

    private Cluster.Ranges move(Call call, Cluster.Move body) {
        var named = new ArrayList<Keys>();

        body.table().map(table -> ofTable(table, body.segment())).ifPresent(named::add);
        body.range().map(Keys.OfRange::new).ifPresent(named::add);
        if (named.size() != 1 || (body.segment().isPresent() && body.table().isEmpty())) {
            throw Call.invalid("Name one table or one range; only a table has segments");
        }
        return cluster.move(call.principal(), named.getFirst(), body.group());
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

    /** The signature of the request takes the place of an access token. */
    private Object join(Call call) {
        return cluster.admit(call.body(JoinRequest.class));
    }

    private Cluster transfer(Call call, ChangeLeader body) {
        return cluster.transfer(call.principal(), body.group().orElse(0), body.node());
    }

    private Cluster setRetention(Call call, Cluster.ChangeRetention body) {
        return cluster.setRetention(call.principal(), body.days());
    }

    private Cluster.MemberKey rotate(Call call, OfMember request) {
        String node = request.node();
        return new Cluster.MemberKey(node, cluster.rotateKey(call.principal(), node));
    }

    private Cluster remove(Call call, OfMember request) {
        return cluster.remove(call.principal(), request.node());
    }

    private Cluster.Checksum checksum(Call call, ChecksumMemberRequest request) {
        return cluster.checksum(
                call.principal(),
                request.node(),
                Parameters.nonEmpty(request.at()).map(Parameters::commit));
    }
}
