package dev.hedgerow.files;

/**
 * What the dates and times of a typed file become. The usual ones have a {@link RawVector.Kind} in
 * any case.
 */
public enum Times {
    /** ISO 8601, in which a local time counts as UTC. */
    TEXT_IN_UTC,
    /** ISO 8601, in which a local time has no offset. The schema of a typed graph parses it. */
    TEXT,
    /**
     * Objects of {@code java.time} with their zones, since an open graph takes a text for a string.
     */
    OBJECTS
}
