package dev.hedgerow.cli.agent;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.Review;
import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ManagedServer;
import dev.hedgerow.kernel.Platform;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;

/** The command {@code console}, which signs a person in to the console of a server or directory. */
@Command
public final class ConsoleCommand {
    private static final int GRAPHS_MAX = 100;
    private static final int REVIEWS_MAX = 20;
    private static final Duration POLL = Duration.ofSeconds(1);

    private final Session session;

    public ConsoleCommand(Session session) {
        this.session = session;
    }

    /**
     * @param link signs a browser in once
     * @param reviews the addresses of the first waiting reviews
     */
    record Opened(String link, List<String> reviews) {}

    record Link(String link) {}

    @Command(name = "console")
    int open() throws IOException {
        Optional<ManagedServer> managed = session.managed(Map.of());
        if (managed.isPresent()) {
            return hold(managed.get());
        }
        return session.answer(
                new Link(session.server().signInLink("/")),
                made -> session.print("Sign in with this one-time link: " + made.link()));
    }

    private int hold(ManagedServer server) throws IOException {
        List<Review> waiting = waiting(session.server());
        String page =
                switch (waiting.size()) {
                    case 0 -> "/";
                    case 1 -> path(waiting.getFirst());
                    default -> reviewsOf(waiting.getFirst().graph());
                };
        var opened =
                new Opened(
                        session.server().signInLink(page),
                        waiting.stream().map(each -> server.url() + path(each)).toList());
        var _ =
                session.answer(
                        opened,
                        _ -> {
                            waiting.forEach(each ->
                                    session.print(
                                            "%s%s  %s: %s"
                                                    .formatted(
                                                            server.url(),
                                                            path(each),
                                                            each.author(),
                                                            each.title())));
                            session.print(waiting.isEmpty() ? "No reviews are waiting." : "");
                            session.print("Sign in with this one-time link: " + opened.link());
                            session.print("The console runs until you press Ctrl-C.");
                        });
        session.terminal().check();
        browse(server, page);
        while (true) {
            session.environment().clock().sleep(POLL);
            // this starts the server again after a crash, and fails if the directory is gone
            var _ = server.url();
        }
    }

    private static List<Review> waiting(HedgerowClient server) {
        var waiting = new ArrayList<Review>();
        for (Graph graph :
                server.graphs().list(Optional.of(GRAPHS_MAX), Optional.empty()).graphs()) {
            if (waiting.size() < REVIEWS_MAX) {
                var request =
                        new ReviewEndpoints.ListReviewsRequest(
                                graph.name(),
                                Optional.of("open"),
                                PageRequest.first(REVIEWS_MAX - waiting.size()));
                waiting.addAll(server.call(ReviewEndpoints.LIST_REVIEWS, request).reviews());
            }
        }
        return waiting;
    }

    private static String reviewsOf(String graph) {
        return "/g/%s/reviews"
                .formatted(URLEncoder.encode(graph, StandardCharsets.UTF_8).replace("+", "%20"));
    }

    private static String path(Review review) {
        return reviewsOf(review.graph()) + "/" + review.id();
    }

    /**
     * Other users can read a command line, so the browser gets its link from a private file, as in
     * Jupyter. That link has its own code, so the printed one stays valid.
     */
    private void browse(ManagedServer server, String page) {
        Optional<String> browser =
                session.variable("BROWSER")
                        .or(() ->
                                Optional.of(Platform.opener())
                                        .filter(_ -> session.terminal().live()));
        if (browser.filter(name -> !name.isBlank()).isEmpty()) {
            return;
        }
        try {
            Path file = server.directory().resolve("scratch/console.html");
            Files.writeString(
                    file,
                    "<!doctype html><meta http-equiv=\"refresh\" content=\"0;url=%s\">"
                            .formatted(session.server().signInLink(page)));
            var _ =
                    Platform.detached(List.of(browser.get(), file.toString()))
                            .redirectOutput(Redirect.DISCARD)
                            .redirectError(Redirect.DISCARD)
                            .start();
        } catch (IOException e) {
            session.terminal()
                    .err()
                    .println(
                            "Cannot start a browser (%s): open the link yourself"
                                    .formatted(e.getMessage()));
        }
    }
}
