package dev.hedgerow.client;

import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Source;
import dev.hedgerow.client.http.Json;
import dev.hedgerow.client.http.Paths;
import dev.hedgerow.client.http.Transport;
import dev.hedgerow.kernel.Environment;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps graphs equal to databases and directories. */
public final class Sources {
    private static final Duration POLL = Duration.ofMillis(100);

    private final Transport transport;
    private final Environment environment;

    Sources(Transport transport, Environment environment) {
        this.transport = transport;
        this.environment = environment;
    }

    /** Reads the catalog, and proposes a mapping or completes one. Changes nothing. */
    public Source.Plan plan(Source.Upstream upstream) {
        return transport.post("/v1/sources/plan", upstream, null, Source.Plan.class);
    }

    /** Returns before the first load; see {@link #await}. */
    public Source add(String graph, Source.AddSource request) {
        return transport.write(
                transport
                        .withKey(transport.request(path(graph)), null)
                        .header("Content-Type", "application/json")
                        .PUT(
                                HttpRequest.BodyPublishers.ofByteArray(
                                        Json.MAPPER.writeValueAsBytes(request))),
                Source.class);
    }

    public Source show(String graph) {
        return transport.get(path(graph), Source.class);
    }

    /** The sources of all graphs that the token sees, without their mappings. */
    public List<Source> list() {
        var all = new ArrayList<Source>();
        Optional<String> next = Optional.empty();
        do {
            Source.Page page =
                    transport.get(
                            Paths.of("/v1/sources").with("after", next).toString(),
                            Source.Page.class);
            all.addAll(page.sources());
            next = page.next();
        } while (next.isPresent());
        return all;
    }

    /**
     * @param action see {@link Source.ChangeSource}
     */
    public Source change(String graph, String action) {
        return transport.post(path(graph), new Source.ChangeSource(action), null, Source.class);
    }

    /** The rows stay in the graph. */
    public Source.Removed remove(String graph) {
        return transport.delete(path(graph), null, Source.Removed.class);
    }

    /**
     * Waits until no snapshot is pending, or an attempt has failed. The source is then still stale,
     * or paused.
     *
     * @param before the response to the request for the snapshot
     * @param progress gets each change of its operation
     */
    public Source await(Source before, Consumer<Operation> progress) {
        Source now = before;
        Optional<String> watched = Optional.empty();
        while (now.state().equals("stale") && now.failure().equals(before.failure())) {
            environment.clock().sleep(POLL);
            now = show(before.graph());
            if (now.operation().isPresent() && !now.operation().equals(watched)) {
                watched = now.operation();
                var _ = new Operations(transport, environment).watch(watched.get(), progress);
            }
        }
        return now;
    }

    private static String path(String graph) {
        return "/v1/graphs/" + Paths.segment(graph) + "/source";
    }
}
