package dev.hedgerow.http;

import dev.hedgerow.core.route.Problems;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.handler.ErrorHandler;
import org.eclipse.jetty.util.Callback;
import tools.jackson.databind.json.JsonMapper;

/**
 * Errors that Jetty finds before a request reaches a route, such as a request line that is not
 * valid, as problem documents.
 */
final class ProtocolErrors implements Request.Handler {
    private static final JsonMapper JSON = JsonMapper.shared();

    @Override
    public boolean handle(Request request, Response response, Callback callback) {
        int status = response.getStatus();
        HedgerowException problem =
                HedgerowException.of(failure(status), sentence(request, status));
        var document = Problems.document(problem).withStatus(status);
        byte[] bytes = JSON.writeValueAsBytes(document);
        response.getHeaders().put(HttpHeader.CONTENT_TYPE, Problems.TYPE);
        response.getHeaders().put(HttpHeader.CACHE_CONTROL, "no-store");
        response.getHeaders().put(HttpHeader.CONTENT_LENGTH, bytes.length);
        response.write(true, ByteBuffer.wrap(bytes), callback);
        return true;
    }

    private static Failure failure(int status) {
        return switch (status) {
            case HttpStatus.PAYLOAD_TOO_LARGE_413,
                    HttpStatus.URI_TOO_LONG_414,
                    HttpStatus.REQUEST_HEADER_FIELDS_TOO_LARGE_431 ->
                    Failure.REQUEST_TOO_LARGE;
            case HttpStatus.SERVICE_UNAVAILABLE_503 -> Failure.UNAVAILABLE;
            case HttpStatus.HTTP_VERSION_NOT_SUPPORTED_505 -> Failure.INVALID_REQUEST;
            default -> status < 500 ? Failure.INVALID_REQUEST : Failure.INTERNAL;
        };
    }

    private static String sentence(Request request, int status) {
        String reason = HttpStatus.getMessage(status);
        // the message of an internal error is only for the log
        Object detail = status < 500 ? request.getAttribute(ErrorHandler.ERROR_MESSAGE) : null;
        return detail == null || detail.equals(reason)
                ? "The request is not valid HTTP: " + reason
                : "The request is not valid HTTP: %s (%s)".formatted(reason, detail);
    }
}
