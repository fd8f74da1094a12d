package dev.hedgerow.dynamodb.schema;

import java.util.ArrayList;
import java.util.List;

/**
 * The attributes of a key: the partition key and the sort key.
 *
 * @param hash the partition key: one attribute, up to four for a global index
 * @param range the sort key: at most one attribute, up to four for a global index
 */
public record KeySchema(List<KeyAttribute> hash, List<KeyAttribute> range) {
    public static final int PARTS_MAX = 4;

    /** All attributes, those of the partition key first. */
    public List<KeyAttribute> all() {
        var all = new ArrayList<>(hash);
        all.addAll(range);
        return all;
    }
}
