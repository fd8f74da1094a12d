package dev.hedgerow.access;

import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.access.SignIns;
import dev.hedgerow.core.access.Users.User;
import dev.hedgerow.store.Tuple;
import java.util.List;
import java.util.Optional;

/** Turns the password of a local user into a session. */
record PasswordSignIn(Core core, Accounts accounts) {
    void serve() {
        core.locator().link().serve(SignIns.PASSWORD, this::signIn);
    }

    private AccessTokens.Session signIn(SignIns.Password attempt) {
        int slash = attempt.user().indexOf('/');
        String tenant = slash < 0 ? AccessTokens.TENANT : attempt.user().substring(0, slash);
        String name = attempt.user().substring(slash + 1);
        Tuple verified = accounts.verify(tenant, name, attempt.password(), attempt.address());
        String secret = core.accessTokens().newSecret();
        var purpose =
                new Accounts.Purpose(
                        "",
                        Optional.empty(),
                        List.of(),
                        accounts.now(),
                        accounts.now().plus(Accounts.SESSION));
        User user =
                core.store()
                        .transact(tx -> {
                            User found = Accounts.unchanged(tx, tenant, name, verified);
                            var _ = accounts.begin(tx, tenant, found, secret, purpose);
                            return found;
                        });
        accounts.countSignIn(tenant, user, "", attempt.address());
        return new AccessTokens.Session(secret, purpose.expires());
    }
}
