package dev.hedgerow.egress;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.SecretKey;

/**
 * The keys that encrypt the archive location (docs/internals/backups.md). The first one writes, and
 * all read. An encrypted object is {@code "HRE1"}, the id of its key, and the output of {@link
 * Secrets} with the object's path as associated data. Thread-safe.
 */
public final class ArchiveKeys {
    /** Objects are not encrypted. */
    public static final ArchiveKeys NONE = new ArchiveKeys(Map.of(), true);

    private static final String MAGIC = "HRE1";
    private static final int ID_CHARS = 12;
    private static final int HEADER_BYTES = MAGIC.length() + ID_CHARS;
    private static final String HMAC = "HmacSHA256";

    private record Derived(Secrets objects, SecretKey names) {}

    private final Map<String, Derived> byId;
    private final boolean allowsPlaintext;

    private ArchiveKeys(Map<String, Derived> byId, boolean allowsPlaintext) {
        this.byId = byId;
        this.allowsPlaintext = allowsPlaintext;
    }

    /**
     * @param lines each has 32 bytes in Base64, is empty, or begins with {@code #}
     * @throws IllegalArgumentException without quoting a line
     */
    public static ArchiveKeys parse(List<String> lines, boolean allowsPlaintext) {
        var byId = new LinkedHashMap<String, Derived>();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.matches("[A-Za-z0-9+/]{43}=")) {
                byte[] key = Base64.getDecoder().decode(line);
                byte[] id = Secrets.derive(key, "archive id", HMAC).getEncoded();
                byId.put(
                        HexFormat.of().formatHex(id, 0, ID_CHARS / 2),
                        new Derived(
                                new Secrets(key, "archive objects"),
                                Secrets.derive(key, "archive names", HMAC)));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                throw new IllegalArgumentException(
                        "line %d is not a key: create one with 'openssl rand -base64 32'"
                                .formatted(i + 1));
            }
        }
        if (byId.isEmpty()) {
            throw new IllegalArgumentException(
                    "the file has no key: create one with 'openssl rand -base64 32'");
        }
        return new ArchiveKeys(byId, allowsPlaintext);
    }

    /** In the order of the file. An id reveals nothing about its key. */
    public List<String> ids() {
        return List.copyOf(byId.keySet());
    }

    /** The id of the key that writes; empty without keys. */
    public Optional<String> current() {
        return byId.keySet().stream().findFirst();
    }

    /** Whether objects with this key, or plaintext ones, can be read. */
    public boolean reads(Optional<String> id) {
        return id.map(byId::containsKey).orElse(allowsPlaintext);
    }

    private Derived key(String id) {
        return Objects.requireNonNull(byId.get(id));
    }

    /** Encrypts an object with the current key, if there is one. */
    public byte[] seal(String path, byte[] content) {
        return current()
                .map(id -> {
                    byte[] sealed = key(id).objects().seal(content, path.getBytes(UTF_8));
                    return ByteBuffer.allocate(HEADER_BYTES + sealed.length)
                            .put((MAGIC + id).getBytes(US_ASCII))
                            .put(sealed)
                            .array();
                })
                .orElse(content);
    }

    /** The id of the key in the header of an object; empty if it has no such header. */
    public static Optional<String> keyOf(byte[] object) {
        return Optional.of(new String(object, 0, Math.min(object.length, HEADER_BYTES), US_ASCII))
                .filter(header -> header.matches(MAGIC + "[0-9a-f]{" + ID_CHARS + "}"))
                .map(header -> header.substring(MAGIC.length()));
    }

    /**
     * Decrypts an object whose key this {@link #reads}. Empty if it was changed, or has another
     * path.
     */
    public Optional<byte[]> open(String path, byte[] object) {
        Optional<String> id = keyOf(object);
        return id.isEmpty()
                ? Optional.of(object)
                : key(id.get())
                        .objects()
                        .open(
                                Arrays.copyOfRange(object, HEADER_BYTES, object.length),
                                path.getBytes(UTF_8));
    }

    /**
     * The name of a content-addressed object: its SHA-256 without a key, and else {@code ID-HMAC}
     * (RFC 2104), because the sum itself would confirm guessed content.
     */
    public String name(Optional<String> id, String sha256) {
        if (id.isEmpty()) {
            return sha256;
        }
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(key(id.get()).names());
            return id.get()
                    + "-"
                    + HexFormat.of().formatHex(mac.doFinal(sha256.getBytes(US_ASCII)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK has no HMAC", e);
        }
    }

    /** The id of the key in a {@link #name}. */
    public static Optional<String> keyOf(String name) {
        return name.indexOf('-') == ID_CHARS
                ? Optional.of(name.substring(0, ID_CHARS))
                : Optional.empty();
    }
}
