package dev.hedgerow.cypher;

/** The direction in which a pattern follows relationships: out, in or both. */
public enum Direction {
    OUTGOING,
    INCOMING,
    BOTH;

    /** The direction seen from the other node. */
    public Direction reversed() {
        return switch (this) {
            case OUTGOING -> INCOMING;
            case INCOMING -> OUTGOING;
            case BOTH -> BOTH;
        };
    }
}
