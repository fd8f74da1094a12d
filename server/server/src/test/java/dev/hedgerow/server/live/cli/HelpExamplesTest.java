package dev.hedgerow.server.live.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.session.HelpLayout;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the examples in each command's help against a server, on a fresh graph. */
@Timeout(120)
@SystemTier
final class HelpExamplesTest {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    /** These start a server themselves or need a second one, which other tests cover. */
    private static final List<String> SERVERS = List.of("demo", "up", "clone", "push");

    private static final Map<String, String> FILES =
            Map.of(
                    "shop.pg",
                            "node Customer { id: String @key  name: String }\nnode Product { id: String @key  name: String @index(text) }\nedge Ordered: Customer -> Product\n",
                    "customers.csv", "id,name\nC17,Ann\nC18,Bob\n",
                    "products.csv", "id,name\ntea,Green tea\njam,Plum jam\n",
                    "orders.csv", "customer,product\nC17,tea\nC18,jam\n",
                    "crm.csv", "id,full_name,internal_note\nC19,Cem,new\n",
                    "matches.csv", "home,away\nAjax,Porto\nPorto,Lyon\n",
                    "MEMORY.md", "- The site is deployed on Fridays.\n");

    private static final List<String> SET_UP =
            List.of(
                    "graph create shop shop.pg",
                    "load shop --node Customer=customers.csv --node Product=products.csv --relationship Ordered=orders.csv:from=customer,to=product",
                    "branch create shop cleanup",
                    "query shop@cleanup 'MATCH (c:Customer) SET c.name = toUpper(c.name)'");

    @TempDir private Path folder;

    @Test
    void everydayCommandsHaveExamplesThatSucceed() throws IOException {
        for (var file : FILES.entrySet()) {
            Files.writeString(folder.resolve(file.getKey()), file.getValue());
        }
        String archive = Files.createDirectory(folder.resolve("archive")).toString();
        InputStream standard = System.in;
        try (var server =
                LiveServer.withFlags(
                        folder.resolve("server"), List.of("--archive-location", archive))) {
            System.setIn(new ByteArrayInputStream(new byte[0]));
            assertAll(
                    HelpLayout.commandNames().stream()
                            .map(command -> () -> check(server, command)));
        } finally {
            System.setIn(standard);
            Files.deleteIfExists(Path.of("store.pg"));
            Files.deleteIfExists(Path.of("league.pg"));
        }
    }

    private void check(LiveServer server, String command) {
        String prefix = "  hedgerow ";
        List<String> examples =
                run(server, command + " --help")
                        .lines()
                        .filter(line -> line.startsWith(prefix))
                        .map(line -> line.substring(prefix.length()))
                        .toList();
        if (!SERVERS.contains(command)
                && HelpLayout.SECTIONS.stream()
                        .anyMatch(each -> each.everyday().contains(command))) {
            assertThat(examples).anyMatch(line -> line.startsWith(command));
        }
        var lines = new ArrayList<>(examples);
        if (examples.stream().anyMatch(line -> line.contains(" shop"))) {
            lines.addAll(0, SET_UP);
        }
        lines.forEach(line -> run(server, line.replaceAll(" shop(?![.\\w])", " shop-" + command)));
    }

    private String run(LiveServer server, String line) {
        String directory = Matcher.quoteReplacement(folder + "/");
        List<String> words =
                WORD.matcher(line)
                        .results()
                        .map(each -> each.group(each.group(1) == null ? 0 : 1))
                        .map(word ->
                                word.replaceAll(
                                        "\\w+\\.(csv|pg|jsonl|md)\\b|^\\./", directory + "$0"))
                        .toList();
        var out = new ByteArrayOutputStream();
        var variables =
                Map.of(
                        "HEDGEROW_URL",
                        server.url("").toString(),
                        "HEDGEROW_TOKEN",
                        server.token(),
                        "HOME",
                        folder.toString());
        int code =
                Main.run(
                        words,
                        Terminal.plain(out, new PrintStream(out, true, UTF_8)),
                        server.environment(),
                        variables);
        assertThat(code).as("%s%n%s", line, out.toString(UTF_8)).isZero();
        return out.toString(UTF_8);
    }
}
