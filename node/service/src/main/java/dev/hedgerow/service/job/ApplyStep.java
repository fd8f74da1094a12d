package dev.hedgerow.service.job;

/** The steps of a schema migration, in order. */
public enum ApplyStep {
    CHANGED,
    FILLED,
    CLEARED
}
