package dev.hedgerow.server.rest;

import dev.hedgerow.api.Cluster;
import dev.hedgerow.cluster.ClusterMember;
import dev.hedgerow.cluster.JoinRequest;
import dev.hedgerow.cluster.ReplicaStatus;
import dev.hedgerow.server.http.Call;
import dev.hedgerow.server.http.Reply;
import dev.hedgerow.server.http.ResponseFormats;
import dev.hedgerow.server.http.Route;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.ClusterUseCases;
import dev.hedgerow.service.GraphUseCases;
import dev.hedgerow.service.Principal;
import java.util.HexFormat;
import java.util.List;

/** REST routes for the members and the ranges of the cluster. */
final class ClusterRoutes {
    private static final int CRC_DIGITS = 8;

    private final RestContext restContext;

    ClusterRoutes(RestContext restContext) {
        this.restContext = restContext;
    }

    List<Route> routes() {
        return List.of(
                Route.get("/v1/cluster", this::members),
                Route.get("/v1/ranges", this::ranges),
                Route.post("/v1/cluster/tokens", this::createToken),
                Route.post("/v1/cluster/join", this::join),
                Route.post("/v1/cluster/leader", this::transfer),
                Route.delete("/v1/cluster/members/{node}", this::remove),
                Route.get("/v1/cluster/members/{node}/checksum", this::checksum));
    }

    /** The body of a request to change the leader. */
    record ChangeLeader(String node) {}

    private ClusterUseCases cluster() {
        return restContext.useCases().cluster();
    }

    private Reply members(Call call) {
        return shown(cluster().members(restContext.caller(call.allowQueryParameters())));
    }

    private Reply ranges(Call call) {
        var range = cluster().range(restContext.caller(call.allowQueryParameters()));
        List<Cluster.Replica> replicas =
                range.replicas().stream().map(each -> replica(each, range.committed())).toList();
        return Reply.ok(
                new Cluster.Ranges(
                        List.of(
                                new Cluster.Range(
                                        range.group(),
                                        range.term(),
                                        range.committed(),
                                        replicas))));
    }

    private static Cluster.Replica replica(ClusterUseCases.Replica replica, long committed) {
        Cluster.Member member = member(replica.member());
        return new Cluster.Replica(
                member.node(),
                member.address(),
                member.role(),
                replica.status().map(status -> Math.max(0, committed - status.applied())),
                replica.status().map(ReplicaStatus::bytes));
    }

    private Reply createToken(Call call) {
        Principal principal = restContext.caller(call.allowQueryParameters());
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
        return shown(cluster().transfer(principal, call.body(ChangeLeader.class).node()));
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

    private static Reply shown(ClusterUseCases.Members members) {
        return Reply.ok(
                new Cluster(
                        members.cluster(),
                        members.members().stream().map(ClusterRoutes::member).toList()));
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
