package dev.hedgerow.search;

import java.util.List;

/** The part of a property that matches a query best. */
public record Passage(String property, String text, List<Match> matches) {
    public Passage {
        matches = List.copyOf(matches);
    }

    /** A matching word or phrase, in UTF-16 offsets of the passage; {@code to} is exclusive. */
    public record Match(int from, int to) {}
}
