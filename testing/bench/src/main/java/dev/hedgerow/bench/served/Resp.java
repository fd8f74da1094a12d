package dev.hedgerow.bench.served;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** FalkorDB's commands with compact results, over RESP2 of Redis, for ASCII text. */
final class Resp implements Protocol {
    /** The type of a cell that has a double as a string. */
    private static final Long DOUBLE = 5L;

    static Request command(String... words) {
        var text = new StringBuilder().append('*').append(words.length).append("\r\n");
        for (String word : words) {
            text.append('$').append(word.length()).append("\r\n").append(word).append("\r\n");
        }
        return new Request(text.toString().getBytes(US_ASCII), 1);
    }

    @Override
    public Request encode(Call call) {
        var text = new StringBuilder(call.parameters().isEmpty() ? "" : "CYPHER ");
        for (var each : call.parameters().entrySet()) {
            text.append(each.getKey()).append('=');
            text.append(Notation.CYPHER.format(each.getValue())).append(' ');
        }
        String name = call.isWrite() ? "GRAPH.QUERY" : "GRAPH.RO_QUERY";
        return command(name, call.graph(), text + call.cypher(), "--compact");
    }

    @Override
    public boolean isComplete(Request request, byte[] response, int length) throws IOException {
        int at = 0;
        for (int wanted = request.replies(); wanted > 0; wanted--) {
            int end = lineEnd(response, at, length);
            if (end >= length) {
                return false;
            }
            int next = end + 1;
            switch (response[at]) {
                case '-' -> throw new IOException(new String(response, at, end - 1 - at, US_ASCII));
                case '*' -> wanted += Math.max(0, size(response, at));
                case '$' -> next += size(response, at) < 0 ? 0 : size(response, at) + 2;
                default -> {}
            }
            at = next;
        }
        return at <= length;
    }

    private static int lineEnd(byte[] response, int from, int length) {
        int at = from;
        while (at < length && response[at] != '\n') {
            at++;
        }
        return at;
    }

    /** The size in the line of an array or a string, or -1 for null. */
    private static int size(byte[] response, int line) {
        if (response[line + 1] == '-') {
            return -1;
        }
        int size = 0;
        for (int at = line + 1; response[at] != '\r'; at++) {
            size = 10 * size + response[at] - '0';
        }
        return size;
    }

    /** A result has a header, rows and statistics, or only statistics. */
    @Override
    public List<?> rows(byte[] response) {
        List<?> result = (List<?>) decode(response);
        if (result.size() < 3) {
            return List.of();
        }
        return ((List<?>) result.get(1))
                .stream().map(row -> ((List<?>) row).stream().map(Resp::cell).toList()).toList();
    }

    private static Object cell(Object cell) {
        List<?> typed = (List<?>) cell;
        Object value = typed.get(1);
        return DOUBLE.equals(typed.getFirst()) ? Double.valueOf((String) value) : value;
    }

    /** Returns a list, a {@code Long}, a string, or an empty {@code Optional} for null. */
    static Object decode(byte[] response) {
        return read(response, ByteBuffer.wrap(response));
    }

    private static Object read(byte[] response, ByteBuffer in) {
        int at = in.position();
        int end = lineEnd(response, at, response.length);
        in.position(end + 1);
        if (response[at] == ':' || response[at] == '+') {
            String line = new String(response, at + 1, end - at - 2, US_ASCII);
            return response[at] == ':' ? Long.valueOf(line) : line;
        }
        int size = size(response, at);
        if (size < 0) {
            return Optional.empty();
        }
        if (response[at] == '$') {
            in.position(end + 1 + size + 2);
            return new String(response, end + 1, size, US_ASCII);
        }
        var list = new ArrayList<Object>();
        for (int i = 0; i < size; i++) {
            list.add(read(response, in));
        }
        return list;
    }
}
