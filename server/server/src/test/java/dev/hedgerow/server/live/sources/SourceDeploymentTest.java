package dev.hedgerow.server.live.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.Postgres;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.FedGraph;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** {@code hedgerow apply} on graphs that have a source. */
@SystemTier
@Timeout(300)
class SourceDeploymentTest extends PostgresFixture {
    private static final String INVOICES =
            """
            CREATE TABLE invoices (org int, id int, memo text, total int, PRIMARY KEY (org, id));
            INSERT INTO invoices VALUES (1, 1, 'rent', 10), (2, 2, 'tea', 20), (3, 3, 'ink', 30)
            """;
    private static final String OWN =
            """
            node Invoice { topic: String? @index  @index(memo) }
            node Note { id: String @key }
            edge About: Note -> Invoice
            """;

    private Path write(String file, String text) throws IOException {
        return Files.writeString(Files.createDirectories(folder.resolve("db")).resolve(file), text);
    }

    private String apply(String rest) {
        String[] words = rest.split(" ", 2);
        return command(
                "apply %s %s%s"
                        .formatted(
                                words[0],
                                folder.resolve("db"),
                                words.length > 1 ? " " + words[1] : ""),
                Map.of("HEDGEROW_SOURCE_PASSWORD", Postgres.PASSWORD));
    }

    private String schema(String graph) {
        return command("schema show " + graph);
    }

    @Test
    void migrationsLeaveTheSourceAloneWhetherTheyOmitItOrListAnOlderState() throws IOException {
        sql(INVOICES);
        FedGraph graph = follow("c1", Map.of("where", where("org", 1)));
        write(
                "1.pg",
                """
                node Invoice { org: I64  id: I64  total: String? @check("x")  @key(org, id) @index(gone) }
                edge Paid: Invoice -> Gone
                """);
        write("2.pg", OWN.replace("topic:", "total: String?  topic:"));
        write("3.cypher", "MATCH (i:Invoice) SET i.topic = i.memo");

        assertThat(apply("c1 --dry-run")).contains("Invoice.topic").doesNotContain("exit", "drop");
        assertThat(apply("c1")).contains("1 graph changed");
        assertThat(graph.rows("MATCH (i:Invoice) RETURN i.total, i.topic"))
                .containsExactly("10|rent");
        assertThat(schema("c1")).contains("memo: String? @index", "total: I64?", "edge About");

        // the source gains a column while a branch is migrated
        graph.post("/branches", Map.of("name", "next"));
        sql("ALTER TABLE invoices ADD due int DEFAULT 7; UPDATE invoices SET total = 11");
        graph.awaitRows("MATCH (i:Invoice) RETURN i.due", "7");
        Path file = write("4.pg", OWN.replace("@key", "@key  urgent: Bool?"));
        assertThat(apply("c1@next")).contains("1 graph changed");
        graph.post("/merge", Map.of("from", "next"));
        assertThat(apply("c1")).contains("1 already up to date");
        assertThat(schema("c1")).contains("due: I64?", "urgent: Bool?");
        assertThat(command("schema plan c1 " + file)).contains("Nothing to do");
        assertThat(command("schema apply c* %s --yes".formatted(file)))
                .contains("1 already up to date");

        write("5.pg", OWN.replace("(memo)", "(meno)"));
        assertThat(apply("c1")).contains("exit 4", "unknown property `meno`");
    }
}
