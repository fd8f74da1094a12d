package dev.hedgerow.graph.archive;

import dev.hedgerow.store.Key;
import dev.hedgerow.store.Reader.Entry;
import java.util.function.Consumer;

/**
 * The rows of another layer in the dump of one graph.
 *
 * @param check throws for an invalid row
 */
public record DumpPart(String name, Key prefix, Consumer<Entry> check) {}
