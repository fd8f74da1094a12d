package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;

/** The immutable properties of a volume: its zone, tier and provider. */
public record VolumeSpec(String zone, String tier, String provider) {
    public VolumeSpec {
        FieldLimits.word("zone", zone);
        FieldLimits.word("tier", tier);
        FieldLimits.word("volume provider", provider);
    }
}
