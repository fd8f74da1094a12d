package dev.hedgerow.server.live.core;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.server.live.LiveServer;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;

/** Erasures as an administrator completes them. */
final class Erasures {
    private Erasures() {}

    /**
     * Repeats an erasure until it succeeds, and purges each replaced graph that it names.
     *
     * @param start returns the id of the operation
     */
    static void purgingPredecessors(LiveServer server, Supplier<String> start) {
        JsonNode ended = server.ended(start.get());
        while (ended.at("/failure/code").asString("").equals("confirmation_required")) {
            String replaced =
                    ended.at("/failure/detail")
                            .asString()
                            .replaceAll(".*graph delete (\\w+) --purge.*", "$1");
            assertSucceeded(
                    server.ended(
                            server.delete("/v1/graphs/%s?purge=true".formatted(replaced))
                                    .text("id")));
            ended = server.ended(start.get());
        }
        assertSucceeded(ended);
    }

    private static void assertSucceeded(JsonNode operation) {
        assertThat(operation.get("state").asString()).as("%s", operation).isEqualTo("succeeded");
    }
}
