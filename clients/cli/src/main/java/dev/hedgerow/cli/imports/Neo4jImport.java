package dev.hedgerow.cli.imports;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.ProgressBar;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Values;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.temporal.Temporal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.neo4j.driver.AccessMode;
import org.neo4j.driver.AuthToken;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.Config;
import org.neo4j.driver.Driver;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.Record;
import org.neo4j.driver.SessionConfig;
import org.neo4j.driver.Transaction;
import org.neo4j.driver.exceptions.AuthenticationException;
import org.neo4j.driver.exceptions.Neo4jException;
import org.neo4j.driver.types.Entity;
import org.neo4j.driver.types.Float32Vector;
import org.neo4j.driver.types.IsoDuration;
import org.neo4j.driver.types.Point;

/**
 * Copies a Neo4j database over Bolt into a new open graph, with its constraints and indexes. It
 * only reads the source.
 */
final class Neo4jImport {
    private static final Pattern ADDRESS = Pattern.compile("(bolt|neo4j)(\\+s|\\+ssc)?://.*");
    private static final Set<String> INDEXES = Set.of("RANGE", "TEXT", "POINT");
    private static final int STRIDE = 1_000;

    private final Session session;
    private final URI source;
    private final List<String> rules = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();

    /**
     * What was copied.
     *
     * @param rules the statements that created its constraints and indexes
     * @param skipped the indexes and constraints that an open graph cannot have
     */
    record Copied(WriteResult written, List<String> rules, List<String> skipped) {}

    Neo4jImport(Session session, String address) {
        this.session = session;
        try {
            source = new URI(address).parseServerAuthority();
        } catch (URISyntaxException _) {
            // the text can contain a password
            throw UsageErrors.of(
                    "Invalid Neo4j URL: expected bolt://[USER@]HOST[:PORT][/DATABASE]");
        }
        if (source.getHost() == null
                || source.getQuery() != null
                || source.getFragment() != null
                || String.valueOf(source.getUserInfo()).contains(":")) {
            throw UsageErrors.of(
                    "Invalid Neo4j URL: expected bolt://[USER@]HOST[:PORT][/DATABASE], with the password in the variable NEO4J_PASSWORD");
        }
    }

    static boolean isAddress(String argument) {
        return ADDRESS.matcher(argument).matches();
    }

    int run(String graph) throws IOException {
        String server =
                source.getScheme()
                        + "://"
                        + source.getHost()
                        + (source.getPort() < 0 ? "" : ":" + source.getPort());
        try (var rows = new RowFile();
                var bar = new ProgressBar(session.terminal(), session.environment().clock())) {
            read(server, rows, bar);
            session.server().graphs().create(graph);
            WriteResult written =
                    rows.fill(
                            session,
                            graph,
                            "import " + server + source.getPath(),
                            bar,
                            () ->
                                    rules.forEach(rule ->
                                            session.server().graph(graph).query(Query.of(rule))));
            return session.answer(
                    new Copied(written, rules, skipped),
                    _ -> {
                        session.print(
                                "Created open graph %s with %s, and %d constraints and indexes"
                                        .formatted(
                                                graph,
                                                CellFormat.counts(written.counts()),
                                                rules.size()));
                        skipped.forEach(each -> session.print("Not copied: " + each));
                    });
        }
    }

    private void read(String server, RowFile rows, ProgressBar bar) {
        String user =
                Optional.ofNullable(source.getUserInfo())
                        .or(() -> session.variable("NEO4J_USERNAME"))
                        .orElse("neo4j");
        AuthToken token =
                session.variable("NEO4J_PASSWORD")
                        .map(password -> AuthTokens.basic(user, password))
                        .orElseGet(AuthTokens::none);

        var options = SessionConfig.builder().withDefaultAccessMode(AccessMode.READ);
        if (source.getPath().length() > 1) {
            options.withDatabase(source.getPath().substring(1));
        }
        try (Driver driver = GraphDatabase.driver(server, token, quiet());
                var connection = driver.session(options.build())) {
            connection
                    .run("SHOW CONSTRAINTS YIELD name, type, createStatement")
                    .forEachRemaining(each ->
                            add(
                                    each,
                                    "constraint",
                                    each.get("type")
                                                    .asString()
                                                    .matches(
                                                            ".*(UNIQUENESS|KEY|EXISTENCE|PROPERTY_TYPE)")
                                            && !each.get("type").asString().contains("LABEL")));
            // every graph finds nodes by label, and a constraint brings its own index
            connection
                    .run(
                            "SHOW INDEXES YIELD name, type, createStatement, owningConstraint WHERE owningConstraint IS NULL AND type <> 'LOOKUP'")
                    .forEachRemaining(each ->
                            add(each, "index", INDEXES.contains(each.get("type").asString())));
            try (Transaction tx = connection.beginTransaction()) {
                copy(tx, rows, bar);
            }
        } catch (AuthenticationException e) {
            throw ClientException.local(
                    Failure.UNAUTHENTICATED,
                    "%s rejected the user %s: set NEO4J_PASSWORD".formatted(server, user),
                    e);
        } catch (Neo4jException e) {
            throw ClientException.local(
                    Failure.INPUT_OUTPUT,
                    "Cannot read from %s, so nothing was written: %s"
                            .formatted(server, e.getMessage()),
                    e);
        }
    }

    /**
     * The driver would report its start and end. Its other way to prevent that is to configure the
     * logging of the process.
     */
    @SuppressWarnings("deprecation")
    private static Config quiet() {
        return Config.builder()
                .withTelemetryDisabled(true)
                .withLogging(org.neo4j.driver.Logging.none())
                .build();
    }

    private void add(Record rule, String kind, boolean isSupported) {
        if (isSupported) {
            // the options configure Neo4j's own index structures
            rules.add(
                    rule.get("createStatement").asString().replaceFirst("(?s) OPTIONS \\{.*", ""));
        } else {
            skipped.add(
                    "the %s %s %s"
                            .formatted(
                                    rule.get("type").asString(),
                                    kind,
                                    rule.get("name").asString()));
        }
    }

    private static void copy(Transaction tx, RowFile rows, ProgressBar bar) {
        long total = tx.run("RETURN COUNT { () } + COUNT { ()-->() }").single().get(0).asLong();
        Runnable shown =
                () -> {
                    if (rows.rows() % STRIDE == 0) {
                        bar.show(
                                "reading",
                                rows.rows(),
                                total,
                                TextFormat.count(rows.rows()) + " rows");
                    }
                };
        tx.run("MATCH (n) RETURN n")
                .forEachRemaining(each -> {
                    var node = each.get(0).asNode();
                    var labels = new ArrayList<String>();
                    node.labels().forEach(labels::add);
                    rows.node(
                            OpenRow.NODE,
                            Map.of(
                                    "id",
                                    id("node", node.elementId()),
                                    "labels",
                                    labels,
                                    "properties",
                                    properties(node)));
                    shown.run();
                });
        tx.run("MATCH ()-[r]->() RETURN r")
                .forEachRemaining(each -> {
                    var edge = each.get(0).asRelationship();
                    rows.edge(
                            OpenRow.RELATIONSHIP,
                            id("node", edge.startNodeElementId()),
                            id("node", edge.endNodeElementId()),
                            Map.of(
                                    "id",
                                    id("relationship", edge.elementId()),
                                    "type",
                                    edge.type(),
                                    "properties",
                                    properties(edge)));
                    shown.run();
                });
    }

    /** A function of the element id, so relationships find their ends without a table. */
    private static String id(String kind, String elementId) {
        return UUID.nameUUIDFromBytes((kind + " " + elementId).getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    private static Object properties(Entity entity) {
        return Objects.requireNonNull(
                Values.toJson(
                        OpenValues.ByName.of(entity.asMap(value -> stored(value.asObject()))),
                        false));
    }

    private static Object stored(Object value) {
        return switch (value) {
            case List<?> list -> list.stream().map(Neo4jImport::stored).toList();
            case byte[] bytes -> new Blob(bytes);
            case OffsetDateTime time -> time.toZonedDateTime();
            case IsoDuration period ->
                    new DurationValue(
                            period.months(), period.days(), period.seconds(), period.nanoseconds());
            case Point point ->
                    new PointValue(
                            point.srid(),
                            Double.isNaN(point.z())
                                    ? List.of(point.x(), point.y())
                                    : List.of(point.x(), point.y(), point.z()));
            case Float32Vector vector -> new VectorValue(vector.toArray());
            case String _, Boolean _, Long _, Double _, Temporal _ -> value;
            default ->
                    throw ClientException.local(
                            Failure.ROWS_INVALID,
                            "Cannot store a property of type %s in an open graph; nothing was written. Convert or remove such properties in Neo4j, then import again"
                                    .formatted(value.getClass().getSimpleName()));
        };
    }
}
