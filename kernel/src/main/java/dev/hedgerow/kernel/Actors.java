package dev.hedgerow.kernel;

import java.util.regex.Pattern;

/** The names of actors in commits: that of a token, of a user, or {@code USER via CLIENT}. */
public final class Actors {
    public static final String VIA = " via ";

    private static final Pattern RESERVED =
            Pattern.compile(
                    "(?i)rule of .*|expire-branches|the operator|.* via( .*)?|.* as reviewer");

    private Actors() {}

    /** Whether a name has one of the forms that the node gives to actors. */
    public static boolean isReserved(String name) {
        return RESERVED.matcher(name.strip().replaceAll("[\\h\\v]+", " ")).matches();
    }

    /**
     * Who answers for an actor, and whose quotas it uses: the owner of a token or agent, or else
     * the actor itself.
     */
    public static String person(String actor) {
        return actor.contains(VIA) ? actor.substring(0, actor.indexOf(VIA)) : actor;
    }
}
