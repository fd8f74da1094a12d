package dev.hedgerow.server.live.reviews;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.Endpoints;
import dev.hedgerow.core.access.RestrictedTokens;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Calls every route with a restricted token. Those that are not on its list must refuse it.
 *
 * @param story receives the calls
 */
record RouteCaller(LiveServer server, String agent, List<String> story) {
    /** Leaves out the streams of events, which do not end. */
    void callAll(Map<String, Object> values) {
        Endpoints.all().stream()
                .filter(each ->
                        each.needsToken()
                                && !each.responses().getFirst().mediaType().equals(Endpoint.EVENTS))
                .forEach(each -> call(each, values));
    }

    /** Calls a route with those of the values that its path, its query and its body take. */
    private void call(Endpoint<?, ?> endpoint, Map<String, Object> values) {
        var path =
                new StringBuilder(
                        Pattern.compile("\\{(\\w+)\\W?}")
                                .matcher(endpoint.path())
                                .replaceAll(name ->
                                        values.getOrDefault(name.group(1), "x")
                                                .toString()
                                                .replace("/", "%2F")));
        Map<String, Object> body = null;
        for (RecordComponent part : endpoint.request().getRecordComponents()) {
            if (part.getName().equals("body") && part.getType().isRecord()) {
                body = new HashMap<>(values);
                body.keySet()
                        .retainAll(
                                Stream.of(part.getType().getRecordComponents())
                                        .map(RecordComponent::getName)
                                        .toList());
            } else if (part.getName().equals("on") && endpoint.path().contains("{graph}")) {
                path.append("?on=").append(values.get("on"));
            }
        }
        Answer answer = server.ask(agent, endpoint.method(), path.toString(), body);
        story.add("%s %s %s: %d".formatted(endpoint.method(), path, body, answer.status()));
        assertThat(answer.status()).as(answer.body()).isLessThan(500);
        if (!RestrictedTokens.allows(endpoint)) {
            assertThat(answer.code()).as(answer.body()).isEqualTo("forbidden");
        }
    }
}
