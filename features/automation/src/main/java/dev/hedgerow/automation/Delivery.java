package dev.hedgerow.automation;

import dev.hedgerow.core.Core;
import dev.hedgerow.egress.OutboundCall;
import dev.hedgerow.egress.Secrets;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.OperationType;
import dev.hedgerow.operations.RetryPolicy;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.operations.Target;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tools.jackson.databind.json.JsonMapper;

/**
 * Operation that posts one event, at least once, signed as Standard Webhooks 1.0.0 specifies. It
 * follows no redirect, and reads only the status of the response.
 */
final class Delivery implements OperationType<Delivery.Request> {
    static final String KIND = "deliver-webhook";

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /**
     * While so many deliveries run, the server claims no more, so that slow receivers leave workers
     * for other operations.
     */
    private static final int RUNNING_MAX = 2;

    private final Core core;
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicLong delivered = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    Delivery(Core core) {
        this.core = core;
    }

    /** The body of the HTTP request. */
    public record Payload(String type, String timestamp, Map<String, String> data) {}

    /**
     * @param message the id by which a receiver recognizes duplicates
     */
    public record Request(String webhook, String name, String message, Payload payload) {}

    public long delivered() {
        return delivered.get();
    }

    public long failures() {
        return failures.get();
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Class<Request> request() {
        return Request.class;
    }

    @Override
    public List<Target> targets(Request request) {
        return List.of(Webhook.target(request.webhook()));
    }

    @Override
    public boolean canRunHere(Request request) {
        return running.get() < RUNNING_MAX;
    }

    @Override
    public RetryPolicy retry() {
        return new RetryPolicy(30, Duration.ofSeconds(1), Duration.ofMinutes(5), Set.of());
    }

    @Override
    public Duration retention() {
        return Duration.ofDays(3);
    }

    @Override
    public void run(Request request, Steps steps) {
        running.incrementAndGet();
        try {
            Optional<Webhook> webhook;
            try (var now = core.store().snapshot()) {
                webhook =
                        Webhook.find(now, steps.origin().tenant(), request.name())
                                .filter(found -> found.id().equals(request.webhook()));
            }
            webhook.ifPresent(found -> steps.run("post", () -> deliver(found, request)));
        } catch (HedgerowException e) {
            failures.incrementAndGet();
            throw e;
        } finally {
            running.decrementAndGet();
        }
    }

    private void deliver(Webhook webhook, Request request) {
        Secrets secrets = core.egress().secrets();
        URI url = URI.create(secrets.open(webhook.sealedUrl()));
        byte[] body = JsonMapper.shared().writeValueAsBytes(request.payload());
        long seconds = core.environment().clock().instant().getEpochSecond();
        String signature =
                sign(
                        secrets.open(webhook.sealedKey()),
                        request.message() + "." + seconds + ".",
                        body);
        Map<String, String> headers =
                Map.of(
                        "Content-Type",
                        "application/json",
                        "webhook-id",
                        request.message(),
                        "webhook-timestamp",
                        Long.toString(seconds),
                        "webhook-signature",
                        "v1," + signature);
        try (var call =
                OutboundCall.within(TIMEOUT, core.egress().webhookHosts(), core.environment())) {
            int status = call.send("POST", url, headers, body);
            if (status / 100 != 2) {
                throw new IOException("it responded with status " + status);
            }
            delivered.incrementAndGet();
        } catch (IOException e) {
            throw HedgerowException.causedBy(
                    e,
                    Failure.UNAVAILABLE,
                    "The webhook '%s' failed at %s: %s. Its receiver must answer with 2xx within %d s"
                            .formatted(
                                    webhook.name(),
                                    webhook.origin(),
                                    e.getMessage(),
                                    TIMEOUT.toSeconds()));
        }
    }

    private static String sign(String key, String prefix, byte[] body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(Base64.getDecoder().decode(key), mac.getAlgorithm()));
            mac.update(prefix.getBytes(StandardCharsets.US_ASCII));
            return Base64.getEncoder().encodeToString(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("The JDK has no HMAC-SHA256", e);
        }
    }
}
