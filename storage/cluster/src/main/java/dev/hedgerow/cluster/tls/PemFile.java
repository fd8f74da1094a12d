package dev.hedgerow.cluster.tls;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A file with certificates or a key, which an administrator got from any authority: keys of each
 * common algorithm, in the format of today or in those that tools wrote earlier.
 *
 * <p>Every failure names the file, and never its content.
 */
public record PemFile(Path path, String text) {
    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----([^-]*)-----END \\1-----");
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA");

    /** DER: the algorithm of RSA keys. */
    private static final String RSA = "300d06092a864886f70d0101010500";

    /** DER: the algorithm of keys on a curve, which follows. */
    private static final String EC = "06072a8648ce3d0201";

    /** DER: the curves P-256, P-384 and P-521. */
    private static final List<String> CURVES =
            List.of("06082a8648ce3d030107", "06052b81040022", "06052b81040023");

    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final byte[] VERSION = {2, 1, 0};

    public static PemFile read(Path path) {
        try {
            return new PemFile(path, Files.readString(path, StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.INVALID_CONFIGURATION,
                    "%s cannot be read (%s)".formatted(path, e.getClass().getSimpleName()));
        }
    }

    private record Block(String label, byte[] der) {}

    private List<Block> blocks() {
        var blocks = new ArrayList<Block>();
        Matcher found = BLOCK.matcher(text);
        while (found.find()) {
            try {
                blocks.add(
                        new Block(found.group(1), Base64.getMimeDecoder().decode(found.group(2))));
            } catch (IllegalArgumentException _) {
                throw invalid("has a damaged block " + found.group(1));
            }
        }
        return blocks;
    }

    /** The certificates in their order. The first one is the server's. */
    public List<X509Certificate> certificates() {
        List<X509Certificate> certificates =
                blocks().stream()
                        .filter(block -> block.label().equals(CERTIFICATE))
                        .map(block -> certificate(block.der()))
                        .toList();
        if (certificates.isEmpty()) {
            throw invalid("has no certificate in PEM format");
        }
        return certificates;
    }

    private X509Certificate certificate(byte[] der) {
        try {
            return Pem.certificate(der);
        } catch (HedgerowException _) {
            throw invalid("has an invalid certificate");
        }
    }

    public PrivateKey key() {
        for (Block block : blocks()) {
            switch (block.label()) {
                case "PRIVATE KEY" -> {
                    return key(block.der());
                }
                case "RSA PRIVATE KEY" -> {
                    return key(wrapped(HexFormat.of().parseHex(RSA), block.der()));
                }
                case "EC PRIVATE KEY" -> {
                    byte[] algorithm = HexFormat.of().parseHex(EC + curve(block.der()));
                    return key(wrapped(der(SEQUENCE, algorithm), block.der()));
                }
                case "ENCRYPTED PRIVATE KEY" ->
                        throw invalid(
                                "has a password-protected key, which is not supported; remove the password with 'openssl pkey -in FILE -out FILE'");
                default -> {}
            }
        }
        throw invalid("has no private key in PEM format");
    }

    private PrivateKey key(byte[] der) {
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm)
                        .generatePrivate(new PKCS8EncodedKeySpec(der));
            } catch (InvalidKeySpecException _) {
                // a key of another algorithm
            } catch (GeneralSecurityException e) {
                throw new IllegalStateException(e);
            }
        }
        throw invalid("has a private key that is damaged, or of an unknown algorithm");
    }

    private String curve(byte[] der) {
        String hex = HexFormat.of().formatHex(der);
        return CURVES.stream()
                .filter(hex::contains)
                .findFirst()
                .orElseThrow(() -> invalid("has a private key of an unknown curve"));
    }

    /** An earlier format as PKCS #8, which also names the algorithm. */
    private static byte[] wrapped(byte[] algorithm, byte[] key) {
        return der(SEQUENCE, VERSION, algorithm, der(OCTETS, key));
    }

    private static byte[] der(int tag, byte[]... parts) {
        var content = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            content.writeBytes(part);
        }
        int length = content.size();
        var whole = new ByteArrayOutputStream();
        whole.write(tag);
        if (length < 1 << 7) {
            whole.write(length);
        } else {
            // two bytes for the length, which is enough for every key
            whole.writeBytes(new byte[] {(byte) 0x82, (byte) (length >> 8), (byte) length});
        }
        whole.writeBytes(content.toByteArray());
        return whole.toByteArray();
    }

    private HedgerowException invalid(String why) {
        return HedgerowException.of(
                Failure.INVALID_CONFIGURATION, "The file %s %s".formatted(path, why));
    }

    /** Without the text, which can have a key. */
    @Override
    public String toString() {
        return path.toString();
    }
}
