package dev.hedgerow.server.live.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No shell, spreadsheet or renderer of Markdown runs the data that a command prints. */
@Timeout(120)
@SystemTier
final class TextStaysTextTest {
    @TempDir static Path folder;
    private static LiveServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("server"));
        server.post(
                "/v1/graphs",
                Map.of(
                        "name",
                        "g",
                        "schema",
                        "node Shop { name: String @key  town: String  debt: Decimal(4,2)? }"));
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    /** The output and the errors, after the exit code unless it is 0. */
    private static String run(String... words) {
        var out = new ByteArrayOutputStream();
        var variables =
                Map.of(
                        "HEDGEROW_URL",
                        "http://127.0.0.1:" + server.port(),
                        "HEDGEROW_TOKEN",
                        server.token(),
                        "HOME",
                        folder.toString());
        int code =
                Main.run(
                        List.of(words),
                        Terminal.plain(out, new PrintStream(out, true, StandardCharsets.UTF_8)),
                        server.environment(),
                        variables);
        return (code == 0 ? "" : "exit " + code + " ") + out.toString(StandardCharsets.UTF_8);
    }

    private static String ok(String... words) {
        String output = run(words);
        assertThat(output).doesNotStartWith("exit");
        return output;
    }

    private static String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    @Test
    void adviceForAConflictQuotesItsKey() {
        var _ = ok("query", "g", "CREATE (:Shop {name: \"O'Neil $(x)\", town: 'Alford'})");
        var _ = ok("branch", "create", "g", "moved");
        var _ = ok("query", "g", "MATCH (s:Shop) SET s.town = 'Brill'");
        var _ = ok("query", "g@moved", "MATCH (s:Shop) SET s.town = 'Crewe'");

        assertThat(run("merge", "g", "moved"))
                .contains("--resolve 'Shop[O'\\''Neil $(x)].town=theirs'");
    }

    @Test
    void sampleQueriesQuoteTheBackticksOfALabel() throws IOException {
        String nodes = file("nodes.csv", "id:ID,:LABEL,name\n1,Tea pot,Blue\n2,Tea pot,Red\n");

        assertThat(ok("import", "pots", nodes, "--yes"))
                .containsPattern("hedgerow query pots '[^']*`Tea pot`[^']*'\n");
    }

    @Test
    void csvEscapesFormulasUnlessItIsRaw() {
        var _ = ok("branch", "create", "g", "debts");
        var _ = ok("query", "g@debts", "CREATE (:Shop {name: '=1+1', town: '@A', debt: -1.25})");
        String query = "MATCH (s:Shop {town: '@A'}) RETURN s.name AS `+a`, s.debt AS b, -5 AS c";

        assertThat(ok("query", "g@debts", query, "--format", "csv"))
                .isEqualTo("'+a,b,c\n'=1+1,-1.25,-5\n");
        assertThat(ok("query", "g@debts", query, "--format", "raw-csv"))
                .isEqualTo("+a,b,c\n=1+1,-1.25,-5\n");
    }

    private static String rows(String graph) {
        return ok(
                "query",
                graph,
                "MATCH (n) RETURN n.code AS c, n.name AS n ORDER BY c, n",
                "--format",
                "raw-csv");
    }

    @Test
    void correctedRejectedRowsLoadWithTheirOriginalValues() throws IOException {
        Path sums = folder.resolve("sums.csv");
        Files.writeString(
                sums,
                "code;name\n'=a;Ann\nb;Bob\n=1+1;Zoë;extra\n'=2;Cid;extra\n",
                StandardCharsets.ISO_8859_1);
        var _ =
                ok(
                        "import",
                        "sums",
                        sums.toString(),
                        "--key",
                        "sums.csv=code",
                        "--encoding",
                        "windows-1252",
                        "--skip-bad-rows",
                        "--yes");
        String rejected = Files.readString(Path.of("sums.rejected"));
        assertThat(rejected).contains("\"'=1+1;Zoë;extra\"", "\"''=2;Cid;extra\"");

        String corrected = file("sums.rejected", "\uFEFF" + rejected.replace(";extra", ""));
        assertThat(run("import", "sums", corrected, "--sync", "--yes")).startsWith("exit 2");
        var _ = ok("import", "sums", corrected, "--yes");

        assertThat(rows("sums")).isEqualTo("c,n\n'=2,Cid\n'=a,Ann\n=1+1,Zoë\nb,Bob\n");
        assertThat(ok("schema", "show", "sums")).doesNotContain("Corrected");
        assertThat(run("import", "sums", file("other.rejected", "a\nb\n"), "--yes"))
                .contains("must be CSV with commas");
    }

    @Test
    void correctedRowsWithoutAKeyAreAppended() throws IOException {
        String visits = file("visits.csv", "code,name\na,x\na,x\nb,y,extra\n");
        var _ = ok("import", "visits", visits, "--skip-bad-rows", "--yes");
        String rejected = Files.readString(Path.of("visits.rejected"));
        String before = rows("visits");

        var _ =
                ok(
                        "import",
                        "visits",
                        file("visits.rejected", rejected.replace(",extra", "")),
                        "--yes");

        assertThat(rows("visits")).isEqualTo(before + "b,y\n");
        assertThat(ok("schema", "show", "visits")).doesNotContain("Corrected");
    }

    @Test
    void markdownEscapesMarkup() {
        String query = "RETURN '<b> ![a](b) &lt; *c* _d_ e_f `g` \\\\| ~' AS `<i>`";

        assertThat(ok("query", "g", query, "--format", "markdown"))
                .isEqualTo(
                        """
                        | \\<i> |
                        | --- |
                        | \\<b> !\\[a\\](b) \\&lt; \\*c\\* \\_d\\_ e_f \\`g\\` \\\\\\| \\~ |
                        """);
    }
}
