package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Query;
import dev.hedgerow.client.GraphImport;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedCommand.Result;
import dev.hedgerow.packagedserver.PackagedServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** {@code hedgerow import} makes a graph of files, and updates it with newer ones. */
@Timeout(300)
@LongTier
class ImportTest {
    private static final Pattern QUERY = Pattern.compile("hedgerow query shop (['\"])(.+)\\1");
    private static final String REFERENCES =
            "MATCH (o:Order)-[:HasCustomer]->(c) RETURN o.order_id, c.customer_id ORDER BY o.order_id";

    @TempDir static Path folder;
    private static PackagedServer server;
    private static PackagedCommand command;

    @BeforeAll
    static void start() {
        server = AcceptanceFixture.server(folder);
        command = AcceptanceFixture.command(folder);
        server.start();
    }

    @BeforeEach
    void writeFiles() throws IOException {
        write("customers.csv", "customer_id,name,visits", "C1,Ann,3", "C2,Bob,NA", "C3,Cid,5");
        write("orders.csv", "order_id,customer_id,total", "1,C1,1.50", "2,C2,2.50", "3,C9,4.00");
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private void write(String file, String... lines) throws IOException {
        Files.write(folder.resolve(file), List.of(lines));
    }

    private List<?> rows(String cypher) {
        return server.client(Duration.ofMinutes(1)).graph("shop").query(Query.of(cypher)).rows();
    }

    private Result run(String... arguments) {
        return command.run(server, arguments);
    }

    @Test
    void importCreatesAGraphAndLaterChangesIt() throws IOException {
        Result created = run("import", "shop", "customers.csv", "orders.csv", "--yes");
        assertThat(created.code()).as(created.err()).isZero();
        assertThat(created.out()).contains("4 Customer, 3 HasCustomer, 3 Order");
        assertThat(folder.resolve("shop.pg")).content().contains("visits: I64?");
        Matcher query = QUERY.matcher(created.out());
        assertThat(query.results().map(found -> found.group(2)).toList())
                .hasSize(3)
                .allSatisfy(cypher -> {
                    assertThat(rows(cypher)).isNotEmpty();
                });

        write("customers.csv", "customer_id,name,visits,vip", "C1,Anna,3,yes", "C2,Bob,4,no");
        write("orders.csv", "order_id,customer_id,total", "1,C2,1.50", "2,C2,2.50");
        assertThat(run("import", "shop", "customers.csv", "orders.csv").out())
                .contains("add Customer.vip: Bool?", "name: \"Ann\" → \"Anna\"");
        Result changed = run("import", "shop", "customers.csv", "orders.csv", "--yes");
        assertThat(changed.code()).as(changed.err()).isZero();
        assertThat(changed.out()).contains("add Customer.vip: Bool?", "2 Customer updated");
        assertThat(rows(REFERENCES)).hasToString("[[1, C2], [2, C2], [3, C9]]");

        Result synced = run("import", "shop", "customers.csv", "orders.csv", "--sync", "--yes");
        assertThat(synced.out()).contains("2 Customer deleted", "1 Order deleted");
        assertThat(run("import", "shop", "customers.csv", "--sync", "--yes").out())
                .contains("--answer orders.csv=kept");
        assertThat(
                        run(
                                        "import",
                                        "shop",
                                        "customers.csv",
                                        "--sync",
                                        "--answer",
                                        "orders.csv=kept",
                                        "--yes")
                                .out())
                .contains("No row changes");
    }

    @Test
    @LongTier
    void editedSchemaIsUsedAndItsProblemsNameTheFile() throws IOException {
        write(
                "clients.pg",
                "node Client { customer_id: String @key  name: String  visits: I32? @range(0..4) }");

        Result refused = run("import", "clients", "customers.csv", "--yes");
        assertThat(refused.err()).contains("customers.csv:4").contains("visits");
        write("customers.csv", "customer_id,name,visits", "C1,Ann,3");
        Result created = run("import", "clients", "customers.csv", "--yes");

        assertThat(created.code()).as(created.err()).isZero();
        assertThat(created.out()).contains("Using the schema of clients.pg", "1 Client");
    }

    @Test
    @LongTier
    void fileWithoutAKeyNeverOverwritesEarlierRows() throws IOException {
        write("events-01.csv", "kind,amount", "in,10", "in,10");
        write("events-02.csv", "kind,amount", "out,7", "out,7");
        assertThat(run("import", "events", "events-01.csv", "--yes").code()).isZero();
        assertThat(run("import", "events", "events-02.csv", "--yes").out())
                .contains("2 Event inserted")
                .doesNotContain("updated");

        write("events-02.csv", "kind,amount", "in,1", "in,1");
        Result refused = run("import", "events", "events-02.csv", "--yes");

        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("--key", "--sync --overwrite");
    }

    @Test
    @LongTier
    void laterImportDoesNotGuessASeparator() throws IOException {
        write("prices.csv", "id,price", "1,150", "2,160");
        assertThat(run("import", "fuel", "prices.csv", "--yes").code()).isZero();
        write("prices.csv", "id,price", "1,1.605");

        Result refused = run("import", "fuel", "prices.csv", "--yes");

        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("1.605", "--decimal-mark");
        assertThat(run("import", "fuel", "prices.csv", "--decimal-mark", "comma", "--yes").out())
                .contains("1 Price updated");
        assertThat(run("query", "fuel", "MATCH (p) RETURN p.price").out()).contains("1605");
        assertThat(run("import", "fuel", "prices.csv", "--decimal-mark", "point", "--yes").out())
                .contains("convert Price.price: F64");
        assertThat(run("query", "fuel", "MATCH (p) RETURN p.price").out()).contains("1.605");
    }

    @Test
    @LongTier
    void laterImportDropsNoRowBecauseOfItsKey() throws IOException {
        write("meters.csv", "id,level", "1,10", "2,20");
        assertThat(run("import", "grid", "meters.csv", "--yes").code()).isZero();
        write("meters.csv", "id,level", "3,30", "3,31", "A17,40");

        Result refused = run("import", "grid", "meters.csv", "--yes");

        assertThat(refused.code()).isNotZero();
        assertThat(refused.err()).contains("--repeated", "choose a --key");
        write("meters.csv", "id,level", "3,30", "3,31");
        assertThat(run("import", "grid", "meters.csv", "--repeated", "last", "--yes").out())
                .contains("1 Meter inserted");
        write(
                "all.pg",
                "node Meter { id: I64  level: I64  source_file: String  row_number: I64  @key(source_file, row_number) }");
        assertThat(run("import", "all", "meters.csv", "--yes").out()).contains("2 Meter");
    }

    @Test
    @LongTier
    void laterImportWidensTypesButDoesNotUndoASchemaChange() throws IOException {
        write(
                "parts.csv",
                "part_id,weight,code,made",
                "1,10,100,2026-01-01",
                "2,20,200,2026-01-02");
        write("uses.csv", "use_id,part_id", "7,1", "8,2");
        assertThat(run("import", "stock", "parts.csv", "uses.csv", "--yes").code()).isZero();
        write(
                "parts.csv",
                "part_id,weight,code,made",
                "2,20.5,007,2026-01-02T10:00:00Z",
                "A17,1,B,2026-01-03T00:00:00Z");

        assertThat(run("import", "stock", "parts.csv", "--yes").err())
                .contains("parts.csv:2", "--string parts.csv.code");
        Result widened = run("import", "stock", "parts.csv", "--string", "parts.csv.code", "--yes");

        assertThat(widened.code()).as(widened.err()).isZero();
        String all =
                "MATCH (p:Part) RETURN p.part_id + ' ' + toString(p.weight) + ' ' + p.code + ' ' + p.made.hour + ' ' + COUNT { (p)--() } AS x ORDER BY x";
        assertThat(run("query", "stock", all).out())
                .contains("1 10.0 100 0 1", "2 20.5 007 10 1", "A17 1.0 B 0 0");
        write(
                "more.pg",
                run("schema", "show", "stock")
                        .out()
                        .replace("code: String?", "code: String?  note: String?"));
        assertThat(run("schema", "apply", "stock", "more.pg", "--yes").code()).isZero();
        assertThat(run("import", "stock", "parts.csv", "--yes").out()).contains("nothing changes");
        assertThat(run("schema", "show", "stock").out()).contains("note: String?");
    }

    @Test
    @LongTier
    void killedImportChangesNeitherRowsNorBaseline() throws IOException {
        write("parts.csv", "id,size", "0,1", "1,1");
        assertThat(run("import", "parts", "parts.csv", "--yes").code()).isZero();
        Files.write(
                folder.resolve("parts.csv"),
                IntStream.range(-1, 400_000).mapToObj(i -> i < 0 ? "id,size" : i + ",2").toList());
        var killer =
                new GraphImport.Listener() {
                    @Override
                    public void sent(long bytes, long total) {}

                    @Override
                    public void proposing(Operation.Progress progress) {}

                    @Override
                    public void working(Operation.Progress progress) {
                        if (progress.done() > 0
                                && progress.unit().equals("rows written")
                                && server.isRunning()) {
                            server.kill();
                        }
                    }
                };
        var json = JsonMapper.shared();
        String target = "{\"graph\": \"parts\", \"on\": \"main\"}";
        GraphImport upload =
                server.client(Duration.ZERO)
                        .beginImport(
                                "killed",
                                List.of(
                                        new GraphImport.Upload(
                                                folder.resolve("parts.csv"),
                                                "parts.csv",
                                                Optional.empty())),
                                killer);
        var _ = upload.propose(json.readValue(target, Import.ImportChoices.class), Object.class);
        var _ =
                AcceptanceFixture.failure(
                        () -> upload.load(json.readValue(target, Import.LoadImport.class)));
        assertThat(server.isRunning()).isFalse();
        server.start();

        // With the new baseline, these rows would count as manual edits and deletions.
        write("parts.csv", "id,size", "0,2", "1,1", "2,2");
        assertThat(run("import", "parts", "parts.csv", "--yes").out())
                .contains("1 Part inserted", "1 Part updated");
        assertThat(server.client(Duration.ofMinutes(1)).graph("parts").show().counts())
                .containsEntry("Part", 3L);
    }
}
