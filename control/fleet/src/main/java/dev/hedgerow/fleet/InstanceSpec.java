package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * The properties that an instance reports when it registers.
 *
 * @param address for other servers, {@code host:port}
 * @param labels at most {@link #LABELS_MAX}, kept sorted
 */
public record InstanceSpec(
        String address, String zone, String tier, Capacity capacity, Map<String, String> labels) {
    public static final int LABELS_MAX = 32;

    public InstanceSpec {
        FieldLimits.text("an address", address);
        FieldLimits.word("zone", zone);
        FieldLimits.word("tier", tier);
        if (labels.size() > LABELS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "an instance must have at most %d labels, got %d"
                            .formatted(LABELS_MAX, labels.size()));
        }
        labels.forEach((name, value) -> {
            FieldLimits.word("label", name);
            FieldLimits.text("a label", value);
        });
        labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    }
}
