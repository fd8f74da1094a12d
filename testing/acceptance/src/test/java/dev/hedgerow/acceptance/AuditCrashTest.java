package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.packagednode.PackagedNode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A change and its entry in the audit log are one transaction. */
@Timeout(600)
@LongTier
final class AuditCrashTest {
    @TempDir Path folder;

    @Test
    void eachTokenThatOutlivesACrashHasOneEntry() throws Exception {
        long seed = Seeds.next();
        System.out.println("seed " + seed);
        var random = new SplittableRandom(seed);
        try (var node =
                new PackagedNode(
                        PackagedNode.distribution(), folder, AcceptanceFixture.ENVIRONMENT)) {
            for (int crash = 0; crash < 10; crash++) {
                node.start();
                HedgerowClient client = node.client(Duration.ZERO);
                var enough = new CountDownLatch(1 + random.nextInt(40));
                try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
                    for (int i = 0; i < 8; i++) {
                        // each ends with the failure of its call
                        var _ =
                                threads.submit(() ->
                                        Stream.generate(() ->
                                                        client.call(
                                                                AccessEndpoints.CREATE_TOKEN,
                                                                new Token.CreateToken(
                                                                        "t",
                                                                        Optional.empty(),
                                                                        Optional.empty(),
                                                                        Optional.empty(),
                                                                        Optional.empty(),
                                                                        Optional.empty())))
                                                .forEach(_ -> enough.countDown()));
                    }
                    enough.await();
                    node.kill();
                }
            }
            node.start();
            HedgerowClient client = node.client(Duration.ZERO);
            var page = new PageRequest(PageRequest.LIMIT_MAX, Optional.empty());
            List<String> tokens =
                    client.call(AccessEndpoints.LIST_TOKENS, page).tokens().stream()
                            .filter(each -> each.name().equals("t"))
                            .map(Token::id)
                            .toList();
            assertThat(
                            client.call(
                                            UserEndpoints.LIST_AUDIT,
                                            new UserEndpoints.ListAuditRequest(
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    Optional.empty(),
                                                    false,
                                                    page))
                                    .entries())
                    .extracting(each -> each.object().orElseThrow())
                    .hasSizeGreaterThan(10)
                    .containsExactlyInAnyOrderElementsOf(tokens);
        }
    }
}
