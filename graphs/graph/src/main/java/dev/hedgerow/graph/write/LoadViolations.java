package dev.hedgerow.graph.write;

import dev.hedgerow.graph.storage.Violations;
import dev.hedgerow.kernel.Violation;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The problems of a load. Rows of one file with the same problem are one problem, with the position
 * of the first row and the number of rows. Problems are sorted by their position in the input.
 */
public final class LoadViolations extends Violations {
    /** The number of different problems that are distinguished; further ones are only counted. */
    private static final int KINDS_MAX = 10_000;

    private static final Pattern LOCATION = Pattern.compile("(.*?):([0-9]+)(:[0-9]+)?");

    /**
     * Parts of a message that differ between rows with the same problem: values, keys and numbers.
     */
    private static final Pattern VALUES =
            Pattern.compile("'[^']*'|\\[[^\\]]*\\]|\\S+:[0-9]+|: -?[0-9][^ ]*|\\b[0-9][0-9,.]*\\b");

    private final int max;
    private final Map<Kind, Group> groups = new LinkedHashMap<>();
    private long others;

    public LoadViolations(int max) {
        super(max);
        this.max = max;
    }

    private record Kind(String file, String problem) {}

    /** Rows with the same problem. */
    private record Group(long line, Violation first, long rows) {
        Group with(long other, Violation violation) {
            return other < line
                    ? new Group(other, violation, rows + 1)
                    : new Group(line, first, rows + 1);
        }

        Violation violation() {
            return rows == 1
                    ? first
                    : first.reworded(
                            rows == 2
                                    ? first.problem() + "; 1 more row has this problem"
                                    : "%s; %,d more rows have this problem"
                                            .formatted(first.problem(), rows - 1),
                            first.fix());
        }
    }

    @Override
    public Violations fresh() {
        return new LoadViolations(max);
    }

    @Override
    public void add(Violation violation) {
        Matcher location = LOCATION.matcher(violation.place());
        boolean hasLine = location.matches();
        String file = hasLine ? location.group(1) : violation.place();
        long line = hasLine ? Long.parseLong(location.group(2)) : 0;
        var kind = new Kind(file, VALUES.matcher(violation.problem()).replaceAll("…"));
        @Nullable Group group = groups.get(kind);
        if (group != null) {
            groups.put(kind, group.with(line, violation));
        } else if (groups.size() < KINDS_MAX) {
            groups.put(kind, new Group(line, violation, 1));
        } else {
            others++;
        }
    }

    @Override
    public boolean isEmpty() {
        return groups.isEmpty();
    }

    @Override
    public long total() {
        return groups.size() + others;
    }

    @Override
    public List<Violation> first() {
        return groups.entrySet().stream()
                .sorted(
                        Comparator.comparing((Map.Entry<Kind, Group> e) -> e.getKey().file())
                                .thenComparingLong(e -> e.getValue().line()))
                .limit(max)
                .map(entry -> entry.getValue().violation())
                .toList();
    }
}
