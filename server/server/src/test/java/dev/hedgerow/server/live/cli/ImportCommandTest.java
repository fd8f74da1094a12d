package dev.hedgerow.server.live.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.Import;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.WriteResult;
import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.GraphImport;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The proposal of {@code import}, and its files on the server. */
@Timeout(120)
@SystemTier
class ImportCommandTest {
    @TempDir static Path folder;
    private static LiveServer server;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("node"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static String url() {
        return "http://127.0.0.1:" + server.port();
    }

    private int run(String... words) {
        var variables =
                Map.of(
                        "HEDGEROW_URL",
                        url(),
                        "HEDGEROW_TOKEN",
                        server.token(),
                        "HOME",
                        folder.toString());
        return Main.run(
                List.of(words),
                Terminal.plain(out, new PrintStream(out, true, StandardCharsets.UTF_8)),
                server.environment(),
                variables);
    }

    private String output() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private static Path file(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).resolveSibling(""));
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void dryRunWritesNothingEvenWithYes() throws IOException {
        String table = file("dry/towns.csv", "id,name\n1,Bonn\n2,Kiel\n3,a,b\n").toString();
        String gml = file("dry/a.gml", "graph [ node [ id 1 ] ]").toString();

        assertThat(run("import", "dry", table, "--skip-bad-rows", "--dry-run", "--yes")).isZero();
        assertThat(run("import", "dry", gml, "--dry-run", "--yes")).isZero();

        assertThat(output()).contains("node Town", "Dry run: nothing was written.");
        assertThat(server.get("/v1/graphs/dry").code()).isEqualTo("graph_not_found");
        assertThat(Path.of("dry.pg")).doesNotExist();
        assertThat(Path.of("dry.rejected")).doesNotExist();

        assertThat(run("graph", "create", "dry")).isZero();
        String log = server.get("/v1/graphs/dry/log").body();
        assertThat(run("import", "dry", table, "--skip-bad-rows", "--dry-run")).isZero();
        assertThat(run("import", "dry", gml, "--dry-run", "--yes")).isZero();
        assertThat(server.get("/v1/graphs/dry/log").body()).isEqualTo(log);
    }

    @Test
    void directoryOfPartsIsOneTableWithItsPartitions() throws IOException {
        file("lake/eu/sales/year=2025/region=a%20b/data_0.csv", "amount\n2\n2\n");
        file("lake/eu/sales/year=2026/region=c/data_0.csv", "amount\n3\n");
        file("lake/eu/sales/year=2026/region=c/data_1.csv", "amount\n");
        file("lake/eu/sales/year=2026/region=c/data_2.csv", "");
        file("lake/shops/part-0.jsonl", "{\"id\": 1}\n");
        file("lake/shops/part-1.jsonl", "{\"id\": 2, \"name\": \"Mill\"}\n");
        file("lake/_old.csv", "id\n1\n");
        String lake = folder.resolve("lake").toString();

        assertThat(run("import", "lake", lake, "--key", "shops=id", "--yes"))
                .as(this::output)
                .isZero();
        assertThat(run("import", "lake", lake, "--sync", "--yes")).as(this::output).isZero();

        assertThat(output()).contains("Left out 1 hidden file", "_old.csv");
        out.reset();
        String cypher =
                "MATCH (n) RETURN labels(n)[0] AS type, properties(n)['year'] + 1 AS next, properties(n)['region'] AS region, count(*) ORDER BY type, next";
        assertThat(run("query", "lake", cypher, "--format", "csv")).as(this::output).isZero();
        assertThat(output().lines().skip(1))
                .containsExactly("Sale,2026,a b,2", "Sale,2027,c,1", "Shop,,,2");

        file("lake/shops/_delta_log/0.json", "{}");
        assertThat(run("import", "lake", lake, "--yes")).isNotZero();
        assertThat(output()).contains("Delta Lake");
    }

    @Test
    void encodingLeavesOutTheFilesWithAMarkAmongOthers() throws IOException {
        String marked = file("mixed/towns.csv", "\uFEFFid,name\n1,Köln\n").toString();
        Path latin = file("mixed/people.csv", "");
        Files.writeString(latin, "id,name\n1,Müller\n", StandardCharsets.ISO_8859_1);

        assertThat(run("import", "mixed", marked, "--encoding=windows-1252", "--yes")).isNotZero();
        assertThat(output()).contains("byte order mark");
        assertThat(
                        run(
                                "import",
                                "mixed",
                                marked,
                                latin.toString(),
                                "--encoding=windows-1252",
                                "--yes"))
                .as(this::output)
                .isZero();
        out.reset();
        assertThat(run("query", "mixed", "MATCH (n) RETURN n.name", "--format", "csv")).isZero();
        assertThat(output().lines().skip(1)).containsExactlyInAnyOrder("Köln", "Müller");
    }

    @Test
    void failedImportLeavesNoSchemaFileAndAConflictNamesOne() throws IOException {
        String rows = file("leftover/items.csv", "id,name\n1,Tea\n1,Cup\n").toString();

        assertThat(run("import", "leftover", rows, "--yes")).isNotZero();
        assertThat(Path.of("leftover.pg")).doesNotExist();

        Files.writeString(Path.of("leftover.pg"), "node Item { id: I64 @key\n name: String? }");
        out.reset();
        assertThat(run("import", "leftover", rows, "--key", "items=name", "--yes")).isNotZero();
        assertThat(output()).contains("Edit the schema file", "leftover.pg");
        assertThat(run("import", "leftover", rows, "--yes")).isNotZero();
        assertThat(Path.of("leftover.pg")).exists();
    }

    @Test
    void datasetRemembersTitlesTotalsAndDateFormats() throws IOException {
        String text = "Shops\nid,opened,staff\n1,3/15/26,2\n2,11/2/25,3\nTotal,,5\n";
        String shops = file("report/shops.csv", text).toString();

        assertThat(
                        run(
                                "import",
                                "report",
                                shops,
                                "--skip-lines",
                                "1",
                                "--skip-totals",
                                "--dry-run"))
                .isZero();
        assertThat(output()).contains("'3/15/26'", "--date-format").doesNotContain("--null");
        assertThat(
                        run(
                                "import",
                                "report",
                                shops,
                                "--skip-lines",
                                "1",
                                "--skip-totals",
                                "--date-format",
                                "shops.opened=M/d/yy",
                                "--yes"))
                .as(this::output)
                .isZero();
        file("report/shops.csv", text.replace("11/2/25", "11/3/25"));
        out.reset();
        assertThat(run("import", "report", shops, "--yes")).as(this::output).isZero();
        assertThat(output()).contains("shops.csv: skipped 1 row of totals: 'Total' in line 5");

        out.reset();
        assertThat(
                        run(
                                "query",
                                "report",
                                "MATCH (s) RETURN sum(s.opened.day), sum(s.staff)",
                                "--format",
                                "csv"))
                .isZero();
        assertThat(output().lines().skip(1)).containsExactly("18,5");
    }

    @Test
    void datasetRemembersItsTimeZone() throws IOException {
        String visits = file("zoned/visits.csv", "id,seen\n1,2026-07-01 09:05\n").toString();

        assertThat(run("import", "zoned", visits, "--dry-run")).isZero();
        assertThat(output()).contains("seen has times without a zone", "--time-zone");
        assertThat(run("import", "zoned", visits, "--time-zone", "Europe/Berlin", "--yes"))
                .as(this::output)
                .isZero();
        file("zoned/visits.csv", "id,seen\n1,2026-07-01 09:05\n2,2026-01-01 09:05\n");
        assertThat(run("import", "zoned", visits, "--yes")).as(this::output).isZero();

        out.reset();
        assertThat(
                        run(
                                "query",
                                "zoned",
                                "MATCH (v) RETURN v.seen.hour ORDER BY v.id",
                                "--format",
                                "csv"))
                .isZero();
        assertThat(output().lines().skip(1)).containsExactly("7", "8");
    }

    @Test
    void nullIsOfferedOnlyForACellWithoutAValue() throws IOException {
        String rows =
                "{\"id\":1,\"a\":1.5,\"b\":1}\n{\"id\":2,\"a\":2.5,\"b\":2}\n{\"id\":3,\"a\":\"20.10\",\"b\":\"soon\"}\n";

        assertThat(run("import", "odd", file("odd/bills.jsonl", rows).toString(), "--dry-run"))
                .isZero();

        assertThat(output())
                .contains("'20.10'", "without quotes", "--null=soon")
                .doesNotContain("--null=20");
    }

    @Test
    void dryRunIsRejectedWithoutAPreview() throws IOException {
        String notes = file("notes.md", "- A fact.\n").toString();

        assertThat(run("import", "none", notes, "--dry-run", "--yes")).isEqualTo(2);
        assertThat(run("import", "none", "bolt://localhost", "--dry-run")).isEqualTo(2);

        assertThat(output())
                .contains(
                        "--dry-run when importing into a memory", "--dry-run with a database URL");
    }

    @Test
    void importWithoutConfirmationOnlyShowsItsProposal() throws IOException {

        Path customers = folder.resolve("customers.csv");
        Files.writeString(customers, "customer_id,age,note\nC1,NA,\nC1,7,\nC2,8,\n");
        Path orders = folder.resolve("orders.csv");
        Files.writeString(
                orders, "order_id,customer_id\n1,C1\n2,C2\n3,C9\n4,C9\n5,C8\n6,C1\n7,C2\n");

        int code = run("import", "proposed", customers.toString(), orders.toString());

        assertThat(code).isEqualTo(2);
        assertThat(output()).contains("add --yes to create the graph proposed");
        assertThat(output())
                .contains("node Customer", "HasCustomer", "4 of 7")
                .contains("customers.csv: NA means null in age", "customers.csv: left out note")
                .contains("1 row with the customer_id of another row, such as C1 in line 2")
                .contains("3 rows with a customer_id that matches no Customer, such as C9, C8")
                .contains("the import creates 2 Customer nodes with only a key");
        assertThat(server.get("/v1/graphs/proposed").code()).isEqualTo("graph_not_found");
        assertThat(server.data().resolve("uploads")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '~',
            textBlock =
                    """
                    a.csv ~ source,target|a,b|b,c|a,c ~ Node has no file: each value
                    a.tsv ~ a\tis\tx|b\tis\ty|a\thas\ty|b\tis\tx ~ --columns source,relation,target
                    """)
    void loneTableOfEdgesIsExplained(String name, String lines, String note) throws IOException {

        Path file = Files.writeString(folder.resolve(name), lines.replace('|', '\n') + "\n");

        assertThat(run("import", "proposed", file.toString())).isEqualTo(2);
        assertThat(output()).contains(note).doesNotContain("matches no", "0 of 3");
    }

    @Test
    void filesOfOneNameAreToldApartByTheirPaths() throws IOException {
        Path good = file("a/visits.csv", "id,place\n1,x\n");
        Path bad = file("b/visits.csv", "id,place\n2,y\n3,z,z\n");

        assertThat(run("import", "proposed", good.toString(), bad.toString())).isNotZero();
        assertThat(output()).contains(bad + ":3").doesNotContain("uploads");
    }

    @Test
    void updateOfABranchIsPreviewedWithItsOptions() throws IOException {
        String schema = "node Stop { id: I64 @key name: String? fare: Decimal(18,2)? }";
        server.post("/v1/graphs", Map.of("name", "stops", "schema", schema));
        server.post("/v1/graphs/stops/branches", Map.of("name", "draft"));
        assertThat(run("import", "stops@draft", file("stops.csv", "id\n9\n").toString(), "--yes"))
                .as(this::output)
                .isZero();
        Path stops = file("stops.csv", "1;void;1.605;x\n2;Pier;2.000;y\n");

        var _ =
                run(
                        "import",
                        "stops@draft",
                        stops + ":name=title,_=note",
                        "--columns",
                        "id,title,fare,note",
                        "--null",
                        "void",
                        "--decimal-mark",
                        "comma",
                        "--sync");

        assertThat(output())
                .contains("2 Stop inserted", "1 Stop deleted", "1605.00", "Pier", "add --yes")
                .doesNotContain("void", "The schema changes");
    }

    @Test
    void filesAreSentAgainToAServerThatLacksThem() throws IOException {
        server.post(
                "/v1/graphs",
                Map.of("name", "boats", "schema", "node Boat { id: I64 @key name: String }"));
        var client =
                HedgerowClient.connect(new Address(URI.create(url()), Optional.of(server.token())));
        var boats =
                new GraphImport.Upload(
                        file("boats.csv", "id,name\n1,Gull\n2,Tern,x\n"),
                        "0",
                        Optional.of("my \"old\"/boats.csv"));
        var choices =
                LiveServer.JSON.readValue(
                        "{\"sent\": 1, \"files\": {\"0\": {\"skipBadRows\": true}}}",
                        Import.ImportChoices.class);
        try (GraphImport upload = client.beginImport("lost", List.of(boats), new Silent())) {
            var _ = upload.propose(choices, Object.class);
            try (InputStream skipped = upload.skipped()) {
                assertThat(new String(skipped.readAllBytes(), StandardCharsets.UTF_8))
                        .contains("\"my \"\"old\"\"/boats.csv\",3,", "2,Tern,x");
            }
            assertThat(server.post("/v1/imports/lost/proposal", Map.of("sent", 2)).code())
                    .isEqualTo("not_found");
            server.delete("/v1/imports/lost");

            WriteResult written =
                    upload.load(
                                    new Import.LoadImport(
                                            "boats",
                                            Optional.empty(),
                                            Optional.empty(),
                                            Optional.of("main"),
                                            Optional.empty(),
                                            Optional.empty(),
                                            Optional.empty(),
                                            Optional.empty()))
                            .written();

            assertThat(written.counts()).containsOnlyKeys("Boat");
        }
    }

    private static final class Silent implements GraphImport.Listener {
        @Override
        public void sent(long bytes, long total) {}

        @Override
        public void proposing(Operation.Progress progress) {}

        @Override
        public void working(Operation.Progress progress) {}
    }

    /** An import of the file with a proposal. */
    private static GraphImport proposed(String id, Path file) {
        var client =
                HedgerowClient.connect(new Address(URI.create(url()), Optional.of(server.token())));
        GraphImport upload =
                client.beginImport(
                        id,
                        List.of(new GraphImport.Upload(file, id + ".csv", Optional.empty())),
                        new Silent());
        var _ =
                upload.propose(
                        LiveServer.JSON.readValue("{}", Import.ImportChoices.class), Object.class);
        return upload;
    }

    private static Import.LoadImport creation(String graph) {
        return new Import.LoadImport(
                graph,
                Optional.of(true),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    @Test
    void onlyTheSameLoadGetsTheFirstResultAgain() throws IOException {
        try (GraphImport upload = proposed("piers", file("piers.csv", "id,name\n1,North\n"))) {
            Import.LoadedImport first = upload.load(creation("piers"));

            assertThat(upload.load(creation("piers"))).isEqualTo(first);
            assertThatThrownBy(() -> upload.load(creation("docks")))
                    .hasMessageContaining("was loaded into the new graph piers");
        }
    }

    @Test
    void fileThatHasChangedSinceTheProposalIsNotLoaded() throws IOException {
        try (GraphImport upload = proposed("buoys", file("buoys.csv", "id,name\n1,Red\n"))) {
            server.delete("/v1/imports/buoys");
            var _ = file("buoys.csv", "id,name\n2,Red\n");

            assertThatThrownBy(() -> upload.load(creation("buoys")))
                    .hasMessageContaining("buoys.csv has changed since the proposal");
            assertThat(server.get("/v1/graphs/buoys").code()).isEqualTo("graph_not_found");
        }
    }

    @Test
    void syncKeepsTheNodesThatWereCreatedForReferences() throws IOException {
        server.post(
                "/v1/graphs",
                Map.of(
                        "name",
                        "synced",
                        "schema",
                        "node Customer { customer_id: String @key  name: String? }"));
        String customers =
                file("sync/customers.csv", "customer_id,name\nC1,Ann\nC2,Bob\n").toString();
        String orders =
                file("sync/orders.csv", "order_id,customer_id\n1,C1\n2,C2\n3,C9\n").toString();
        assertThat(run("import", "synced", customers, orders, "--yes")).as(this::output).isZero();
        assertThat(Path.of("synced.pg")).doesNotExist();

        out.reset();
        var _ = run("import", "synced", customers, orders, "--sync");
        assertThat(output()).contains("nothing changes");

        out.reset();
        var _ = file("sync/customers.csv", "customer_id,name\nC1,Ann\n");
        var _ = run("import", "synced", customers, "--sync", "--answer", "orders.csv=kept");
        assertThat(output())
                .contains(
                        "1 Customer deleted",
                        "1 HasCustomer deleted",
                        "with their relationships, including those of HasCustomer")
                .doesNotContain("C9");

        out.reset();
        var _ = run("import", "synced", customers, orders, "--sync", "--missing", "skip");
        assertThat(output()).contains("2 Customer deleted", "2 HasCustomer deleted");
    }

    @Test
    void tableForAnOpenGraphBecomesALabel() throws IOException {
        assertThat(run("graph", "create", "bare")).as(this::output).isZero();

        assertThat(
                        run(
                                "import",
                                "bare",
                                file("bare/people.csv", "id,mail\na,b\n").toString(),
                                "--yes"))
                .isZero();
        assertThat(output()).contains("Wrote 1 Person inserted as one commit");
    }

    @Test
    void syncAnnouncesNoNodeThatExists() throws IOException {
        String people = file("stub/people.csv", "id,name\n1,Ann\n2,Bob\n").toString();
        String pets = file("stub/pets.csv", "id,owner\n7,9\n").toString();
        assertThat(run("graph", "create", "stub")).isZero();
        assertThat(run("import", "stub", people, pets, "--ref", "pets.owner=people", "--yes"))
                .isZero();
        out.reset();

        assertThat(run("import", "stub", people, pets, "--sync", "--yes")).isZero();

        assertThat(output())
                .contains("matches no Person", "nothing changes")
                .doesNotContain("creates");
    }

    @Test
    void declaredTypesPromiseNothingThatTheImportRejects() throws IOException {
        Path schema =
                file(
                        "own/own.pg",
                        "node Item { sku: String @key\n price: Decimal(6,2)? }\nnode Shop { id: String @key }\nedge SoldAt: Item -> Shop");
        String items = file("own/items.csv", "sku,price\na,123.125\n").toString();
        String sold = "SoldAt=" + file("own/sold.csv", "item,shop\na,s\n") + ":from=item,to=shop";
        assertThat(run("graph", "create", "own", schema.toString())).isZero();

        assertThat(run("import", "own", items, "--yes")).isNotZero();
        assertThat(run("import", "own", "--relationship", sold, "--yes")).isNotZero();

        String description = "@description(\"file sold.csv, columns item → shop\")";
        assertThat(output())
                .contains("--decimal-mark", description)
                .doesNotContain("decides", "no column 'from'");
        Files.writeString(schema, Files.readString(schema) + " " + description);
        assertThat(run("schema", "apply", "own", schema.toString(), "--yes")).isZero();
        assertThat(run("import", "own", "--relationship", sold, "--yes")).isZero();
    }
}
