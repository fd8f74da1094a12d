package dev.hedgerow.dynamodb;

/**
 * An access key that signs requests.
 *
 * @param id sent with every request
 * @param secret creates the signatures; never sent
 * @param permission of the holder
 */
public record AccessKey(String id, String secret, Permission permission) {
    /** Omits the secret, because the text can appear in a log. */
    @Override
    public String toString() {
        return "AccessKey[" + id + "]";
    }
}
