package dev.hedgerow.operations;

import dev.hedgerow.operations.record.Limits;

/**
 * An object on which an operation works.
 *
 * @param kind the kind of object, such as {@code graph}; 1 to 64 characters
 * @param id of the object; 1 to 255 characters
 */
public record Target(String kind, String id, Mode mode) {
    public Target {
        Limits.name("target kind", kind, Limits.KIND_CHARS_MAX);
        Limits.name("target id", id, Limits.NAME_CHARS_MAX);
    }

    public static Target exclusive(String kind, String id) {
        return new Target(kind, id, Mode.EXCLUSIVE);
    }

    public static Target shared(String kind, String id) {
        return new Target(kind, id, Mode.SHARED);
    }

    public boolean sameThing(Target other) {
        return kind.equals(other.kind) && id.equals(other.id);
    }

    @Override
    public String toString() {
        return kind + " " + id;
    }

    /** Which other operations can run on the target at the same time. */
    public enum Mode {
        /** Excludes all other operations on the target. */
        EXCLUSIVE(0),
        /** Excludes only exclusive operations. */
        SHARED(1);

        private final int number;

        Mode(int number) {
            this.number = number;
        }

        /** The number in the stored format. */
        public int number() {
            return number;
        }
    }
}
