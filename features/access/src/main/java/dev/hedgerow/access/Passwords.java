package dev.hedgerow.access;

import dev.hedgerow.core.access.AccessTokens;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.Tuple;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;

/**
 * PBKDF2-HMAC-SHA256 (RFC 8018). Each row records its number of iterations. Hashing gets at most
 * two cores, and half of all.
 */
final class Passwords {
    private static final int SALT_BYTES = 16;
    private static final int HASH_BYTES = 32;
    private static final int LENGTH_MIN = 8;
    static final int LENGTH_MAX = 1_024;
    private static final Duration WAIT_MAX = Duration.ofSeconds(6);

    private final int iterations;
    private final Environment environment;
    private final Semaphore cores =
            new Semaphore(Math.clamp(Runtime.getRuntime().availableProcessors() / 2, 1, 2), true);

    Passwords(int iterations, Environment environment) {
        this.iterations = iterations;
        this.environment = environment;
    }

    /** The row for a new password. */
    Tuple hash(String password) {
        if (password.length() < LENGTH_MIN
                || password.length() > LENGTH_MAX
                || AccessTokens.isBearer(password)) {
            throw Call.invalid(
                    "A password must be %d to %,d characters long, and must not begin with the token prefix hg_"
                            .formatted(LENGTH_MIN, LENGTH_MAX));
        }
        var salt = new byte[SALT_BYTES];
        environment.random().nextBytes(salt);
        return Tuple.of(iterations, salt, derive(password, salt, iterations));
    }

    boolean matches(Optional<Tuple> stored, String password) {
        // A missing user costs as much time as a wrong password.
        Tuple row = stored.orElseGet(() -> Tuple.of(iterations, new byte[SALT_BYTES], new byte[0]));
        return password.length() <= LENGTH_MAX
                && MessageDigest.isEqual(
                        derive(password, row.bytes(1), Math.toIntExact(row.number(0))),
                        row.bytes(2));
    }

    /** On a virtual thread it would hold one of the few carriers of all requests. */
    private byte[] derive(String password, byte[] salt, int iterations) {
        try {
            ResourceAccount.current().pause();
            if (!cores.tryAcquire(WAIT_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
                throw HedgerowException.of(
                        Failure.OVERLOADED, "The server is checking too many passwords; try again");
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw HedgerowException.of(Failure.CANCELLED);
        }
        try {
            return CompletableFuture.supplyAsync(
                            () ->
                                    pbkdf2(
                                            new PBEKeySpec(
                                                    password.toCharArray(),
                                                    salt,
                                                    iterations,
                                                    HASH_BYTES * Byte.SIZE)),
                            body -> environment.threads().startDedicated("password", body))
                    .join();
        } finally {
            cores.release();
        }
    }

    private static byte[] pbkdf2(PBEKeySpec input) {
        try {
            return SecretKeyFactory.getInstance("PBKDF2WithHmacSHA256")
                    .generateSecret(input)
                    .getEncoded();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK has no PBKDF2", e);
        }
    }
}
