package dev.hedgerow.database.host;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Graphs that an operation could not change for the same reason.
 *
 * @param count the number of graphs
 * @param graphs the names of the first ones
 */
public record FailedGraphs(String reason, long count, List<String> graphs) {
    /** The most names in a report. */
    public static final int NAMES_MAX = 1_000;

    public FailedGraphs {
        graphs = List.copyOf(graphs);
    }

    /**
     * Groups failed graphs by their reasons. It keeps at most 50 reasons and 1,000 names, so that
     * they fit into the record of an operation; further graphs are only counted.
     */
    static final class Groups {
        private static final int REASONS_MAX = 50;
        private static final int REASON_CHARS_MAX = 1_000;

        private static final String OTHERS = "other reasons";

        private final Map<String, FailedGraphs> byReason = new LinkedHashMap<>();
        private int names;

        void add(FailedGraphs more) {
            String reason =
                    more.reason().length() > REASON_CHARS_MAX
                            ? more.reason().substring(0, REASON_CHARS_MAX) + "…"
                            : more.reason();
            if (!byReason.containsKey(reason) && byReason.size() >= REASONS_MAX) {
                reason = OTHERS;
            }
            FailedGraphs before = byReason.getOrDefault(reason, new FailedGraphs("", 0, List.of()));
            var listed = new ArrayList<String>(before.graphs());
            more.graphs().stream().limit(NAMES_MAX - names).forEach(listed::add);
            names += listed.size() - before.graphs().size();
            byReason.put(reason, new FailedGraphs(reason, before.count() + more.count(), listed));
        }

        List<FailedGraphs> all() {
            return List.copyOf(byReason.values());
        }
    }
}
