package dev.hedgerow.server.live.placement;

import static dev.hedgerow.server.live.GraphTour.SHOP;
import static dev.hedgerow.server.live.GraphTour.await;
import static dev.hedgerow.server.live.GraphTour.done;
import static dev.hedgerow.server.live.GraphTour.ok;
import static dev.hedgerow.server.live.LiveFleet.query;
import static dev.hedgerow.server.live.LiveFleet.towns;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.bolt.BoltLimits;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.harness.FileSearch;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.http.HttpRoute;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.moves.Custody;
import dev.hedgerow.moves.Moves;
import dev.hedgerow.operations.Operations;
import dev.hedgerow.operations.Target;
import dev.hedgerow.server.live.GraphTour;
import dev.hedgerow.server.live.LiveFleet;
import dev.hedgerow.server.live.LiveServer;
import dev.hedgerow.server.live.LiveServer.Answer;
import dev.hedgerow.server.runtime.RestoredDataFolder;
import dev.hedgerow.server.runtime.RestoredDataFolder.Credentials;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.neo4j.driver.AuthTokens;
import org.neo4j.driver.GraphDatabase;
import org.neo4j.driver.SessionConfig;

/** Graphs move between three cells. */
@SystemTier
@Timeout(300)
final class MovesTest {
    private static final String MARKER = "kQ7x2-marker-key";

    /**
     * What a cell keeps of a graph that has left: rows of the store, operations without their
     * schedules, registries, the catalog's memory of the move, and rows about moves and unused
     * archives.
     */
    private static final Pattern OF_THE_CELL =
            Pattern.compile(
                    "20\\[audit.*|"
                            + "([1-7]|17|21|30|31)\\[.*|16\\[(?!(8|12), .*gr_).*|18\\[(graph|released), .*|32\\[unused, .*");

    @TempDir Path folder;
    private LiveFleet fleet;
    private LiveServer control;

    @BeforeEach
    void start() throws IOException {
        fleet = new LiveFleet(folder, "east", "west");
        control = fleet.control();
    }

    @AfterEach
    void stop() {
        fleet.close();
    }

    private Answer start(String graph, String to) {
        return control.post("/v1/moves", Map.of("graph", graph, "to", to));
    }

    private void move(String graph, String to) {
        done(control, start(graph, to));
        assertThat(fleet.cellOf(graph)).isEqualTo(to);
    }

    @Test
    void everythingThatAnyRouteWritesMovesWithTheGraph() throws IOException {
        Answer made = ok(fleet.create("shop", Map.of("cell", "east")));
        var tour = new GraphTour(control);
        var answers = new LinkedHashMap<HttpRoute, Answer>();
        tour.routes().forEach(route -> answers.put(route, tour.ask(route)));
        done(control, control.delete("/v1/graphs/forked?purge=true"));
        ok(
                control.ask(
                        control.token(),
                        "PUT",
                        "/v1/webhooks/own",
                        Map.of(
                                "url",
                                "http://127.0.0.1:1",
                                "graph",
                                "shop",
                                "events",
                                List.of("graph.stale"))));
        List<String> content = tour.content("shop");
        String schedules = ok(control.get(SHOP + "/schedules")).body();
        assertThat(schedules).contains("0 3 29 2");

        // each source decrypts the webhook with its own key
        for (String cell : List.of("west", "control", "east", "west")) {
            move("shop", cell);
            assertThat(tour.content("shop")).isEqualTo(content);
        }
        fleet.stop("east");
        var created = CommitTimestamp.parse(made.text("commit")).orElseThrow();
        var id = new GraphId(made.text("id"));
        var scope = new ArrayList<>(control.runtime().core().engine().parts().keys(id));
        scope.addAll(
                List.of(Graphs.keys(id), Operations.queue(Target.shared("graph", id.value()))));
        try (Store east = Stores.open(folder.resolve("east/data/store"), Environment.system());
                var now = east.snapshot()) {
            assertThat(now.stream(KeyRange.ALL))
                    .filteredOn(row ->
                            !created.isAfter(row.stamp())
                                    && scope.stream().noneMatch(keys -> keys.contains(row.key())))
                    .extracting(row -> row.key().toString())
                    .isNotEmpty()
                    .filteredOn(OF_THE_CELL.asMatchPredicate().negate())
                    // Usage stays in the cell that has counted it (docs/internals/cells.md).
                    .filteredOn(key -> !key.startsWith("20[usage, "))
                    .as("keys outside of the scope")
                    .isEmpty();
        }
        fleet.start("east");
        assertThat(control.get(SHOP + "/schedules").body()).isEqualTo(schedules);
        assertThat(control.get(SHOP + "/storage").json().get("retentionDays").asInt()).isEqualTo(9);
        answers.forEach((route, first) -> {
            if (route.method().equals("POST")
                    && route.path().matches(".*/(mutate|load|branches|tags|reviews|merge|release)")
                    && first.status() < 300) {
                assertThat(tour.ask(route).status()).as(route.path()).isEqualTo(first.status());
            }
        });
        assertThat(tour.content("shop")).as("after repeated requests").isEqualTo(content);
    }

    @Test
    void writersAtEveryServerLoseNothingAndSubgraphsFollow() {
        fleet.create("shop", "east");
        ok(fleet.create("child", Map.of("parent", "shop")));
        var isOver = new AtomicBoolean();
        var written = new AtomicInteger();
        List<Task<?>> writers =
                fleet.all().stream()
                        .<Task<?>>map(server ->
                                Task.start(
                                        server.environment().threads(),
                                        "writer",
                                        () -> {
                                            do {
                                                ok(
                                                        query(
                                                                server,
                                                                "child",
                                                                "CREATE (:Town {code: 't%d'})"
                                                                        .formatted(
                                                                                written
                                                                                        .incrementAndGet())));
                                            } while (!isOver.get());
                                        }))
                        .toList();
        try {
            List.of("west", "control", "east", "west").forEach(cell -> move("shop", cell));
        } finally {
            isOver.set(true);
        }
        writers.forEach(Task::await);
        assertThat(fleet.cellOf("child")).isEqualTo("west");
        fleet.stop("east");
        assertThat(towns(fleet.cell("west"), "child").split(" ")).hasSize(written.get());
        assertThat(start("child", "control").body()).contains("on its own: move its parent");
    }

    @Test
    void feedThatWaitsContinuesInTheNextCell() {
        fleet.create("shop", "east");
        String head = control.get(SHOP).text("commit");
        var feed =
                Task.call(
                        control.environment().threads(),
                        "feed",
                        () -> {
                            Answer page;
                            do {
                                page =
                                        ok(
                                                fleet.cell("east")
                                                        .get(
                                                                SHOP
                                                                        + "/feed?waitMs=20000&after="
                                                                        + head));
                            } while (!page.body().contains("later"));
                            return page;
                        });
        move("shop", "west");
        String commit = ok(query(control, "shop", "CREATE (:Town {code: 'later'})")).text("commit");
        assertThat(feed.await().body()).contains(commit);
    }

    @Test
    void G12_erasureAndPurgeReachTheCellsThatHadTheGraph() {
        fleet.create("shop", "east");
        ok(
                query(
                        control,
                        "shop",
                        "CREATE (:Town {code: '%s'}), (:Town {code: 'second-marker'})"
                                .formatted(MARKER)));
        ok(control.post(SHOP + "/branches", Map.of("name", "dev")));
        ok(control.post(SHOP + "/reviews", Map.of("from", "dev", "title", "About " + MARKER)));
        for (String cell : List.of("control", "west")) {
            control.warmed("shop");
            move("shop", cell);
        }
        assertThat(fleet.all())
                .allMatch(server -> !FileSearch.filesWith(server.data(), MARKER).isEmpty());
        done(
                control,
                control.post(SHOP + "/erase", Map.of("type", "Town", "key", List.of(MARKER))));
        assertThat(FileSearch.filesWith(folder, MARKER)).isEmpty();

        move("shop", "east");
        assertThat(towns(control, "shop")).isEqualTo("second-marker shop");
        assertThat(fleet.cell("east").gauge("hedgerow.query.memory"))
                .as("the graph is cached again")
                .isPositive();

        // this cell has erased its copy too, and gets no query before the next erasure
        ok(query(control, "shop", "CREATE (:Town {code: '%s'})".formatted(MARKER)));
        move("shop", "control");
        done(
                control,
                control.post(SHOP + "/erase", Map.of("type", "Town", "key", List.of(MARKER))));
        assertThat(FileSearch.filesWith(folder, MARKER)).isEmpty();

        done(control, control.delete(SHOP + "?purge=true"));
        assertThat(FileSearch.filesWith(folder, "second-marker")).isEmpty();
        assertThat(fleet.all()).allMatch(server -> towns(server, "shop").equals("graph_not_found"));
    }

    @Test
    void formerSubgraphSurvivesTheDropOfItsParentsCopy() {
        fleet.create("shop", "east");
        ok(fleet.create("child", Map.of("parent", "shop")));
        ok(query(control, "child", "CREATE (:Town {code: 'kept'})"));
        move("shop", "west");
        done(control, control.delete("/v1/graphs/child"));
        move("shop", "control");
        ok(control.post("/v1/graphs/child/undelete", Map.of()));
        move("child", "east");
        done(control, control.delete(SHOP + "?purge=true"));
        assertThat(ok(control.get("/v1/graphs/child/export")).body()).contains("kept");
    }

    @Test
    void graphStaysIfTheDestinationIsFullOrDown() throws IOException {
        fleet.create("shop", "east");
        ok(control.ask(control.token(), "PUT", "/v1/tiers/tiny", Map.of("slots", 1)));
        fleet.add("small", "tiny");
        assertThat(
                        ok(control.post(
                                        "/v1/moves/dry-run",
                                        Map.of("graph", "shop", "to", "small")))
                                .text("from"))
                .isEqualTo("east");
        fleet.create("first", "small");
        assertThat(start("shop", "small").code()).isEqualTo("no_capacity");

        fleet.stop("west");
        Answer started = start("shop", "west");
        if (!started.code().equals("no_capacity")) {
            String operation = "/v1/operations/" + ok(started).text("id");
            await(
                    control,
                    () ->
                            control.get(operation)
                                    .body()
                                    .matches(".*(stays in the cell east|no_capacity).*"));
            ok(control.post(operation + "/cancel", null));
        }
        ok(query(control, "shop", "CREATE (:Town {code: 'more'})"));
        await(control, () -> control.get("/v1/placements/shop").text("state").equals("active"));
        assertThat(fleet.cellOf("shop")).isEqualTo("east");
    }

    @Test
    void hibernatedGraphWakesForItsMove() {
        fleet.create("shop", "east");
        done(control, control.post(SHOP + "/hibernate", null));
        move("shop", "west");
        assertThat(towns(control, "shop")).isEqualTo("shop");
    }

    @Test
    void autoCommitQueriesOverBoltWaitForTheMove() {
        fleet.create("shop", "east");
        int port =
                fleet.all().stream()
                        .map(server -> server.openBolt(BoltLimits.DEFAULT))
                        .toList()
                        .getLast();
        var isOver = new AtomicBoolean();
        var writer =
                Task.call(
                        control.environment().threads(),
                        "writer",
                        () -> {
                            int towns = 1;
                            try (var driver =
                                            GraphDatabase.driver(
                                                    "bolt://127.0.0.1:" + port,
                                                    AuthTokens.bearer(control.token()));
                                    var session =
                                            driver.session(SessionConfig.forDatabase("shop"))) {
                                do {
                                    session.run(
                                                    "CREATE (:Town {code: $code})",
                                                    Map.of("code", "t" + towns++))
                                            .consume();
                                } while (!isOver.get());
                            }
                            return towns;
                        });
        try {
            await(control, () -> !towns(control, "shop").equals("shop"));
            List.of("west", "control", "east").forEach(cell -> move("shop", cell));
        } finally {
            isOver.set(true);
        }
        int written = writer.await();
        assertThat(towns(control, "shop").split(" ")).hasSize(written);
    }

    @Test
    void restoredCellFollowsWhatHasHappenedSinceItsBackup() throws IOException {
        fleet.create("shop", "east");
        fleet.create("kept", "east");
        fleet.create("gone", "east");
        fleet.create("arrived", "west");
        ok(fleet.create("child", Map.of("parent", "shop")));
        Path backup = backUpEast("backup");
        move("shop", "west");
        ok(query(control, "shop", "CREATE (:Town {code: 'later'})"));
        done(control, control.delete("/v1/graphs/child"));
        move("shop", "control");
        ok(control.post("/v1/graphs/child/undelete", Map.of()));
        ok(query(control, "child", "CREATE (:Town {code: 'alone'})"));
        ok(control.post("/v1/graphs/kept/rename", Map.of("name", "old")));
        ok(fleet.create("kept", Map.of("cell", "west")));
        done(control, control.delete("/v1/graphs/gone?purge=true"));
        move("arrived", "east");
        restoreEast(backup);
        assertThat(towns(fleet.cell("east"), "shop")).isEqualTo("later shop");
        assertThat(
                        Stream.of("old", "kept", "gone", "child")
                                .map(graph -> towns(fleet.cell("east"), graph)))
                .containsExactly("kept", "", "graph_not_found", "alone");
        LiveServer west = fleet.cell("west");
        await(west, () -> !west.get("/v1/backups?graph=arrived").json().get("backups").isEmpty());
        ok(west.post("/v1/restores", Map.of("graph", "arrived", "name", "saved")));
        assertThat(towns(control, "saved")).isEqualTo("arrived");
    }

    /** A cell counts as silent after 30 s. */
    @LongTier
    @Test
    void stagedCopyOfALostSourceBecomesABackup() throws ReflectiveOperationException {
        String id = fleet.create("shop", "east");
        LiveServer west = fleet.cell("west");
        var store = west.runtime().core().store();
        BooleanSupplier isStaged =
                () ->
                        store.transact(tx -> Moves.custody(tx, id))
                                .filter(row -> row.state() == Custody.State.STAGED)
                                .isPresent();
        // The destination hears nothing after it has staged the graph.
        CellLink link = west.runtime().core().cells().link();
        var field = CellLink.class.getDeclaredField("handlers");
        field.setAccessible(true);
        @SuppressWarnings("unchecked")
        var handlers = (Map<String, UnaryOperator<byte[]>>) field.get(link);
        handlers.compute(
                "move.message",
                (_, real) ->
                        message -> {
                            if (isStaged.getAsBoolean()) {
                                throw HedgerowException.of(Failure.UNAVAILABLE);
                            }
                            return Objects.requireNonNull(real).apply(message);
                        });
        ok(start("shop", "west"));
        await(west, isStaged);

        fleet.stop("east");
        await(control, () -> control.delete("/v1/cells/east?lost=true").status() < 300);

        await(west, () -> !west.get("/v1/backups?graph=shop").json().get("backups").isEmpty());
        assertThat(towns(west, "shop")).isEqualTo("graph_not_found");
        ok(west.post("/v1/restores", Map.of("graph", "shop", "name", "shop")));
        assertThat(towns(control, "shop")).isEqualTo("shop");
    }

    @Test
    void graphIsRestoredInPlaceInAnotherCellAndItsErasureReachesTheReplacedOne() {
        String replaced = fleet.create("shop", "east");
        ok(fleet.create("child", Map.of("parent", "shop")));
        String token =
                ok(control.post(
                                "/v1/tokens",
                                Map.of("name", "app", "right", "write", "graphs", List.of("shop"))))
                        .text("token");
        done(control, control.post(SHOP + "/backups", null));
        ok(control.cypher(token, "shop", "main", "CREATE (:Town {code: 'later'})"));

        ok(fleet.cell("west").post(SHOP + "/restore", Map.of(), "Idempotency-Key", "once"));

        ok(control.cypher(token, "shop", "main", "CREATE (:Town {code: 'again'})"));
        move("shop", "west");
        assertThat(fleet.cellOf("child")).isEqualTo("west");
        ok(control.post(SHOP + "/restore", Map.of(), "Idempotency-Key", "once"));
        assertThat(towns(control, "shop")).isEqualTo("again shop");
        assertThat(control.get("/v1/deleted-graphs").body()).contains(replaced);
        var again = Map.of("type", "Town", "key", List.of("again"));
        assertThat(control.ended(control.post(SHOP + "/erase", again).text("id")).toString())
                .contains("confirmation_required", "graph delete %s --purge".formatted(replaced));
        done(control, control.delete("/v1/graphs/%s?purge=true".formatted(replaced)));
        assertThat(
                        done(control, control.post(SHOP + "/erase", again))
                                .at("/removed/replaced graphs")
                                .asInt())
                .isEqualTo(1);
        assertThat(control.get("/v1/deleted-graphs").body()).doesNotContain(replaced);
        assertThat(
                        done(control, control.post("/v1/fleet/reconcile", Map.of("dryRun", true)))
                                .get("findings"))
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ON ERROR CONTINUE"})
    void committedBatchesAreNotRepeated(String onError) {
        fleet.create("shop", "east");
        String cypher =
                "UNWIND range(1, 1000000) AS i CALL (i) { CREATE (:Town {code: toString(i)}) } IN TRANSACTIONS OF 1 ROW"
                        + onError;
        var batches =
                Task.call(
                        control.environment().threads(),
                        "batches",
                        () ->
                                control.post(
                                        SHOP + "/query",
                                        Map.of("cypher", cypher, "timeoutMs", 200_000)));
        await(control, () -> towns(control, "shop").contains("2"));
        move("shop", "west");
        assertThat(batches.await().body()).contains("wrong_state", "between two batches");
    }

    @LongTier
    @Test
    void replicatedCellReceivesHibernatesAndErases() throws IOException {
        fleet.create("shop", "east");
        ok(query(control, "shop", "CREATE (:Town {code: '%s'})".formatted(MARKER)));
        var flags = new ArrayList<>(control.invited(folder.resolve("one"), Map.of("name", "raft")));
        Path shared = Files.createDirectories(folder.resolve("one/archive"));
        Files.createSymbolicLink(
                Files.createDirectories(folder.resolve("two")).resolve("archive"), shared);
        Files.writeString(
                Files.createDirectories(folder.resolve("two/data")).resolve("token"),
                control.token());
        try (var one = LiveServer.inCluster(folder.resolve("one"), false, flags);
                var two = LiveServer.joining(folder.resolve("two"), one)) {
            move("shop", "raft");
            for (LiveServer member : List.of(one, two)) {
                done(one, one.post(SHOP + "/hibernate", null));
                assertThat(ok(member.get(SHOP + "/export")).body()).contains(MARKER);
            }
            move("shop", "west");
            done(
                    control,
                    control.post(SHOP + "/erase", Map.of("type", "Town", "key", List.of(MARKER))));
            assertThat(List.of(one, two))
                    .allMatch(member -> FileSearch.filesWith(member.data(), MARKER).isEmpty());
            move("shop", "raft");
            assertThat(towns(two, "shop")).isEqualTo("shop");
        }
    }

    @Test
    void erasureNamesTheBackupsOfAFormerCell() {
        fleet.create("shop", "east");
        ok(
                fleet.cell("east")
                        .post(
                                "/v1/backups/local",
                                Map.of("directory", folder.resolve("backup").toString())));
        move("shop", "west");
        assertThat(done(control, control.delete(SHOP + "?purge=true")).toString())
                .contains("backups of the cell east");
    }

    private Path backUpEast(String name) {
        Path backup = folder.resolve(name);
        ok(fleet.cell("east").post("/v1/backups/local", Map.of("directory", backup.toString())));
        return backup;
    }

    private void restoreEast(Path backup) throws IOException {
        fleet.stop("east");
        Path lost =
                Files.move(
                        folder.resolve("east/data"),
                        folder.resolve("before-" + backup.getFileName()));
        RestoredDataFolder.restore(backup, folder.resolve("east/data"), Credentials.KEEP);
        Files.copy(lost.resolve("token"), folder.resolve("east/data/token"));
        fleet.startRestored("east");
    }

    private String repair() {
        return done(control, control.post("/v1/fleet/reconcile", Map.of("dryRun", false)))
                .toString();
    }

    @Test
    void F10_graphsThatWereFreedAsMissingReturnWithANewerBackup() throws IOException {
        fleet.create("parent", "east");
        Path older = backUpEast("older");
        String shop = "restored/" + fleet.create("shop", "east");
        String child = ok(fleet.create("child", Map.of("parent", "parent"))).text("id");
        ok(query(control, "child", "CREATE (:Town {code: 'kept'})"));
        Path newer = backUpEast("newer");
        restoreEast(older);
        assertThat(repair()).contains("free its name");
        ok(fleet.create("shop", Map.of("cell", "west")));
        move("parent", "west");

        restoreEast(newer);

        assertThat(towns(fleet.cell("east"), shop)).isEqualTo("shop");
        assertThat(fleet.all()).allMatch(server -> towns(server, "shop").isEmpty());
        assertThat(repair()).contains("was freed as 'shop'", "\"open\":0");
        assertThat(towns(control, shop)).isEqualTo("shop");
        ok(control.post("/v1/graphs/" + child + "/rename", Map.of("name", "child")));
        move("child", "control");
        assertThat(towns(control, "child")).isEqualTo("kept");
    }
}
