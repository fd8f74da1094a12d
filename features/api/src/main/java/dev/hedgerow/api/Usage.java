package dev.hedgerow.api;

import dev.hedgerow.api.schema.SchemaName;
import java.util.List;
import java.util.Optional;

/**
 * What a graph, or a tenant, used on one day.
 *
 * @param day the date in UTC, such as {@code 2030-01-31}
 * @param graphId absent in the sum of a tenant
 * @param graph its latest name; absent in the sum of a tenant
 * @param requests authorized REST requests for the graph, and Bolt statements
 * @param executionMs the time for which they held a CPU slot
 * @param rowsWritten inserted, updated and deleted on any branch
 * @param storedBytes the day's last estimate of the size on disk, with history, on one server
 */
public record Usage(
        String day,
        String tenant,
        Optional<String> graphId,
        Optional<String> graph,
        long requests,
        double executionMs,
        long rowsWritten,
        long storedBytes) {
    /** Orders the entries of a report, and identifies one. */
    public String position() {
        return day + " " + tenant + " " + graphId.orElse("");
    }

    /** This entry with the figures of another one added. */
    public Usage plus(Usage other) {
        return new Usage(
                day,
                tenant,
                graphId,
                graph,
                requests + other.requests,
                Math.round((executionMs + other.executionMs) * 1e3) / 1e3,
                rowsWritten + other.rowsWritten,
                storedBytes + other.storedBytes);
    }

    /** A page of a usage report, ordered by day, tenant and graph id. */
    @SchemaName("UsagePage")
    public record Page(List<Usage> usage, Optional<String> next) implements Paged {}
}
