package dev.hedgerow.client;

import dev.hedgerow.client.http.RunningServer;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.ShellWords;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Where a client finds Hedgerow, and its access token.
 *
 * @param urls of one server, or of several servers of one cluster. If a server does not answer, the
 *     client continues with the next one.
 * @param trust the certificates that the client accepts
 */
public record Address(List<URI> urls, Optional<String> token, TrustedCertificates trust) {
    /** The default URL of a server. */
    public static final URI DEFAULT_URL = URI.create("http://127.0.0.1:7420");

    /** Fails with {@link Failure#INVALID_REQUEST} if a URL is not an HTTP URL. */
    public Address {
        urls = List.copyOf(urls);
        urls.forEach(Address::check);
        token = token.map(String::strip).filter(text -> !text.isEmpty());
    }

    /** The address of one server. */
    public Address(URI url, Optional<String> token) {
        this(List.of(url), token);
    }

    /** An address whose certificates are from public authorities. */
    public Address(List<URI> urls, Optional<String> token) {
        this(urls, token, TrustedCertificates.PUBLIC);
    }

    /** The same with another token. */
    public Address withToken(Optional<String> other) {
        return new Address(urls, other, trust);
    }

    private static void check(URI url) {
        String scheme = url.getScheme();
        if (url.getHost() == null || !("http".equals(scheme) || "https".equals(scheme))) {
            throw ClientException.local(
                    Failure.INVALID_REQUEST,
                    "Invalid server URL '%s': expected http://HOST:PORT with the port of the REST API, by default 7420"
                            .formatted(url));
        }
    }

    /** The first URL. */
    public URI url() {
        return urls.getFirst();
    }

    /** Parses URLs that are separated by commas. */
    public static List<URI> urls(String text) {
        return Arrays.stream(text.split(",", -1)).map(String::strip).map(Address::url).toList();
    }

    /** Parses a URL such as {@code http://127.0.0.1:7420}. */
    public static URI url(String text) {
        try {
            return URI.create(text.endsWith("/") ? text.substring(0, text.length() - 1) : text);
        } catch (IllegalArgumentException e) {
            throw ClientException.local(
                    Failure.INVALID_REQUEST,
                    "Invalid server URL '%s': expected http://HOST:PORT".formatted(text),
                    e);
        }
    }

    /**
     * Finds the address of a server: from the options, then from {@code HEDGEROW_URL} and {@code
     * HEDGEROW_TOKEN}, then of the server of the data directory, then the one server that runs on
     * this machine, or the servers of one cluster, then {@link #DEFAULT_URL}. Fails with {@link
     * Failure#UNAVAILABLE} when a data directory is named on which no server runs. The token of a
     * server on this machine is read from its data directory, and its certificate is trusted.
     * {@code HEDGEROW_CA} names a file with other authorities.
     */
    public static Address find(AddressOptions addressOptions, Map<String, String> environment) {
        Optional<String> token =
                addressOptions.token().or(() -> set(environment, "HEDGEROW_TOKEN"));
        Optional<List<URI>> named =
                addressOptions.url().or(() -> set(environment, "HEDGEROW_URL")).map(Address::urls);
        Path home = Platform.home(environment);
        List<RunningServer> running = RunningServer.all(home, addressOptions.data());
        var trust =
                new TrustedCertificates(
                        set(environment, "HEDGEROW_CA").map(Path::of),
                        running.stream()
                                .flatMap(server -> server.certificate().stream())
                                .map(Path::of)
                                .toList());
        if (named.isPresent()) {
            List<URI> urls = named.orElseThrow();
            return new Address(
                    urls,
                    token.or(() ->
                            running.stream()
                                    .filter(server -> urls.contains(URI.create(server.url())))
                                    .findFirst()
                                    .flatMap(server -> tokenOf(server, running))),
                    trust);
        }
        Address local = local(withTokens(running), addressOptions.data(), token);
        return new Address(local.urls(), local.token(), trust);
    }

    /**
     * Leaves out the further cells of a fleet, which have no token of their own, unless only they
     * run here.
     */
    private static List<RunningServer> withTokens(List<RunningServer> running) {
        List<RunningServer> found =
                running.stream()
                        .filter(server -> tokenIn(Path.of(server.data())).isPresent())
                        .toList();
        return found.isEmpty() ? running : found;
    }

    private static Optional<String> tokenOf(RunningServer server, List<RunningServer> running) {
        List<RunningServer> control = withTokens(running);
        return tokenIn(Path.of(server.data()))
                .or(() ->
                        tokenIn(Path.of(control.getFirst().data()))
                                .filter(_ -> control.size() == 1 || isCluster(control)));
    }

    private static Address local(
            List<RunningServer> running, Optional<Path> data, Optional<String> token) {
        if (running.size() > 1 && isCluster(running)) {
            return new Address(
                    running.stream().map(server -> url(server.url())).toList(),
                    token.or(() -> tokenIn(Path.of(running.getFirst().data()))));
        }
        if (running.size() > 1) {
            String urls = String.join(", ", running.stream().map(RunningServer::url).toList());
            throw ClientException.local(
                    Failure.INVALID_REQUEST,
                    "Several servers are running on this machine (%s): choose one with --url or HEDGEROW_URL"
                            .formatted(urls));
        }
        if (running.isEmpty() && data.isPresent()) {
            // another server may listen at the default address, with other data
            throw ClientException.local(
                    Failure.UNAVAILABLE,
                    "No server is running on the data directory %s: start it with %s, or use %s. Only servers with the same user and HOME are detected"
                            .formatted(
                                    data.orElseThrow(),
                                    ShellWords.cited("hedgerow up --data", data.orElseThrow()),
                                    ShellWords.of("--open", data.orElseThrow())));
        }
        if (running.isEmpty()) {
            return new Address(DEFAULT_URL, token);
        }
        RunningServer server = running.getFirst();
        return new Address(url(server.url()), token.or(() -> tokenIn(Path.of(server.data()))));
    }

    private static boolean isCluster(List<RunningServer> servers) {
        Optional<String> cluster = servers.getFirst().cluster();
        return cluster.isPresent()
                && servers.stream().allMatch(server -> server.cluster().equals(cluster));
    }

    /** The administrator's token of a data directory, if this user can read it. */
    public static Optional<String> tokenIn(Path data) {
        try {
            return Optional.of(Files.readString(data.resolve("token")).strip());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static Optional<String> set(Map<String, String> environment, String name) {
        return Optional.ofNullable(environment.get(name)).filter(value -> !value.isBlank());
    }

    /** The address options of the caller. Each can be absent. */
    public record AddressOptions(
            Optional<String> url, Optional<String> token, Optional<Path> data) {
        public static final AddressOptions NONE =
                new AddressOptions(Optional.empty(), Optional.empty(), Optional.empty());
    }
}
