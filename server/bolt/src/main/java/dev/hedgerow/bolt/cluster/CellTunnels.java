package dev.hedgerow.bolt.cluster;

import dev.hedgerow.bolt.session.Login;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.kernel.Environment;

/**
 * Tunnels to the cell of a graph. The session at the far end takes a write on to the graph's
 * writer.
 */
public final class CellTunnels {
    private CellTunnels() {}

    /**
     * @throws dev.hedgerow.kernel.HedgerowException UNAVAILABLE if no member of the cell answers,
     *     or serves Bolt
     */
    public static Tunnel open(CellLink link, int cell, Login login, Environment environment) {
        return link.onAnyMember(
                cell,
                (peer, member) ->
                        Tunnel.open(
                                (service, request, timeout) ->
                                        link.call(peer, member, service, request, timeout),
                                member.instance(),
                                login,
                                environment));
    }
}
