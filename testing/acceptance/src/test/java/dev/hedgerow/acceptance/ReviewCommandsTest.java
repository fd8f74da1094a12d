package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.packagednode.PackagedCommand.Result;
import dev.hedgerow.packagednode.PackagedNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Commands that tell a person whether a change is safe must not mislead. */
@SystemTier
@Timeout(300)
final class ReviewCommandsTest {
    private static final String LATE =
            "RETURN 1 AS late LIMIT CASE WHEN date('2026-01-01') < $due THEN 1 ELSE 0 END";

    @TempDir static Path folder;
    private static PackagedNode node;

    @BeforeAll
    static void start() throws IOException {
        node = AcceptanceFixture.node(folder);
        node.start();
        Files.writeString(folder.resolve("g.pg"), "node A { id: I64 @key }");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Result run(String... arguments) {
        return AcceptanceFixture.command(folder).run(node, arguments);
    }

    private static void succeed(String... arguments) {
        Result result = run(arguments);
        assertThat(result.code()).as(result.err()).isZero();
    }

    @Test
    void checkKeepsTypedParametersWhenItsQueryIsReplaced() {
        succeed("graph", "create", "typed", "--schema", "g.pg");
        succeed(
                "check",
                "add",
                "typed",
                "late",
                "RETURN $due",
                "-p",
                "due={\"$date\":\"2026-01-31\"}");
        succeed("check", "add", "typed", "late", LATE);

        Result checked = run("check", "run", "typed");

        assertThat(checked.out()).as(checked.err()).startsWith("FAILED  late\n  late\n");
        assertThat(checked.code()).isEqualTo(4);
    }

    @Test
    void checkThatCannotRunFailsAndHidesNoOther() {
        succeed("graph", "create", "broken", "--schema", "g.pg");
        succeed("check", "add", "broken", "a", "UNWIND [0] AS zero RETURN 1 / zero");
        succeed("check", "add", "broken", "b", "MATCH (a:A) RETURN a");

        Result checked = run("check", "run", "broken");

        assertThat(checked.out()).contains("FAILED  a", "Division by zero", "passed  b");
        assertThat(checked.code()).isEqualTo(4);
    }

    @Test
    void branchInTheAddressIsRejectedWhereItWouldBeIgnored() {
        succeed("graph", "create", "suffix", "--schema", "g.pg");
        succeed("branch", "create", "suffix", "dev");

        Result created = run("branch", "create", "suffix@dev", "feature");

        assertThat(created.err()).contains("without '@dev'");
        assertThat(created.code()).isEqualTo(2);
    }

    @Test
    void countsOfPropertiesSayWhenTheyCoverOnlySomeChanges() {
        succeed("graph", "create", "many", "--schema", "g.pg");
        succeed("branch", "create", "many", "dev");
        succeed("query", "many@dev", "UNWIND range(1, 1500) AS id CREATE (:A {id: id})");

        assertThat(run("branch", "merge", "many", "dev", "--preview").out())
                .contains("In the first 1,000 of 1,500 changes");
    }

    /** A pipe has its content once, like a file that is saved while the plan is on the screen. */
    @Test
    void schemaThatIsPlannedAndAppliedIsReadOnce() throws IOException {
        succeed("graph", "create", "once", "--schema", "g.pg");
        String launcher = PackagedNode.distribution().resolve("bin/hedgerow").toString();
        for (String graphs : new String[] {"once", "on*"}) {
            var builder =
                    new ProcessBuilder(
                            "bash",
                            "-c",
                            "\"$0\" schema apply \"$1\" <(cat g.pg); echo exit $?",
                            launcher,
                            graphs);
            builder.environment().put("HEDGEROW_URL", node.url());
            builder.environment().put("HEDGEROW_TOKEN", node.token().orElseThrow());
            Process process = builder.directory(folder.toFile()).redirectErrorStream(true).start();

            assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                    .endsWith("exit 0\n");
        }
    }
}
