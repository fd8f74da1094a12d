package dev.hedgerow.core.access;

import dev.hedgerow.kernel.ValueMap;
import java.util.EnumSet;
import java.util.Set;

/** The right of a token, a short form for the privileges of its grant. */
public enum AccessLevel {
    READ(EnumSet.of(Privilege.READ)),
    WRITE(EnumSet.range(Privilege.READ, Privilege.CREATE)),
    ADMINISTER(EnumSet.of(Privilege.ADMINISTER));

    @SuppressWarnings("ImmutableEnumChecker")
    private final Set<Privilege> privileges;

    AccessLevel(Set<Privilege> privileges) {
        this.privileges = ValueMap.setOf(privileges);
    }

    Set<Privilege> privileges() {
        return privileges;
    }

    /** The lowest one that includes a privilege. */
    static AccessLevel of(Privilege needed) {
        return switch (needed) {
            case RUN, READ, UNMASK -> READ;
            case ADMINISTER -> ADMINISTER;
            default -> WRITE;
        };
    }
}
