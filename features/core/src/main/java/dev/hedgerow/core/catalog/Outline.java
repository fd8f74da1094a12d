package dev.hedgerow.core.catalog;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.query.Freshness;
import java.util.Map;

/** What lists show of a graph without waking it. */
public record Outline(
        int schemaVersion, CommitTimestamp head, Map<String, Long> counts, Freshness freshness) {}
