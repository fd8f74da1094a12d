package dev.hedgerow.cluster;

import java.util.Map;

/**
 * What a member gives to a new server.
 *
 * @param cluster the id of the cluster
 * @param authority the certificate of the cluster's authority, in Base64
 * @param certificate of the new server, in Base64
 * @param members the ids of the voting members with their addresses
 */
public record JoinAnswer(
        String cluster, String authority, String certificate, Map<String, String> members) {
    public JoinAnswer {
        members = Map.copyOf(members);
    }
}
