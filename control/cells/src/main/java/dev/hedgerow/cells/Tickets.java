package dev.hedgerow.cells;

import dev.hedgerow.kernel.Environment;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Credentials between cells. The control cell derives the key of each cell from its own, and gives
 * each cell a ticket for each other one, as a key distribution centre does. A receiver checks a
 * ticket alone, and cannot use it elsewhere.
 */
final class Tickets {
    private static final String HMAC = "HmacSHA256";

    private Tickets() {}

    static String secret(Environment environment) {
        var bytes = new byte[32];
        environment.random().nextBytes(bytes);
        return HexFormat.of().formatHex(bytes);
    }

    static String key(String controlKey, int cell) {
        return cell == Cell.CONTROL ? controlKey : sign(controlKey, "key " + cell);
    }

    static String ticket(String receiverKey, int sender) {
        return sender + "." + sign(receiverKey, "ticket " + sender);
    }

    /** A ticket as it is sent: with the generation of the control cell that its sender has. */
    static String stamped(String ticket, long generation) {
        return ticket + "/" + generation;
    }

    static long generation(String stamped) {
        String suffix = stamped.substring(stamped.indexOf('/') + 1);
        return suffix.matches("\\d{1,18}") ? Long.parseLong(suffix) : 0;
    }

    /** The cell that has got the ticket; empty for a forged one. */
    static Optional<Integer> sender(String receiverKey, String stamped) {
        String ticket = stamped.split("/", 2)[0];
        return Optional.of(ticket)
                .filter(text -> text.matches("\\d{1,5}\\.\\w+"))
                .map(text -> Integer.parseInt(text.substring(0, text.indexOf('.'))))
                .filter(sender ->
                        MessageDigest.isEqual(bytes(ticket), bytes(ticket(receiverKey, sender))));
    }

    static String sign(String key, String text) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(bytes(key), HMAC));
            return HexFormat.of().formatHex(mac.doFinal(bytes(text)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK has no " + HMAC, e);
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
