package dev.hedgerow.client.http;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Builds paths and query strings of REST requests. */
public final class Paths {
    private final StringBuilder text;
    private char next = '?';

    private Paths(String path) {
        this.text = new StringBuilder(path);
    }

    public static Paths of(String path) {
        return new Paths(path);
    }

    /** A path under a graph. */
    public static Paths graph(String graph, String rest) {
        return of("/v1/graphs/" + segment(graph) + rest);
    }

    public static String segment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    public Paths with(String name, Optional<?> value) {
        value.ifPresent(v -> {
            text.append(next).append(name).append('=').append(segment(v.toString()));
            next = '&';
        });
        return this;
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
