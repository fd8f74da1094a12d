package dev.hedgerow.client.http;

import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Failure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Reads server-sent events. A lost connection ends the events. */
public final class Events implements AutoCloseable {
    private final BufferedReader lines;

    public Events(InputStream stream) {
        this.lines = new BufferedReader(new InputStreamReader(stream, StandardCharsets.UTF_8));
    }

    /** The next event; null after the end of the stream or a lost connection. */
    @Nullable
    public Event next() {
        String name = "message";
        StringBuilder text = new StringBuilder();
        try {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                if (line.isEmpty() && !text.isEmpty()) {
                    return new Event(name, text.toString());
                } else if (line.startsWith("event:")) {
                    name = line.substring("event:".length()).strip();
                } else if (line.startsWith("data:")) {
                    text.append(line.substring("data:".length()).strip());
                }
            }
            return null;
        } catch (IOException e) {
            return null;
        }
    }

    @Override
    public void close() {
        try {
            lines.close();
        } catch (IOException e) {
            throw ClientException.local(
                    Failure.UNAVAILABLE,
                    "Cannot close the event stream: the connection to the server failed",
                    e);
        }
    }

    /** One event: its name and its JSON. */
    public record Event(String name, String text) {
        public <T> T read(Class<T> type) {
            return Json.MAPPER.readValue(text, type);
        }
    }
}
