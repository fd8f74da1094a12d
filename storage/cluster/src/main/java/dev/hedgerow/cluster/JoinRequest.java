package dev.hedgerow.cluster;

/**
 * The request of a new server to a member.
 *
 * @param token the id of the join token
 * @param member the id that the new server has chosen
 * @param address at which other servers reach it, {@code HOST:PORT}
 * @param publicKey for its certificate, in Base64
 * @param signature of the other fields with the secret of the token, in Base64
 */
public record JoinRequest(
        String token, String member, String address, String publicKey, String signature) {
    /** The text that is signed. */
    String signed() {
        return String.join("\n", token, member, address, publicKey);
    }
}
