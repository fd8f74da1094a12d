package dev.hedgerow.store;

import static dev.hedgerow.store.TestRows.SPACE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.TransactionOptions.Token;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;

/** Transactions with an idempotency token, on every storage. */
final class IdempotencyTokenTest {
    @EveryStore
    void K7_repeatedTokenGetsTheFirstResultAndHappensOnce(StoreKind kind) {
        try (var place = kind.place()) {
            var token = new Token(SPACE.key("home"), "t1", Instant.now());
            var options = TransactionOptions.DEFAULT.withToken(token);
            CommitTimestamp first;
            try (var store = place.open()) {
                first = store.transact(options, IdempotencyTokenTest::countWithReceipt).stamp();
                assertReplayed(store, options, first);
            }
            try (var store = place.open()) {
                assertReplayed(store, options, first);
                try (var snapshot = store.snapshot()) {
                    var counter = snapshot.get(SPACE.key("count")).orElseThrow();
                    assertThat(Transaction.counter(counter)).isEqualTo(1);
                }
            }
        }
    }

    private static String countWithReceipt(Transaction tx) {
        tx.add(SPACE.key("count"), 1);
        tx.setIdempotentResult("done".getBytes(UTF_8));
        return "done";
    }

    private static void assertReplayed(
            Store store, TransactionOptions options, CommitTimestamp first) {
        assertThat(store.transact(options, IdempotencyTokenTest::countWithReceipt))
                .isInstanceOfSatisfying(
                        Store.Outcome.Replayed.class,
                        replayed -> {
                            assertThat(replayed.receipt()).isEqualTo("done".getBytes(UTF_8));
                            assertThat(replayed.stamp()).isEqualTo(first);
                        });
    }

    @EveryStore
    void K7_attemptsAtTheSameTimeHappenOnce(StoreKind kind) throws InterruptedException {
        try (var place = kind.place();
                var store = place.open()) {
            var stamps = Collections.synchronizedSet(new HashSet<CommitTimestamp>());
            var token = new Token(SPACE.key("home"), "t1", Instant.now());
            var options = TransactionOptions.DEFAULT.withToken(token);
            var threads = new ArrayList<Thread>();
            for (int i = 0; i < 8; i++) {
                threads.add(
                        Environment.system()
                                .threads()
                                .start(
                                        "attempt-" + i,
                                        () ->
                                                stamps.add(
                                                        store.transact(
                                                                        options,
                                                                        IdempotencyTokenTest
                                                                                ::countWithReceipt)
                                                                .stamp())));
            }
            for (Thread thread : threads) {
                thread.join();
            }
            assertThat(stamps).hasSize(1);
            try (var snapshot = store.snapshot()) {
                var counter = snapshot.get(SPACE.key("count")).orElseThrow();
                assertThat(Transaction.counter(counter)).isEqualTo(1);
            }
        }
    }

    @EveryStore
    void K18_expiredOrFutureTokenIsRefusedAndNothingHappens(StoreKind kind) {
        try (var place = kind.place();
                var store = place.open()) {
            for (Instant born : List.of(Instant.EPOCH, Instant.now().plusSeconds(60))) {
                var token = new Token(SPACE.key("home"), "t", born);
                assertThatThrownBy(() ->
                                store.transact(
                                        TransactionOptions.DEFAULT.withToken(token),
                                        IdempotencyTokenTest::countWithReceipt))
                        .isInstanceOfSatisfying(
                                HedgerowException.class,
                                e -> assertThat(e.failure()).isEqualTo(Failure.TOKEN_EXPIRED));
            }
            try (var snapshot = store.snapshot()) {
                assertThat(snapshot.get(SPACE.key("count"))).isEmpty();
            }
        }
    }
}
