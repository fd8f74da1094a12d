package dev.hedgerow.bench.served;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.hedgerow.files.JsonTree;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The query route of the REST API over HTTP/1.1, for ASCII text. */
record Rest(int port, String token) implements Protocol {
    private static final String LINE = "\r\n";
    private static final String BLANK = LINE + LINE;
    private static final String LENGTH = "\r\ncontent-length:";

    @Override
    public Request encode(Call call) {
        String body =
                Notation.JSON.format(
                        Call.map("cypher", call.cypher(), "parameters", call.parameters()));
        String head =
                String.join(
                        LINE,
                        "POST /v1/graphs/" + call.graph() + "/query HTTP/1.1",
                        "Host: 127.0.0.1:" + port,
                        "Authorization: Bearer " + token,
                        "Content-Type: application/json",
                        "Content-Length: " + body.length());
        return new Request((head + BLANK + body).getBytes(US_ASCII), 1);
    }

    @Override
    public boolean isComplete(Request request, byte[] response, int length) throws IOException {
        String text = new String(response, 0, length, ISO_8859_1);
        int end = text.indexOf(BLANK);
        if (end < 0) {
            return false;
        }
        int body = end + BLANK.length();
        int size = contentLength(text, body);
        boolean isComplete = size < 0 ? text.endsWith("\r\n0" + BLANK) : length >= body + size;
        if (isComplete && !text.startsWith("HTTP/1.1 2")) {
            throw new IOException(text.substring(0, text.indexOf(LINE)) + " " + body(text));
        }
        return isComplete;
    }

    /** Returns -1 for a chunked response. */
    private static int contentLength(String text, int body) {
        String head = text.substring(0, body).toLowerCase(Locale.ROOT);
        int at = head.indexOf(LENGTH);
        if (at < 0) {
            return -1;
        }
        int from = at + LENGTH.length();
        return Integer.parseInt(head.substring(from, head.indexOf(LINE, from)).strip());
    }

    private static String body(String text) {
        int at = text.indexOf(BLANK) + BLANK.length();
        if (contentLength(text, at) >= 0) {
            return text.substring(at);
        }
        var body = new StringBuilder();
        while (at < text.length()) {
            int end = text.indexOf(LINE, at);
            int from = end + LINE.length();
            int until = from + Integer.parseInt(text, at, end, 16);
            body.append(text, from, until);
            at = until + LINE.length();
        }
        return body.toString();
    }

    @Override
    public List<?> rows(byte[] response) {
        String body = body(new String(response, ISO_8859_1));
        if (JsonTree.parse(body).map(JsonTree::root).orElse(body) instanceof Map<?, ?> answer
                && answer.get("rows") instanceof List<?> rows) {
            return rows;
        }
        throw new IllegalArgumentException("The response must have rows, got " + body);
    }
}
