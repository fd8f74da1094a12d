package dev.hedgerow.search;

/** An entity that a search has found. A greater score is better. */
public record Hit(long entity, float score) {}
