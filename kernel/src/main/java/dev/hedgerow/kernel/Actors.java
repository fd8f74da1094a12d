package dev.hedgerow.kernel;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of actors in commits: that of a token, of a user, or {@code USER via CLIENT}. */
public final class Actors {
    public static final String VIA = " via ";

    private static final String SCOPE = ".scope-";
    private static final Pattern SCOPED =
            Pattern.compile(".*\\.scope-([0-9a-f]{16})", Pattern.DOTALL);

    private static final Pattern RESERVED =
            Pattern.compile(
                    "(?i)origin:.*|rule of .*|expire-branches|the operator|.* via( .*)?|.* as reviewer");

    private Actors() {}

    /** Whether a name has one of the forms that the server gives to actors. */
    public static boolean isReserved(String name) {
        return RESERVED.matcher(name.strip().replaceAll("[\\h\\v]+", " ")).matches()
                || scopeDigest(name).isPresent();
    }

    /**
     * Who answers for an actor, and whose quotas it uses: the owner of a token or agent, or else
     * the actor itself.
     */
    public static String person(String actor) {
        return actor.contains(VIA) ? actor.substring(0, actor.indexOf(VIA)) : actor;
    }

    /** The actor of a token that is bound to the memory scope with this digest of 16 hex digits. */
    public static String inScope(String actor, String digest) {
        return actor + SCOPE + digest;
    }

    /** The digest that {@link #inScope} has added to an actor. */
    public static Optional<String> scopeDigest(String actor) {
        return Optional.of(SCOPED.matcher(actor))
                .filter(Matcher::matches)
                .map(found -> found.group(1));
    }
}
