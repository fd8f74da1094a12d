package dev.hedgerow.server.live.http;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.ReadOnly;
import dev.hedgerow.server.live.http.OpenapiTour.Exchange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Compares the OpenAPI document with the routes and with the responses of a server. */
@Timeout(300)
@SystemTier
class OpenapiLiveTest {
    private static final Set<String> METHODS = Set.of("get", "post", "put", "delete", "patch");
    private static final Pattern ONLY = Pattern.compile("expected one of: (.*)");

    @TempDir static Path folder;
    private static LiveServer server;

    private final JsonNode document =
            new YAMLMapper()
                    .readTree(
                            OpenapiLiveTest.class.getResourceAsStream(
                                    "/dev/hedgerow/server/openapi/openapi.yaml"));

    @BeforeAll
    static void start() throws IOException {
        server = LiveServer.inCluster(folder);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    @Test
    void documentHasTheRoutesAndNoOthers() {
        Set<String> described = new TreeSet<>();
        document.get("paths")
                .properties()
                .forEach(path ->
                        path.getValue()
                                .propertyNames()
                                .forEach(method -> {
                                    if (METHODS.contains(method)) {
                                        described.add(
                                                method.toUpperCase(Locale.ROOT)
                                                        + " "
                                                        + path.getKey());
                                    }
                                }));
        Set<String> served = new TreeSet<>();
        server.routes().forEach(route -> served.add(route.method() + " " + route.path()));

        assertThat(described).isEqualTo(served);
    }

    @Test
    void documentHasTheQueryParametersAndNoOthers() {
        for (HttpRoute route : server.routes()) {
            boolean ofTheApi = route.path().startsWith("/v1/") && !route.path().endsWith("version");
            if (ofTheApi) {
                String path = route.path().replaceAll("\\{[a-z]+}", "x") + "?bogus=1";
                var answer = server.ask(server.token(), route.method(), path, null);

                assertThat(answer.status()).as(path).isEqualTo(400);
                Matcher only = ONLY.matcher(answer.text("detail"));
                assertThat(only.find()).as(answer.body()).isTrue();
                Set<String> taken =
                        Arrays.stream(only.group(1).split(", "))
                                .filter(name -> !name.isEmpty())
                                .collect(Collectors.toCollection(TreeSet::new));
                assertThat(parameters(route, "query")).as(route.path()).isEqualTo(taken);
            }
        }
    }

    @Test
    void everyWriteIsDescribedWithItsIdempotencyKey() {
        for (HttpRoute route : server.routes()) {
            boolean write =
                    route.path().matches(".*(\\{graph}/query|/run)")
                            || !(route.method().equals("GET")
                                    || ReadOnly.ROUTES.contains(route.path())
                                    || ReadOnly.REPEATABLE.contains(route.path()));
            assertThat(parameters(route, "header").contains("Idempotency-Key"))
                    .as(route.path())
                    .isEqualTo(write);
        }
    }

    private Set<String> parameters(HttpRoute route, String in) {
        Set<String> names = new TreeSet<>();
        JsonNode path = document.get("paths").get(route.path());
        JsonNode operation = path.get(route.method().toLowerCase(Locale.ROOT));
        for (JsonNode list : List.of(path.path("parameters"), operation.path("parameters"))) {
            for (JsonNode each : list) {
                JsonNode parameter =
                        each.has("$ref")
                                ? document.at(each.get("$ref").asString().substring(1))
                                : each;
                if (parameter.get("in").asString().equals(in)) {
                    names.add(parameter.get("name").asString());
                }
            }
        }
        return names;
    }

    @Test
    void responsesMatchTheOpenapiDocument() {
        List<Exchange> asked = new OpenapiTour(server).asked();
        List<String> problems = new ArrayList<>();
        var check = new SchemaCheck(document);
        Set<String> seen = new TreeSet<>();
        for (Exchange each : asked) {
            seen.add(each.operation());
            JsonNode schema = schema(each);
            String type = each.answer().type();
            if (type.contains("json") && !type.contains("ndjson")) {
                check.problems(schema, each.answer().json())
                        .forEach(problem -> problems.add(each.operation() + problem));
            } else if (type.contains("event-stream")) {
                each.answer()
                        .body()
                        .lines()
                        .filter(line -> line.startsWith("data: {\"id\""))
                        .map(line -> LiveServer.JSON.readTree(line.substring(6)))
                        .flatMap(value -> check.problems(schema, value).stream())
                        .forEach(problem -> problems.add(each.operation() + problem));
            }
        }

        assertThat(problems).isEmpty();
        // another test checks the endless stream
        seen.add("watchAll");
        assertThat(seen).isEqualTo(new TreeSet<>(operations().keySet()));
    }

    /** The schema of the response for its status and media type. */
    private JsonNode schema(Exchange exchange) {
        JsonNode responses =
                Objects.requireNonNull(operations().get(exchange.operation())).get("responses");
        String status = Integer.toString(exchange.answer().status());
        JsonNode response =
                responses.has(status) ? responses.get(status) : responses.get("default");
        assertThat(response)
                .as("%s answers %s", exchange.operation(), exchange.answer())
                .isNotNull();
        JsonNode meant =
                response.has("$ref")
                        ? document.at(response.get("$ref").asString().substring(1))
                        : response;
        String type = exchange.answer().type().replaceAll(";.*", "");
        assertThat(meant.get("content").has(type))
                .as("%s answers %s as %s", exchange.operation(), status, type)
                .isTrue();
        return meant.get("content").get(type).get("schema");
    }

    private Map<String, JsonNode> operations() {
        Map<String, JsonNode> operations = new LinkedHashMap<>();
        for (JsonNode path : document.get("paths")) {
            for (String method : path.propertyNames()) {
                if (METHODS.contains(method)) {
                    operations.put(
                            path.get(method).get("operationId").asString(), path.get(method));
                }
            }
        }
        return operations;
    }
}
