package dev.hedgerow.kernel;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * A pool of bytes or of slots that is shared by tenant first, and then by user or token, like the
 * nested limits of Linux's control groups. A tenant creates its own tokens, so only the limit of
 * the tenant protects others. Thread-safe; nothing waits.
 *
 * <ul>
 *   <li>A tenant holds at most three quarters of the pool, unless it is the only one.
 *   <li>An {@linkplain #account account} holds at most its own limit.
 *   <li>The last eighth of the pool is for tenants that hold at most a sixteenth of it, and the
 *       last eighth of a tenant's part for such accounts. So two greedy callers leave room for a
 *       quiet one.
 * </ul>
 */
public final class FairShare {
    private static final int RESERVE = 8;
    private static final int SMALL = 16;

    private final LongSupplier size;
    private final LongSupplier accountMax;
    private final BooleanSupplier hasOneTenant;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<String, Long> accounts = new HashMap<>();
    private final Map<String, Long> tenants = new HashMap<>();
    private long used;

    /**
     * The limit that a request has met.
     *
     * @param whose {@code this token}, {@code this tenant} or {@code the server}
     */
    public record Refusal(String whose, long limit) {}

    /** A pool that always keeps a part for further tenants. */
    public FairShare(long total, long accountMax) {
        this(total, () -> accountMax, () -> false);
    }

    /**
     * @param hasOneTenant can block; it is asked only when a tenant wants more than its part
     */
    public FairShare(long total, LongSupplier accountMax, BooleanSupplier hasOneTenant) {
        this(() -> total, accountMax, hasOneTenant);
    }

    /** A pool whose size changes. */
    public FairShare(LongSupplier size, LongSupplier accountMax, BooleanSupplier hasOneTenant) {
        this.size = size;
        this.accountMax = accountMax;
        this.hasOneTenant = hasOneTenant;
    }

    /** The name under which a user or token of a tenant is charged, in every pool. */
    public static String account(String tenant, String name) {
        return tenant + "/" + name;
    }

    /** The tenant of an account. The work of the server itself has the empty one. */
    public static String tenant(String account) {
        return account.substring(0, Math.max(0, account.indexOf('/')));
    }

    /** Takes an amount, unless it returns why not. */
    public Optional<Refusal> take(String account, long amount) {
        long total = size.getAsLong();
        long part = total - total / 4;
        Optional<Refusal> refusal = take(account, amount, total, part, true);
        return refusal.isPresent() && hasOneTenant.getAsBoolean()
                ? take(account, amount, total, total, false)
                : refusal;
    }

    private Optional<Refusal> take(
            String account, long amount, long total, long part, boolean isShared) {
        String tenant = tenant(account);
        long ownMax = accountMax.getAsLong();
        lock.lock();
        try {
            long own = accounts.getOrDefault(account, 0L) + amount;
            long ofTenant = tenants.getOrDefault(tenant, 0L) + amount;
            if (own > ownMax) {
                return Optional.of(new Refusal("this token", ownMax));
            }
            if (isShared && ofTenant > available(total, part, own)) {
                return Optional.of(new Refusal("this tenant", part));
            }
            if (used + amount > available(total, total, isShared ? ofTenant : own)) {
                return Optional.of(new Refusal("the server", total));
            }
            accounts.put(account, own);
            tenants.put(tenant, ofTenant);
            used += amount;
            return Optional.empty();
        } finally {
            lock.unlock();
        }
    }

    private static long available(long total, long limit, long held) {
        return held <= total / SMALL ? limit : limit - limit / RESERVE;
    }

    /** Returns an amount that the account has taken. */
    public void give(String account, long amount) {
        lock.lock();
        try {
            accounts.computeIfPresent(account, (_, held) -> held == amount ? null : held - amount);
            tenants.computeIfPresent(
                    tenant(account), (_, held) -> held == amount ? null : held - amount);
            used -= amount;
        } finally {
            lock.unlock();
        }
    }

    /** What all accounts hold. */
    public long used() {
        lock.lock();
        try {
            return used;
        } finally {
            lock.unlock();
        }
    }
}
