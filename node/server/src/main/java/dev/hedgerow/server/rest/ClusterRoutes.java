package dev.hedgerow.server.rest;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.Cluster.ChangeLeader;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.cluster.GroupStatus;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.ClusterUseCases;
import dev.hedgerow.service.ClusterUseCases.Keys;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.Principal;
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

    private final RestContext restContext;

    ClusterRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/cluster", this::members),
                Route.get("/v1/ranges", this::ranges),
                Route.post("/v1/ranges/move", this::move),
                Route.post("/v1/cluster/tokens", this::createToken),
                Route.post("/v1/cluster/join", this::join),
                Route.post("/v1/cluster/leader", this::transfer),
                Route.post("/v1/cluster/retention", this::setRetention),
                Route.post("/v1/cluster/upgrade", this::upgrade),
                Route.post("/v1/cluster/members/{node}/rotate", this::rotate),
                Route.delete("/v1/cluster/members/{node}", this::remove),
                Route.get("/v1/cluster/members/{node}/checksum", this::checksum));
    }

    private ClusterUseCases cluster() {
        return restContext.useCases().cluster();
    }

    private Reply members(Call call) {
        return shown(cluster().members(restContext.caller(call.allowQueryParameters())));
    }

    private Reply ranges(Call call) {
        return shown(cluster().ranges(restContext.caller(call.allowQueryParameters())));
    }

    private Reply move(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "move ranges");
        Cluster.Move body = call.body(Cluster.Move.class);
        var named = new ArrayList<Keys>();

        body.table().map(table -> ofTable(table, body.segment())).ifPresent(named::add);
        body.range().map(Keys.OfRange::new).ifPresent(named::add);
        if (named.size() != 1 || (body.segment().isPresent() && body.table().isEmpty())) {
            throw Call.invalid("Name one table or one range; only a table has segments");
        }
        return shown(cluster().move(principal, named.getFirst(), body.group()));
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

    private Reply createToken(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        call.requireNoFields();
        var created = cluster().createToken(principal);
        return Reply.json(
                201,
                new Cluster.JoinToken(created.token(), ResponseFormats.time(created.expires())));
    }

    /** The signature of the request takes the place of an access token. */
    private Reply join(Call call) {
        return Reply.ok(cluster().admit(call.allowQueryParameters().body(JoinRequest.class)));
    }

    private Reply transfer(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(), AccessLevel.ADMINISTER, "change the leader");
        ChangeLeader body = call.body(ChangeLeader.class);
        return shown(cluster().transfer(principal, body.group().orElse(0), body.node()));
    }

    private Reply setRetention(Call call) {
        Principal principal =
                restContext.caller(
                        call.allowQueryParameters(),
                        AccessLevel.ADMINISTER,
                        "change the retention");
        return shown(
                cluster().setRetention(principal, call.body(Cluster.ChangeRetention.class).days()));
    }

    private Reply upgrade(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        call.requireNoFields();
        return shown(cluster().upgrade(principal));
    }

    private Reply rotate(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        call.requireNoFields();
        String node = call.parameter("node");
        return Reply.ok(new Cluster.MemberKey(node, cluster().rotateKey(principal, node)));
    }

    private Reply remove(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
        return shown(cluster().remove(principal, call.parameter("node")));
    }

    private Reply checksum(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters("at"));
        var found =
                cluster()
                        .checksum(
                                principal,
                                call.parameter("node"),
                                call.query("at").map(GraphUseCases::commit));
        return Reply.ok(
                new Cluster.Checksum(
                        found.node(),
                        found.at().toString(),
                        found.checksum().rows(),
                        HexFormat.of().toHexDigits(found.checksum().crc(), CRC_DIGITS)));
    }

    private static Reply shown(ClusterUseCases.Ranges all) {
        return Reply.ok(
                new Cluster.Ranges(
                        all.ranges().stream().map(ClusterRoutes::range).toList(),
                        all.groups().stream().map(ClusterRoutes::group).toList()));
    }

    private static Reply shown(ClusterUseCases.Members members) {
        return Reply.ok(
                new Cluster(
                        members.cluster(),
                        members.members().stream().map(ClusterRoutes::member).toList(),
                        (int) members.retention().toDays(),
                        members.format()));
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
