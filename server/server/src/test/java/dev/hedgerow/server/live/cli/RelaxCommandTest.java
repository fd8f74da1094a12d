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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The error for each rule prints a command after which the same write succeeds. */
@Timeout(120)
@SystemTier
final class RelaxCommandTest {
    private static final Pattern COMMAND = Pattern.compile("`hedgerow (schema relax [^`]*)`");
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");
    private static final String SCHEMA =
            """
            interface Named { name: String  age: I64? @range(0..150) }
            node Dog implements Named { id: I64 @key }
            node Person implements Named {
                id: I64 @key
                mail: String? @unique
                x: I64?
                y: I64?
                state: enum(new, old)?
                pay: Decimal(4,2)?
                @unique(x, y)
                @check(mail, "@")
            }
            edge Owns: Person -> Dog | Person @card(out: 0..1, in: 0..1) { share: F64? @range(0..1) }
            """;

    @TempDir static Path folder;
    private static LiveServer server;
    private static int branches;

    @BeforeAll
    static void start() throws IOException {
        server = new LiveServer(folder.resolve("server"));
        server.post("/v1/graphs", Map.of("name", "g", "schema", SCHEMA));
        assertThat(
                        run(
                                "query",
                                "g",
                                """
                                CREATE (:Person {id: 1, name: 'Ann', mail: 'a@b', x: 1, y: 1})-[:Owns]->(:Dog {id: 1, name: 'Rex'}),
                                       (:Person {id: 3, name: 'Cy'}), (:Dog {id: 2, name: 'Bo'})\
                                """))
                .doesNotStartWith("exit");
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

    private static String[] words(String command) {
        return WORD.matcher(command)
                .results()
                .map(each -> each.group(each.group(1) == null ? 0 : 1))
                .toArray(String[]::new);
    }

    /** Writes on a new branch, pastes the command of the error, and writes again. */
    private static void assertAllowedBy(String relaxation, String verb, String... arguments) {
        String branch = "b" + ++branches;
        server.post("/v1/graphs/g/branches", Map.of("name", branch));
        var write = new ArrayList<>(List.of(verb, "g@" + branch));
        write.addAll(List.of(arguments));
        String error = run(write.toArray(String[]::new));
        Matcher command = COMMAND.matcher(error);
        assertThat(command.find()).as(error).isTrue();
        assertThat(command.group(1)).isEqualTo("schema relax g@%s %s", branch, relaxation);
        assertThat(run(words(command.group(1))))
                .doesNotStartWith("exit")
                .doesNotContain("Nothing to do");
        assertThat(run(words(command.group(1)))).contains("Nothing to do");
        assertThat(run(write.toArray(String[]::new))).doesNotStartWith("exit");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    mail      | "b@b"             | Person required name
                    name,age  | "Bea",151         | Person range age
                    name,mail | "Bea","none"      | Person check mail
                    name,mail | "Bea","a@b"       | Person unique mail
                    name,x,y  | "Bea",1,1         | Person unique x y
                    name,state | "Bea","gone"     | Person type state 'enum(new, old, gone)'
                    name,state | "Bea","not here" | Person type state String
                    name,pay  | "Bea",123.1255    | Person type pay 'Decimal(7,4)'
                    """)
    void ruleOfANode(String names, String values, String relaxation) throws IOException {
        String[] name = names.split(",", -1);
        String[] value = values.split(",", -1);
        var map = new StringBuilder("id: 2");
        for (int i = 0; i < name.length; i++) {
            map.append(", ").append(name[i]).append(": ").append(value[i]);
        }
        assertAllowedBy(relaxation, "query", "CREATE (:Person {" + map + "})");
        String row =
                "{\"type\": \"Person\", \"data\": {%s}}"
                        .formatted(map.toString().replaceAll("(\\w+):", "\"$1\":"));
        assertAllowedBy(
                relaxation,
                "load",
                Files.writeString(folder.resolve("rows.jsonl"), row).toString());
        Path file =
                Files.writeString(
                        folder.resolve("person.csv"), "id,%s\n2,%s\n".formatted(names, values));
        assertAllowedBy(relaxation, "import", file.toString(), "--yes");
    }

    @ParameterizedTest
    @CsvSource({"1, 2, 1, card out", "3, 1, 1, card in", "3, 2, 2, range share"})
    void ruleOfARelationship(int person, int dog, int share, String relaxation) {
        assertAllowedBy(
                "Person:Owns:Dog " + relaxation,
                "query",
                "MATCH (p:Person {id: %d}), (d:Dog {id: %d}) CREATE (p)-[:Owns {share: %d}]->(d)"
                        .formatted(person, dog, share));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    Person type state 'enum(new)' | must get more words or digits
                    Person type x String          | must get more words or digits
                    Person required id            | key
                    Person required nane          | Unknown property 'nane'
                    Person card out               | must belong to a relationship type
                    Person range                  | must be followed by a property
                    Person short name             | must be one of
                    """)
    void anythingElseIsRefused(String relaxation, String error) {
        assertThat(run(words("schema relax g " + relaxation))).startsWith("exit").contains(error);
    }

    @Test
    void importForAReviewNamesMainAndNotItsDeletedDraft() {
        server.ask(
                server.token(),
                "PUT",
                "/v1/imports/draft/files/person.csv",
                "id,name,age\n2,Bea,151\n");
        server.post("/v1/imports/draft/proposal", Map.of("graph", "g"));

        assertThat(server.post("/v1/imports/draft/load", Map.of("graph", "g")).body())
                .contains("`hedgerow schema relax g Person range age`");
    }

    @Test
    void mergeNamesARuleOfItsTarget() {
        for (String branch : List.of("one", "two")) {
            server.post("/v1/graphs/g/branches", Map.of("name", branch));
            run(
                    "query",
                    "g@" + branch,
                    "CREATE (:Person {id: %d, name: 'Di', mail: 'd@e'})"
                            .formatted(branch.hashCode()));
        }
        Map<String, String> merge = Map.of("from", "one", "into", "two");
        Matcher command = COMMAND.matcher(server.post("/v1/graphs/g/merge", merge).body());

        assertThat(command.find()).isTrue();
        assertThat(run(words(command.group(1)))).doesNotStartWith("exit");
        assertThat(server.post("/v1/graphs/g/merge", merge).status()).isEqualTo(200);
    }

    @Test
    void openGraphNamesTheConstraintToDrop() {
        server.post("/v1/graphs", Map.of("name", "o", "schema", "open node U { k: Any? @unique }"));
        String write = "CREATE (:U {k: 1}), (:U {k: 1})";
        Matcher drop = Pattern.compile("DROP CONSTRAINT \\w+").matcher(run("query", "o", write));

        assertThat(drop.find()).isTrue();
        assertThat(run("schema", "relax", "o", "U", "unique", "k")).contains("SHOW CONSTRAINTS");
        assertThat(run("query", "o", drop.group())).doesNotStartWith("exit");
        assertThat(run("query", "o", write)).doesNotStartWith("exit");
    }
}
