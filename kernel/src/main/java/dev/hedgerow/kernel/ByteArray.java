package dev.hedgerow.kernel;

/** A binary value, for the layers that do not know the types of a schema. */
public interface ByteArray extends HeapSize {
    /** The content, which must not be modified. */
    byte[] bytes();
}
