package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.wire.JsonInput;
import java.util.HashMap;
import java.util.Optional;

/**
 * {@code SSESpecification} in a request. Infrastructure tools send it, so it is accepted. The
 * server does not encrypt, and describes the table's encryption as disabled.
 *
 * @param key present if encryption is asked for; an empty string for the default key
 */
public record EncryptionRequest(Optional<String> key) {

    private static final int KEY_CHARS_MAX = 2_048;

    public static EncryptionRequest read(JsonInput input) {
        var isEnabled = new boolean[1];
        var texts = new HashMap<String, String>();
        input.structure((name, value) -> {
            switch (name) {
                case "Enabled" -> isEnabled[0] = value.bool();
                case "SSEType", "KMSMasterKeyId" -> texts.put(name, value.string());
                default -> value.skip();
            }
        });
        String key = texts.getOrDefault("KMSMasterKeyId", "");
        if (!texts.getOrDefault("SSEType", "KMS").equals("KMS")) {
            throw ErrorMessage.ENCRYPTION.refusal("SSEType must be KMS");
        }
        if (!isEnabled[0] && !key.isEmpty()) {
            throw ErrorMessage.ENCRYPTION.refusal("KMSMasterKeyId needs Enabled to be true");
        }
        if (key.length() > KEY_CHARS_MAX) {
            throw ErrorMessage.ENCRYPTION.refusal(
                    "KMSMasterKeyId must have at most %d characters".formatted(KEY_CHARS_MAX));
        }
        return new EncryptionRequest(isEnabled[0] ? Optional.of(key) : Optional.empty());
    }
}
