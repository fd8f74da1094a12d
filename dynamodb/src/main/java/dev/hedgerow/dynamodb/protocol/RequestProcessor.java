package dev.hedgerow.dynamodb.protocol;

import dev.hedgerow.dynamodb.Access;
import dev.hedgerow.dynamodb.AccessKey;
import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.ApiResponse;
import dev.hedgerow.dynamodb.Permission;
import dev.hedgerow.dynamodb.RequestHandler;
import dev.hedgerow.dynamodb.ResponseCallback;
import dev.hedgerow.dynamodb.signature.Request;
import dev.hedgerow.dynamodb.signature.RequestRejected;
import dev.hedgerow.dynamodb.signature.Signatures;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.JsonSize;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Processes a request in DynamoDB's order: protocol, operation, authentication, then parameters.
 */
public final class RequestProcessor {
    static final String JSON_1_0 = "application/x-amz-json-1.0";
    private static final String JSON = "application/json";
    private static final String HEALTHY = "healthy: dynamodb.us-east-1.amazonaws.com ";

    /**
     * Larger bodies are processed outside the event loop, because they would delay other requests.
     */
    private static final int SHORT_BYTES = 64 << 10;

    /** The maximum number of bytes that one compressed byte can become. */
    private static final long INFLATION_MAX = 1032;

    private static final Set<String> LOOPBACK = Set.of("localhost", "127.0.0.1", "[::1]");
    private static final System.Logger LOG = System.getLogger(RequestProcessor.class.getName());

    private final RequestHandler tables;
    private final Optional<Signatures> signatures;
    private final int bodyBytesMax;
    private final Memory memory;

    /** Memory that all requests share. */
    public interface Memory {
        /** Whether this many bytes are available when no other request holds any. */
        boolean holds(long bytes);

        /** Reserves memory, if there is enough. {@link #releaseBytes} must follow. */
        boolean reserveBytes(long bytes);

        void releaseBytes(long bytes);

        /** The response to a request for which this many bytes could not be reserved. */
        Reply refusal(long bytes);
    }

    public RequestProcessor(
            RequestHandler tables, Access access, int bodyBytesMax, Memory memory, Clock clock) {
        this.memory = memory;
        this.tables = tables;
        this.signatures =
                switch (access) {
                    case Access.Signed(var keys) -> Optional.of(new Signatures(keys, clock));
                    case Access.Unsigned() -> Optional.empty();
                };
        this.bodyBytesMax = bodyBytesMax;
    }

    /**
     * Replies to a complete request on the event loop, if that does not block. Never fails.
     *
     * @param callback receives the reply, possibly on another thread; must not block
     * @param mustWait runs instead if the caller has to use {@link #reply}
     */
    public void replyNonBlocking(Request request, Consumer<Reply> callback, Runnable mustWait) {
        Optional<String> type = contentType(request);
        Optional<String> operation = operation(request);
        if (type.isEmpty() || operation.isEmpty() || !canRunNonBlocking(request, operation.get())) {
            mustWait.run();
            return;
        }
        try {
            Optional<Permission> permission = known(request);
            if (permission.isEmpty()) {
                mustWait.run();
                return;
            }
            tables.answerNonBlocking(
                    operation.get(),
                    request.body(),
                    permission.get(),
                    new ResponseCallback() {
                        @Override
                        public void answered(ApiResponse apiResponse) {
                            callback.accept(of(apiResponse, operation.get(), type.get()));
                        }

                        @Override
                        public void mustWait() {
                            mustWait.run();
                        }
                    });
        } catch (RequestRejected requestRejected) {
            callback.accept(refused(type.get(), requestRejected));
        } catch (RuntimeException | AssertionError | StackOverflowError | OutOfMemoryError e) {
            callback.accept(unexpected(type.get(), e));
        }
    }

    private boolean canRunNonBlocking(Request request, String operation) {
        return request.method().equals("POST")
                && request.body().length <= SHORT_BYTES
                && request.header("content-encoding").isEmpty()
                && tables.canRunNonBlocking(operation);
    }

    /**
     * The permissions of the caller; empty if finding them would block, or if the caller has none.
     */
    private Optional<Permission> known(Request request) {
        if (signatures.isPresent()) {
            return signatures.get().checkKnown(request).map(AccessKey::permission);
        }
        return isOfThisMachine(request) ? Optional.of(Permission.ALL) : Optional.empty();
    }

    private static Reply refused(String type, RequestRejected requestRejected) {
        return ErrorResponses.refused(
                type, requestRejected.reason().type(), requestRejected.sentence());
    }

    private static Reply unexpected(String type, Throwable thrown) {
        LOG.log(System.Logger.Level.ERROR, "a request failed in an unexpected way", thrown);
        return ErrorResponses.internal(type);
    }

    private static Optional<String> operation(Request request) {
        return request.header("x-amz-target").flatMap(TargetHeader::operation);
    }

    private static Reply of(ApiResponse apiResponse, String operation, String type) {
        boolean known = !apiResponse.error().equals("UnknownOperationException");
        return new Reply(
                apiResponse.status(),
                Optional.of(type),
                apiResponse.body(),
                known ? operation : Reply.OTHER,
                apiResponse.error());
    }

    /** The reply to a complete request. Can block; never fails. */
    public Reply reply(Request request) {
        // uptime checks ask with HEAD, whose response is sent without the body
        boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
        if (reads && request.path().equals("/")) {
            byte[] body = HEALTHY.getBytes(StandardCharsets.US_ASCII);
            return new Reply(200, Optional.empty(), body, Reply.OTHER, "");
        }
        Optional<String> type = contentType(request);
        if (!request.method().equals("POST") || type.isEmpty()) {
            return ErrorResponses.notFound();
        }
        try {
            return answered(request, type.get());
        } catch (RequestRejected requestRejected) {
            return refused(type.get(), requestRejected);
        } catch (RuntimeException | AssertionError | StackOverflowError | OutOfMemoryError e) {
            return unexpected(type.get(), e);
        }
    }

    private Reply answered(Request request, String type) {
        Optional<String> operation = operation(request);
        if (operation.isEmpty()) {
            return ErrorResponses.unknownOperation(type);
        }
        Permission permission = Permission.ALL;
        if (signatures.isPresent()) {
            permission = signatures.get().check(request).permission();
        } else if (!isOfThisMachine(request)) {
            return ErrorResponses.accessDenied(
                    type,
                    "This port accepts unsigned requests only from local programs, not from web pages");
        }
        if (operation.get().equals(ApiAction.DESCRIBE_ENDPOINTS.wireName())) {
            return Endpoints.at(request.header("host").orElse(""), type);
        }
        Optional<String> encoding = request.header("content-encoding");
        long inflated =
                encoding.isEmpty()
                        ? 0
                        : Math.min(bodyBytesMax, INFLATION_MAX * request.body().length);
        if (!memory.reserveBytes(inflated)) {
            return memory.refusal(inflated);
        }
        try {
            byte[] body = Compression.inflated(request.body(), encoding, bodyBytesMax);
            return parsed(operation.get(), body, permission, type);
        } catch (Compression.DecompressionFailed e) {
            return e.isTooLarge() ? ErrorResponses.tooLarge() : ErrorResponses.serialization(type);
        } finally {
            memory.releaseBytes(inflated);
        }
    }

    /** The memory for a parsed body. Many small values need a multiple of their length. */
    private Reply parsed(String operation, byte[] body, Permission permission, String type) {
        long bytes = body.length + JsonSize.memory(JsonSize.values(body));
        if (!memory.holds(bytes)) {
            // a retry would not help
            return ErrorResponses.tooLarge();
        }
        if (!memory.reserveBytes(bytes)) {
            return memory.refusal(bytes);
        }
        try {
            return of(tables.answer(operation, body, permission), operation, type);
        } finally {
            memory.releaseBytes(bytes);
        }
    }

    /**
     * The content type of the response; empty when the request has a type that the protocol does
     * not know.
     */
    private static Optional<String> contentType(Request request) {
        String whole = request.header("content-type").orElse("");
        int parameters = whole.indexOf(';');
        String type = (parameters < 0 ? whole : whole.substring(0, parameters)).strip();
        if (type.equals(JSON_1_0)) {
            return Optional.of(JSON_1_0);
        }
        return type.equals(JSON) || request.body().length == 0
                ? Optional.of(JSON)
                : Optional.empty();
    }

    /**
     * Whether the request comes from this machine and not from a web page: a browser sends the
     * origin of a page, and the host name that it used, which can be a foreign name that points to
     * this machine.
     */
    private static boolean isOfThisMachine(Request request) {
        String host = request.header("host").orElse("").toLowerCase(Locale.ROOT);
        int port = host.lastIndexOf(':');
        String name = port < 0 || host.endsWith("]") ? host : host.substring(0, port);
        return request.header("origin").isEmpty() && LOOPBACK.contains(name);
    }
}
