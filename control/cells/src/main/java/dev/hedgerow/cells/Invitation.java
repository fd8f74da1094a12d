package dev.hedgerow.cells;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Base64;

/**
 * The token with which the first server of a cell joins, once.
 *
 * @param control with the certificates that the server trusts for it
 */
record Invitation(int cell, String secret, Topology.Peer control) {
    private static final String PREFIX = "hc_";

    String text() {
        return PREFIX
                + Base64.getUrlEncoder()
                        .withoutPadding()
                        .encodeToString(Rows.JSON.writeValueAsBytes(this));
    }

    static Invitation parse(String text) {
        try {
            return Rows.JSON.readValue(
                    Base64.getUrlDecoder().decode(text.strip().replaceFirst("^" + PREFIX, "")),
                    Invitation.class);
        } catch (RuntimeException _) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "Invalid cell token; 'hedgerow fleet cell create' prints one");
        }
    }

    /** Without the secret, so that it is in no message or log. */
    @Override
    public String toString() {
        return "Invitation[%d]".formatted(cell);
    }
}
