package dev.hedgerow.core.event;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Locale;
import java.util.stream.Stream;

/** What a webhook can subscribe to. */
public enum EventType {
    OPERATION_FAILED,
    SOURCE_FAILED,
    INSTANCE_REPLACED,
    CELL_SILENT,
    CELL_RECOVERED,
    CELL_UNWRITABLE,
    CELL_UNSTABLE,
    REPLACEMENT_BLOCKED,
    BACKUP_OVERDUE,
    DISK_LOW,
    FLEET_DIFFERS,
    GRAPH_STALE,
    GRAPH_RESTORED,
    REVIEW_OPENED,
    REVIEW_COMMENTED,
    REVIEW_CHANGES_REQUESTED,
    REVIEW_TRIMMED,
    REVIEW_MERGED,
    REVIEW_CLOSED,
    BRANCH_COMMITTED;

    /** Whether it has no graph, and only the operator's tenant gets it. */
    public boolean isOfFleet() {
        return switch (this) {
            case INSTANCE_REPLACED,
                    CELL_SILENT,
                    CELL_RECOVERED,
                    CELL_UNWRITABLE,
                    CELL_UNSTABLE,
                    REPLACEMENT_BLOCKED,
                    BACKUP_OVERDUE,
                    DISK_LOW,
                    FLEET_DIFFERS ->
                    true;
            default -> false;
        };
    }

    /** Such as {@code graph.stale}. */
    public String word() {
        return name().toLowerCase(Locale.ROOT).replaceFirst("_", ".");
    }

    /**
     * @throws HedgerowException INVALID_REQUEST
     */
    public static EventType of(String word) {
        return Stream.of(values())
                .filter(each -> each.word().equals(word))
                .findFirst()
                .orElseThrow(() ->
                        HedgerowException.of(
                                Failure.INVALID_REQUEST,
                                "Unknown event '%.64s': expected one of %s"
                                        .formatted(
                                                word,
                                                Stream.of(values())
                                                        .map(EventType::word)
                                                        .toList())));
    }
}
