package dev.hedgerow.store;

/**
 * A part of the key space that one layer owns. Its number is part of the stored format and is never
 * reused.
 *
 * @param number 1 to 65,535; those below 16 belong to the store
 * @param name the owning layer, for messages
 */
public record Subspace(int number, String name) {
    public Subspace {
        if (number < 1 || number > 0xffff) {
            throw new IllegalArgumentException(
                    "Internal error, please report it: a subspace number must be between 1 and 65535, got "
                            + number);
        }
    }

    public Key key(Object... elements) {
        return Key.of(this, Tuple.of(elements));
    }
}
