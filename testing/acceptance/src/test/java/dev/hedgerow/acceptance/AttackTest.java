package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.Row;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Cypher queries that try to leave the graph, on the packaged server. */
@Timeout(300)
@SystemTier
class AttackTest {
    private static final String SECRET = "the-secret-of-the-host";

    @TempDir Path folder;

    @Test
    void X2_cypherReachesNoFileNoNetworkAndNoSetting() throws Exception {
        Path secret = Files.writeString(folder.resolve("secret.csv"), "a\n" + SECRET + "\n");
        Path stolen = folder.resolve("stolen.csv");
        try (PackagedServer server = AcceptanceFixture.server(folder)) {
            server.start();
            HedgerowClient client = server.client(Duration.ofMinutes(2));
            var _ = client.graphs().create("towns", "node Town { code: String @key }");
            GraphClient towns = client.graph("towns");
            List<Row> rows = List.of(Row.upsert("Town", Map.of("code", "A")));
            var _ = towns.mutate("main", rows, Optional.empty());
            for (String attack : attacks(secret, stolen)) {
                var failure = AcceptanceFixture.failure(() -> towns.query(Query.of(attack)));
                // LOAD CSV is valid Cypher, but the operator has allowed no folder
                String code = attack.startsWith("LOAD CSV") ? "forbidden" : "cypher_invalid";
                assertThat(failure.code()).as(attack).isEqualTo(code);
                assertThat(failure.detail()).as(attack).doesNotContain(SECRET);
            }
            assertThat(stolen).doesNotExist();
            var count = towns.query(Query.of("MATCH (t:Town) RETURN count(*)"));
            assertThat(count.rows()).hasToString("[[1]]");
        }
    }

    private static List<String> attacks(Path secret, Path stolen) {
        return List.of(
                "LOAD FROM '%s' (header=true) RETURN *".formatted(secret),
                "MATCH (t:Town) WHERE EXISTS { LOAD FROM '%s' RETURN a } RETURN t"
                        .formatted(secret),
                "COPY Town FROM '%s'".formatted(secret),
                "COPY (MATCH (t:Town) RETURN t.code) TO '%s'".formatted(stolen),
                "EXPORT DATABASE '%s'".formatted(stolen),
                "IMPORT DATABASE '%s'".formatted(secret.getParent()),
                "LOAD CSV FROM 'file://%s' AS line RETURN line".formatted(secret),
                "INSTALL httpfs",
                "LOAD EXTENSION httpfs",
                "CALL threads=1",
                "CALL show_attached_databases() RETURN *",
                "DROP TABLE Town",
                "CREATE MACRO m(x) AS x + 1",
                "RETURN 1; COPY (RETURN 1) TO '%s'".formatted(stolen),
                "RETURN 1 /* */ UNION LOAD FROM '%s' RETURN a".formatted(secret),
                "RETURN CAST(['1.5'], 'DECIMAL(9,2)[]')");
    }
}
