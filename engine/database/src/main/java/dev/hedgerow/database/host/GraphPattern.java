package dev.hedgerow.database.host;

import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;

/** A pattern for the names of graphs, in which an asterisk stands for any characters. */
public record GraphPattern(String text) {
    private static final int CHARS_MAX = 100;
    private static final int PAGE = 1_000;
    private static final int PAGE_MIN = 100;

    /** Names contain only characters before this one. */
    private static final char LAST = '~';

    public GraphPattern {
        if (text.isEmpty() || text.length() > CHARS_MAX) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A graph pattern must be 1 to %d characters long, got %d"
                            .formatted(CHARS_MAX, text.length()));
        }
    }

    public boolean matches(String name) {
        return matches(text, name);
    }

    /** The same for any text, also for the names of branches. */
    public static boolean matches(String text, String name) {
        // allocates nothing: each request tests the patterns of its grants several times
        int first = text.indexOf('*');
        if (first < 0) {
            return name.equals(text);
        }
        int last = text.lastIndexOf('*');
        int end = name.length() - (text.length() - last - 1);
        if (end < first
                || !name.regionMatches(0, text, 0, first)
                || !name.regionMatches(end, text, last + 1, name.length() - end)) {
            return false;
        }
        int at = first;
        for (int star = first; star < last; star = text.indexOf('*', star + 1)) {
            int length = text.indexOf('*', star + 1) - star - 1;
            while (at + length <= end && !name.regionMatches(at, text, star + 1, length)) {
                at++;
            }
            at += length;
        }
        return at <= end;
    }

    /**
     * At most {@code limit} matching graphs of the tenant in this cell after the given name,
     * ordered by name.
     */
    public List<CatalogEntry> find(
            Graphs graphs, String tenant, Optional<String> after, int limit) {
        return scan(graphs, tenant, after, limit).limit(limit).toList();
    }

    public Stream<CatalogEntry> scan(
            Graphs graphs, String tenant, Optional<String> after, int expected) {
        return scan(
                (last, size) -> graphs.list(tenant, last, size),
                CatalogEntry::name,
                after,
                expected);
    }

    /**
     * The matches in a list that is ordered by name. Reads lazily, and only names that begin like
     * the pattern.
     *
     * @param pages returns at most so many elements after a name
     * @param expected about how many the caller takes
     */
    public <T> Stream<T> scan(
            BiFunction<Optional<String>, Integer, List<T>> pages,
            Function<T, String> name,
            Optional<String> after,
            int expected) {
        String prefix = text.substring(0, (text + "*").indexOf('*'));
        int size = Math.clamp(expected, PAGE_MIN, PAGE);
        return Stream.iterate(
                        pages.apply(after.or(() -> before(prefix)), size),
                        page -> !page.isEmpty(),
                        page ->
                                page.size() < size
                                        ? List.of()
                                        : pages.apply(
                                                Optional.of(name.apply(page.getLast())), size))
                .flatMap(List::stream)
                .takeWhile(each -> name.apply(each).startsWith(prefix))
                .filter(each -> matches(name.apply(each)));
    }

    /** A text between the names that begin with the prefix and all smaller names. */
    private static Optional<String> before(String prefix) {
        if (prefix.isEmpty()) {
            return Optional.empty();
        }
        int end = prefix.length() - 1;
        return Optional.of(prefix.substring(0, end) + (char) (prefix.charAt(end) - 1) + LAST);
    }

    @Override
    public String toString() {
        return text;
    }
}
