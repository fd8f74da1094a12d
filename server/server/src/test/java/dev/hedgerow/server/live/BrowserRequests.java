package dev.hedgerow.server.live;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;

/** Requests with the headers and cookies of a browser, and without a token. */
public final class BrowserRequests {
    public static final String SAME_ORIGIN = "same-origin";

    private BrowserRequests() {}

    /**
     * Sends a request.
     *
     * @param headers names and values by turns
     */
    public static HttpResponse<String> send(
            LiveServer to, String method, String path, String body, String... headers) {
        var request =
                HttpRequest.newBuilder(to.url(path)).method(method, BodyPublishers.ofString(body));
        if (headers.length > 0) {
            request.headers(headers);
        }
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(request.build(), BodyHandlers.ofString());
        } catch (IOException e) {
            throw new IllegalStateException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /**
     * Signs in.
     *
     * @param name {@code code} or {@code token}
     */
    public static HttpResponse<String> signIn(
            LiveServer to, String name, String secret, String... headers) {
        String body = LiveServer.JSON.writeValueAsString(Map.of(name, secret));
        return send(to, "POST", "/v1/session", body, headers);
    }

    /** The cookie with its attributes. */
    public static String cookie(HttpResponse<String> signedIn) {
        assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(201);
        return signedIn.headers().firstValue("Set-Cookie").orElseThrow();
    }

    /** Name and value of the cookie. */
    public static String pair(HttpResponse<String> signedIn) {
        return cookie(signedIn).split(";", -1)[0];
    }

    /** The headers of a request of the console, as names and values by turns. */
    public static String[] session(HttpResponse<String> signedIn) {
        return new String[] {
            "Cookie",
            "a=b; " + pair(signedIn),
            "Hedgerow-Session",
            LiveServer.JSON.readTree(signedIn.body()).get("secret").asString()
        };
    }

    /** The status of a request that reads. */
    public static int read(LiveServer from, String... headers) {
        return send(from, "GET", "/v1/graphs", "", headers).statusCode();
    }
}
