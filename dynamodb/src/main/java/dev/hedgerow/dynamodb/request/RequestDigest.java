package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.item.ItemChange;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A digest of a request that does not depend on the order of its maps. */
public final class RequestDigest {
    private final MessageDigest digest;

    public RequestDigest() {
        try {
            digest = MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }

    public RequestDigest add(@Nullable String text) {
        return add(text == null ? null : text.getBytes(StandardCharsets.UTF_8));
    }

    public RequestDigest add(@Nullable Map<String, Value> attributes) {
        return add(attributes == null ? null : StoredItem.of(new TreeMap<>(attributes)).bytes());
    }

    private RequestDigest add(byte @Nullable [] bytes) {
        int length = bytes == null ? -1 : bytes.length;
        digest.update(ByteBuffer.allocate(Integer.BYTES).putInt(length).array());
        if (bytes != null) {
            digest.update(bytes);
        }
        return this;
    }

    /** Adds one member of a transaction. */
    public RequestDigest add(
            ItemChange.WriteKind writeKind, Parameters p, Map<String, Value> attributes) {
        add(writeKind.name()).add(p.tableName).add(attributes);
        add(p.updateExpression).add(p.conditionExpression);
        add(p.returnValuesOnConditionCheckFailure);
        add(p.values == null ? null : p.values.values());
        if (p.names != null) {
            new TreeMap<>(p.names).forEach((name, value) -> add(name).add(value));
        }
        return this;
    }

    public byte[] bytes() {
        return digest.digest();
    }
}
