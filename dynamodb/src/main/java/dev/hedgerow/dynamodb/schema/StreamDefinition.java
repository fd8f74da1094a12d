package dev.hedgerow.dynamodb.schema;

/**
 * The settings of a stream of item changes.
 *
 * @param id never used again; the keys of its records begin with it
 * @param createdMillis since 1970; for its label
 */
public record StreamDefinition(long id, View view, long createdMillis) {
    /** The content of a stream record. */
    public enum View {
        KEYS_ONLY,
        NEW_IMAGE,
        OLD_IMAGE,
        NEW_AND_OLD_IMAGES;

        public boolean showsOld() {
            return this == OLD_IMAGE || this == NEW_AND_OLD_IMAGES;
        }

        public boolean showsNew() {
            return this == NEW_IMAGE || this == NEW_AND_OLD_IMAGES;
        }
    }
}
