package dev.hedgerow.graph.baseline;

import dev.hedgerow.graph.Dataset;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.schema.Values;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What people have decided against the files for one imported row, so that no release asks again
 * (docs/internals/loads.md). A decision only keeps what the graph has. It never writes, so it
 * cannot overwrite a later edit.
 *
 * @param isAbsent whether the files lack the row now. Its baseline then has their last values, and
 *     no sync deletes it
 * @param outlivesRemoval whether the edited row stays when the files remove it
 * @param overruled earlier values of the files that an edit has replaced, oldest first, as {@code
 *     part=digest}. The {@value #OVERRULED_MAX} newest are kept
 */
public record RowDecisions(boolean isAbsent, boolean outlivesRemoval, List<String> overruled) {
    public static final RowDecisions NONE = new RowDecisions(false, false, List.of());

    private static final int OVERRULED_MAX = 200;
    private static final int DIGEST_BYTES = 12;

    public RowDecisions {
        List<String> all = overruled.isEmpty() ? overruled : overruled.stream().distinct().toList();
        overruled = List.copyOf(all.subList(Math.max(0, all.size() - OVERRULED_MAX), all.size()));
    }

    /** The decisions after the files have removed the row, and the graph has not followed. */
    public RowDecisions removed(boolean isDecided) {
        return new RowDecisions(true, outlivesRemoval || isDecided, overruled);
    }

    /** The decisions while the files have the row. */
    public RowDecisions present() {
        return isAbsent ? new RowDecisions(false, outlivesRemoval, overruled) : this;
    }

    /**
     * @param part see {@link RowParts#of}
     * @param value null for an empty cell
     */
    public boolean overrules(Object part, @Nullable Object value) {
        return !overruled.isEmpty() && overruled.contains(entry(part, value));
    }

    /** The parts with overruled values, as strings. */
    Stream<String> parts() {
        return overruled.stream().map(each -> each.substring(0, each.lastIndexOf('=')));
    }

    /** Adds a value for {@link #overrules}. */
    public RowDecisions with(Object part, @Nullable Object value) {
        return new RowDecisions(
                isAbsent,
                outlivesRemoval,
                Stream.concat(overruled.stream(), Stream.of(entry(part, value))).toList());
    }

    /** Forgets the values of some parts. */
    public RowDecisions without(Set<?> parts) {
        return new RowDecisions(
                isAbsent,
                outlivesRemoval,
                overruled.stream()
                        .filter(each ->
                                parts.stream().noneMatch(part -> each.startsWith(part + "=")))
                        .toList());
    }

    /** The decisions of two branches together. */
    RowDecisions merge(RowDecisions base, RowDecisions theirs) {
        return new RowDecisions(
                isAbsent == base.isAbsent ? theirs.isAbsent : isAbsent,
                outlivesRemoval == base.outlivesRemoval ? theirs.outlivesRemoval : outlivesRemoval,
                Stream.concat(overruled.stream(), theirs.overruled.stream())
                        .filter(each ->
                                !base.overruled.contains(each)
                                        || (overruled.contains(each)
                                                && theirs.overruled.contains(each)))
                        .toList());
    }

    /** Whether these keep anything from later imports that the earlier ones did not. */
    boolean exceeds(RowDecisions earlier) {
        return (outlivesRemoval && !earlier.outlivesRemoval)
                || !earlier.overruled.containsAll(overruled);
    }

    /** A digest has a fixed size, whereas a value can fill a row. */
    private static String entry(Object part, @Nullable Object value) {
        if (value == null) {
            return part + "=";
        }
        String text =
                part instanceof Integer
                        ? HexFormat.of().formatHex(Values.encode(value))
                        : Dataset.text(value);
        return part + "=" + HexFormat.of().formatHex(Digests.sha256(text), 0, DIGEST_BYTES);
    }
}
