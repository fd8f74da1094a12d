package dev.hedgerow.bolt.packstream;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A message: a tag and up to 15 fields. */
public record Structure(int tag, List<@Nullable Object> fields) {}
