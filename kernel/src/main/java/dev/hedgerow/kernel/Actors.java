package dev.hedgerow.kernel;

/** The names of actors in commits: that of a token, of a user, or {@code USER via CLIENT}. */
public final class Actors {
    public static final String VIA = " via ";

    private Actors() {}

    /**
     * Who answers for an actor, and whose quotas it uses: the owner of a token or agent, or else
     * the actor itself.
     */
    public static String person(String actor) {
        return actor.contains(VIA) ? actor.substring(0, actor.indexOf(VIA)) : actor;
    }
}
