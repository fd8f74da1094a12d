package dev.hedgerow.server.live.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.hedgerow.cli.Main;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.server.live.LiveServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Makes the mistakes of a new user, and pastes the commands that the errors suggest. */
@Timeout(120)
@SystemTier
final class NaturalMistakesTest {
    private static final Pattern WORD = Pattern.compile("'([^']*)'|\\S+");

    /**
     * Each mistake with parts of its error. A part after {@code $} ends a line, and is then run.
     */
    private static final String MISTAKES =
            """
            query 'MATCH (n) RETURN n' => expected GRAPH[@VIEW] and CYPHER|FILE.gq, got only 'MATCH (n) RETURN n' => hedgerow query shop '
            query 'RETURN 1' rail => Name the graph first => $ graph list
            query rail MATCH n RETURN n => Put the whole query in quotes
            query rail DIR/stations.csv => hedgerow query rail - <
            query rail --branch=dev 'RETURN 1' => GRAPH@BRANCH
            query -d rail 'RETURN 1' => the first argument, not options
            query Rail 'RETURN 1' => did you mean `rail`?
            query rail/dev 'RETURN 1' => GRAPH@BRANCH
            query rail 'select * from Station' => Cypher, not SQL
            query rail 'INSERT INTO Station VALUES (1)' => Cypher, not SQL
            query rail 'SHOW TABLES' => CALL db.labels()
            query rail 'MATCH (s) WHERE s.name LIKE 1 RETURN s' => CONTAINS
            query rail 'CREATE INDEX ON :Station(name)' => CREATE INDEX FOR
            query rail 'ALTER TABLE Station ADD x INT' => schema add-property
            query rail 'MATCH (s {name: Bern}) RETURN s' => put it in quotes
            query rail 'CREATE (:Station {id: 1, name: "x"})' => MERGE on its key alone
            export rail --to DIR/rail.csv => --format csv
            blame rail 1 => got only the type '1'
            log rail --oneline => leave the option out
            query rail :schema => A query starts with a clause
            'MATCH (n) RETURN n' => $ query . 'MATCH (n) RETURN n LIMIT 5'
            import DIR/stations.csv => got the file => $ import stations 'DIR/stations.csv' --yes
            import DIR/lines.csv DIR/stations.csv --yes => $ import lines 'DIR/lines.csv' 'DIR/stations.csv' --yes
            import DIR/lines.csv trains => $ import trains 'DIR/lines.csv' --yes
            graph create DIR/towns.pg => $ graph create towns 'DIR/towns.pg'
            load DIR/stations.csv => name the graph first
            blame rail station 1 => did you mean `Station`?
            clone http://localhost:1/rail work => hedgerow clone http://localhost:1/rail --open work => HEDGEROW_SOURCE_PASSWORD
            merge rail dev --token WRITER => cannot merge there directly => $ review open rail dev --into main
            merge dev => expected GRAPH and FROM, got only 'dev'
            merge rail dev main => --into
            merge rail origin/dev => so write dev => $ branch list rail
            checkout -b fix => $ branch create . fix => $ use .@fix
            checkout -b fix main => use .@BRANCH
            switch dev => $ use .@dev => 'hedgerow use GRAPH'
            commit -m first => no staging area => $ log .
            add . => no staging area
            stash => $ branch create . draft
            rebase main => merge . main --into BRANCH
            reset --hard HEAD~1 => $ revert .@main --to main~1 --dry-run
            show HEAD => $ diff . main~1 main => $ graph show . => $ schema show .
            init notes => $ graph create notes
            graph drop notes => $ graph delete notes --yes
            status rail => $ graph show rail
            log rail dev => Usage: hedgerow log GRAPH[@VIEW] => hedgerow log shop@cleanup
            log rail@main..dev => 'hedgerow diff GRAPH main dev'
            diff rail HEAD~1 => write the name of your branch for HEAD => main~1 for HEAD~1
            diff rail main^ => write ~1 instead of ^
            branch trial => $ branch create . trial => $ branch list .
            branch -D trial => $ branch delete . trial --yes
            branch craete => did you mean 'create'?
            tag v1 => $ tag create . v1 => $ tag list .
            schema rail => $ schema show rail
            review create rail dev => hedgerow review open . BRANCH
            graph drop notes --url http://db.example:7420 => graph delete notes --url http://db.example:7420
            start --data DIR/other => hedgerow up --data 'DIR/other'
            source add postgresql://ada:s3cret@db/shop => 'postgresql://ada:***@db/shop'
            import DIR/lines.csv jdbc:mysql://db/shop?password=s3cret&user=ada => ?password=***&user=ada'
            graphs => $ graph list
            version => $ --version
            create branch rail fix => did you mean 'branch create'? => hedgerow branch create shop
            list branches rail => did you mean 'branch list'?
            query rail 'MATCH (s {name: }) RETURN s' -p name=Bern => single quotes
            query rail 'CREATE (:Station {id: 9})' --token READER => token create NAME --right write
            import rail DIR/statoins.csv => Did you mean DIR/stations.csv?
            schema apply rail DIR/town.pg => Did you mean DIR/towns.pg?
            token create ada --read-only => only read by default
            token revoke writer => no token with the id 'writer'
            push origin main => hedgerow push GRAPH@BRANCH
            export rail out.csv => --format csv --to DIRECTORY
            stop => Ctrl-C
            branch delete rail main => main cannot be deleted
            branch delete rail dve => no branch 'dve' => $ branch list rail
            graph delete rial => did you mean `rail`?
            query rail 'RETURN $name' => -p NAME=VALUE
            query rail 'RETURN $name' --param name=1 => -p NAME=VALUE
            query rail 'CREATE (:Station {id: 9})' --token WRITER => branch create rail NAME
            blame rail Bern => key or caption
            query rail 'MATCH s:Station RETURN s' => in parentheses
            query rail 'MATCH (a)->(b) RETURN a' => (a)-->(b)
            query rail 'MATCH (s {id = 1}) RETURN s' => {name: 'Ada'}
            query rail 'MATCH (s) WHERE s.id IN (1, 2) RETURN s' => square brackets
            query rail 'MATCH (s) WHERE s.id NOT IN [1] RETURN s' => NOT x IN
            query rail 'MATCH (s) WHERE s.id BETWEEN 1 AND 2 RETURN s' => 1 <= x <= 9
            query rail 'MATCH (s) RETURN count(*) AS n HAVING n > 1' => WITH
            query rail 'MATCH (s) UPDATE s.id = 1' => SET n.name
            query rail 'MATCH (s) WHERE s.name =  RETURN s' => value is missing before RETURN
            query rail 'MATCH (s) RETURN s ORDER BY name' => as in n.name
            query rail 'MATCH (s) RETURN s WHERE s.id = 1' => WHERE before RETURN
            query rail 'MATCH (s) RETURN s LIMIT 1 ORDER BY s.id' => ORDER BY, SKIP and LIMIT
            query rail 'RETURN len("a")' => use size
            query rail 'RETURN 1' --json => -o json
            merge rail main => --into
            review merge rail dev => by their numbers
            review approve rail 1 => auth login URL --user NAME => auth user create NAME
            merge rail --abort => '--abort' is not an option => none is in progress
            merge rail dev --theirs => --take theirs
            token delete writer => token revoke ID => $ token list
            query rail@yesterday 'RETURN 1' => write a time as in
            graph list --token data/token => the content of the file 'token'
            review resolve rail 1 --take theirs => Name each conflict with its side
            pr create => review open
            undo => $ revert .@main --to main~1 --dry-run
            revert rail abc1234 => start with co_
            clone rail copy => hedgerow graph fork GRAPH copy
            push rail@dev => 'hedgerow clone'
            export rail --format json => jsonl
            branch rename rail dev fix => cannot be renamed
            """;

    @TempDir private Path folder;

    @Test
    void errorsSayWhatToDo() throws IOException {
        Files.writeString(folder.resolve("stations.csv"), "id,name\n1,Bern\n2,Basel\n");
        Files.writeString(folder.resolve("lines.csv"), "code,title\nIC,Intercity\n");
        Files.writeString(folder.resolve("towns.pg"), "node Town { id: String @key }\n");
        try (var server = new LiveServer(folder.resolve("server"))) {
            run(server, "import rail DIR/stations.csv --yes", true);
            run(server, "branch create rail dev", true);
            run(server, "query rail@dev 'CREATE (:Station {id: 3, name: \"Thun\"})'", true);
            assertThat(run(server, "branch protect rail main", true))
                    .contains("administrators can still");
            String table =
                    MISTAKES.replace("WRITER", token(server, "writer --right write"))
                            .replace("READER", token(server, "reader"));

            assertAll(
                    table.lines().map(row -> () -> check(server, List.of(row.split(" => ", -1)))));
            assertThat(run(server, "diff rail main..dev", true)).contains("1 Station inserted");
            assertThat(run(server, "branch create . child", "rail@dev", true)).contains("from dev");
            assertThat(run(server, "merge . main --dry-run", "rail@child", true))
                    .contains(") into child (");
            assertThat(run(server, "merge . dev --dry-run", "rail@dev", true))
                    .contains(") into main (");
            assertThat(run(server, "diff . main", "rail@dev", true)).contains("1 Station inserted");
            run(server, "branch create rail old", true);
            assertThat(run(server, "review open . dev -o json", "rail@old", true))
                    .containsPattern("\"into\" ?: ?\"old\"");
            run(server, "branch create rail dev..dev --from dev", true);
            assertThat(run(server, "diff rail dev..dev", false)).contains("ambiguous");
        } finally {
            for (String schema : List.of("rail.pg", "stations.pg", "lines.pg", "trains.pg")) {
                Files.deleteIfExists(Path.of(schema));
            }
        }
    }

    @Test
    void graphWithoutItsCurrentBranchIsSaidToMeanMain() throws IOException {
        try (var server = new LiveServer(folder.resolve("server"))) {
            run(server, "graph create rail", true);
            run(server, "branch create rail fix", true);

            assertThat(run(server, "query rail 'CREATE (:Station)'", "rail@fix", true))
                    .contains("rail means rail@main", "write . or rail@fix");
            for (String line :
                    List.of("log .", "log rail@main", "log rail -o json", "branch list rail")) {
                assertThat(run(server, line, "rail@fix", true)).doesNotContain("means");
            }
            assertThat(run(server, "log rail", "rail@main", true)).doesNotContain("means");
        }
    }

    @Test
    void checkThatReturnsTheValidRowsIsShownToFailWhenItIsAdded() throws IOException {
        try (var server = new LiveServer(folder.resolve("server"))) {
            run(server, "graph create rail", true);
            run(server, "query rail 'CREATE (:Station {name: \"Bern\", tracks: 9})'", true);
            String add = "check add rail tracks 'MATCH (s) WHERE s.tracks %s 0 RETURN s.name'";

            assertThat(run(server, add.formatted(">"), true))
                    .containsSubsequence("Saved", "FAILED  tracks", "Bern", "rows that violate");
            assertThat(run(server, add.formatted("<="), true)).hasLineCount(1);

            run(server, "branch protect rail main", true);
            run(server, "branch create rail dev", true);
            run(server, "query rail@dev 'MATCH (s) SET s.tracks = 0'", true);
            run(server, "review open rail dev", true);
            assertThat(run(server, "merge rail dev", false))
                    .contains("--reason", " hedgerow check run rail@dev\n");
        }
    }

    @Test
    void importWithoutSyncSaysThatDroppedRowsStay() throws IOException {
        Path file = Files.writeString(folder.resolve("stops.csv"), "id,name\n1,Bern\n2,Basel\n");
        try (var server = new LiveServer(folder.resolve("server"))) {
            run(server, "import stops DIR/stops.csv --yes", true);
            Files.writeString(file, "id,name\n1,Bern\n");

            assertThat(run(server, "import stops DIR/stops.csv --yes", true))
                    .contains("--sync deletes them");
            assertThat(run(server, "import stops DIR/stops.csv --sync --yes", true))
                    .contains("1 Stop deleted")
                    .doesNotContain("--sync");
        } finally {
            Files.deleteIfExists(Path.of("stops.pg"));
        }
    }

    private String token(LiveServer server, String arguments) {
        String created = run(server, "token create -o json " + arguments, true);
        return LiveServer.JSON.readTree(created).path("token").asString();
    }

    private void check(LiveServer server, List<String> row) {
        String error = run(server, row.getFirst(), false);
        for (String part : row.subList(1, row.size())) {
            // Without a terminal, --yes answers the confirmation.
            String expected = part.replaceFirst("^\\$ (.*?)( --yes)?$", " hedgerow $1\n");
            assertThat(error).as(row.getFirst()).contains(expected);
            if (part.startsWith("$ ")) {
                run(server, part.substring(2), true);
            }
        }
    }

    private String run(LiveServer server, String line, boolean succeeds) {
        return run(server, line, "rail", succeeds);
    }

    private String run(LiveServer server, String line, String current, boolean succeeds) {
        List<String> words =
                WORD.matcher(line)
                        .results()
                        .map(each -> each.group(each.group(1) == null ? 0 : 1))
                        .map(word -> word.replace("DIR", folder.toString()))
                        .toList();
        var out = new ByteArrayOutputStream();
        var variables =
                Map.of(
                        "HEDGEROW_URL", server.url("").toString(),
                        "HEDGEROW_TOKEN", server.token(),
                        "HEDGEROW_GRAPH", current,
                        "HOME", folder.toString());
        var terminal = Terminal.plain(out, new PrintStream(out, true, UTF_8));
        int code = Main.run(words, terminal, server.environment(), variables);
        String printed = out.toString(UTF_8).replace(folder.toString(), "DIR");
        assertThat(code == 0).as("%s%n%s", line, printed).isEqualTo(succeeds);
        return printed;
    }
}
