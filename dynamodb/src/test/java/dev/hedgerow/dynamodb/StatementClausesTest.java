package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Clauses of PartiQL: conditions, key ranges with their pages, and updates. {@code ^} replaces a
 * quote.
 */
@Timeout(300)
final class StatementClausesTest {
    private final TestTables testTables = TestTables.withTable();

    @AfterEach
    void close() {
        testTables.close();
    }

    @BeforeEach
    void fill() {
        for (int i = 0; i < 5; i++) {
            run(
                    "INSERT INTO items VALUE {^pk^:^a^,^sk^:%d,^v^:%d,^s^:^text^,^m^:{^x^:true}}"
                            .formatted(i, i * 10),
                    "");
        }
    }

    private static String body(String statement, String more) {
        return "{'Statement':'"
                + statement.replace("`", "\\\"").replace("^", "\\u0027")
                + "'"
                + more
                + "}";
    }

    private String run(String statement, String more) {
        return testTables.ok("ExecuteStatement", body(statement, more));
    }

    private String refused(String statement) {
        return testTables.error("ExecuteStatement", body(statement, ""));
    }

    /** The sort keys of a page, in order. */
    private static List<String> keys(String answer) {
        var keys = new ArrayList<String>();
        var matcher = java.util.regex.Pattern.compile("'sk':\\{'N':'(\\d+)'}").matcher(answer);
        String items = answer.replaceAll("'LastEvaluatedKey'.*", "");
        matcher.reset(items);
        while (matcher.find()) {
            keys.add(matcher.group(1));
        }
        return keys;
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "attribute_exists(v)|5",
                "attribute_not_exists(nope)|5",
                "NOT attribute_exists(nope)|5",
                "ATTRIBUTE_EXISTS(m.x)|5",
                "attribute_exists(m.y)|0",
                "attribute_exists(v) = true|5",
                "attribute_exists(v) = false|0",
                "(attribute_exists(nope) OR v > 20)|2",
                "m.x IS BOOL|5",
                "s IS STRING|5",
                "s IS NOT STRING|0",
                "v IS STRING|0",
                "v = 10 /* a comment */|1"
            })
    void conditionSelectsItems(String condition, int count) {
        assertThat(keys(run("SELECT * FROM items WHERE pk = ^a^ AND " + condition, "")))
                .hasSize(count);
    }

    /** The pages of one partition: the sort keys on each, and whether there are more. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "(sk = 1 OR sk = 3)|[1]+ [3]",
                "(sk = 3 OR sk = 1)|[1]+ [3]",
                "(sk = 1 OR sk = 3) ORDER BY sk DESC|[3]+ [1]",
                "sk IN [2, 0]|[0]+ [2]",
                "(sk = 1 OR sk = 9)|[1]+ []",
                "(sk = 9 OR sk = 1)|[1]+ []",
                "sk = 1|[1]",
                "sk BETWEEN 1 AND 2|[1]+ [2]",
                "sk <= 1|[0]+ [1]",
                "sk >= 3 ORDER BY sk DESC|[4]+ [3]",
                "sk > 2 AND sk < 4|[3]+ []",
                "(sk BETWEEN 0 AND 0 OR sk BETWEEN 3 AND 3)|[0]+ [3]"
            })
    void pagesEndWithTheLastKeyThatCanMatch(String condition, String pages) {
        var seen = new StringBuilder();
        String token = "";
        do {
            String answer =
                    run(
                            "SELECT * FROM items WHERE pk = ^a^ AND " + condition,
                            ",'Limit':1" + (token.isEmpty() ? "" : ",'NextToken':'" + token + "'"));
            token =
                    answer.contains("NextToken")
                            ? answer.replaceAll(".*'NextToken':'([^']*)'.*", "$1")
                            : "";
            seen.append(seen.isEmpty() ? "" : " ")
                    .append(keys(answer))
                    .append(token.isEmpty() ? "" : "+");
        } while (!token.isEmpty());
        assertThat(seen).hasToString(pages);
    }

    @Test
    void twoFullKeysAreTwoReadsAndNotTheTable() {
        run(
                "INSERT INTO items VALUE {^pk^:^b^,^sk^:1,^big^:^%s^}".formatted("x".repeat(7_000)),
                "");
        String answer =
                run(
                        "SELECT sk FROM items WHERE (pk = ^a^ AND sk = 1) OR (pk = ^a^ AND sk = 2)",
                        ",'ConsistentRead':true,'ReturnConsumedCapacity':'TOTAL'");
        assertThat(keys(answer)).containsExactly("1", "2");
        assertThat(answer).contains("'CapacityUnits':2.0");
    }

    @Test
    void overlappingConditionsOnTheSortKeyAreRefused() {
        assertThat(refused("SELECT * FROM items WHERE pk = ^a^ AND v = 1 OR pk = ^a^ AND sk = 2"))
                .endsWith(
                        "Overlapping conditions with range keys are not supported in where clause");
        assertThat(
                        keys(
                                run(
                                        "SELECT * FROM items WHERE pk = ^a^ AND sk <> 1 OR pk = ^a^ AND sk = 2",
                                        "")))
                .containsExactly("0", "2", "3", "4");
    }

    @Test
    void deleteThatReturnsMoreThanTheOldItemIsRefusedAndDeletesNothing() {
        for (String returning : List.of("MODIFIED OLD", "MODIFIED NEW", "ALL NEW")) {
            assertThat(
                            refused(
                                    "DELETE FROM items WHERE pk = ^a^ AND sk = 1 RETURNING %s *"
                                            .formatted(returning)))
                    .contains("Invalid returning clause: RETURNING " + returning + " *.");
        }
        assertThat(run("DELETE FROM items WHERE pk = ^a^ AND sk = 1 RETURNING ALL OLD *", ""))
                .contains("'v':{'N':'10'}");
    }

    @Test
    void updateCanBeginWithFrom() {
        run("FROM items WHERE pk = ^a^ AND sk = 1 SET v = 7 REMOVE s", "");
        assertThat(run("SELECT v, s FROM items WHERE pk = ^a^ AND sk = 1", ""))
                .isEqualTo("{'Items':[{'v':{'N':'7'}}]}");
        assertThat(refused("FROM items WHERE pk = ^a^ AND sk = 1 AND v = 8 SET v = 9"))
                .startsWith("ConditionalCheckFailedException");
    }

    @Test
    void updateThatOnlyRemovesCreatesNoItem() {
        String key = "{'TableName':'items','Key':{'pk':{'S':'new'},'sk':{'N':'1'}}";
        testTables.ok("UpdateItem", key + ",'UpdateExpression':'REMOVE v'}");
        testTables.ok(
                "UpdateItem",
                key
                        + ",'UpdateExpression':'DELETE v :v','ExpressionAttributeValues':{':v':{'SS':['a']}}}");
        testTables.ok("UpdateItem", key + ",'AttributeUpdates':{'v':{'Action':'DELETE'}}}");
        assertThat(testTables.ok("GetItem", key + "}")).isEqualTo("{}");
        testTables.ok("UpdateItem", key + "}");
        assertThat(testTables.ok("GetItem", key + "}")).contains("'pk':{'S':'new'}");
    }

    @Test
    void unknownActionOfAttributeUpdatesIsRefusedAndChangesNothing() {
        String key = "{'TableName':'items','Key':{'pk':{'S':'a'},'sk':{'N':'1'}}";
        assertThat(
                        testTables.error(
                                "UpdateItem",
                                key
                                        + ",'AttributeUpdates':{'v':{'Action':'put','Value':{'N':'1'}}}}"))
                .contains("Value 'put' at 'attributeUpdates.v.member.action'");
        assertThat(testTables.ok("GetItem", key + "}")).contains("'v':{'N':'10'}");
    }

    @Test
    void sizeOfATextIsItsLengthInUtf16() {
        run("INSERT INTO items VALUE {^pk^:^u^,^sk^:1,^v^:^\u00e9\ud83d\ude00^}", "");
        assertThat(keys(run("SELECT * FROM items WHERE pk = ^u^ AND size(v) = 3", ""))).hasSize(1);
    }

    @Test
    void tableWithAnAttributeDefinedTwiceIsRefused() {
        assertThat(
                        testTables.error(
                                "CreateTable",
                                "{'TableName':'twice','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':["
                                        + "{'AttributeName':'pk','AttributeType':'S'},{'AttributeName':'pk','AttributeType':'N'}],"
                                        + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}]}"))
                .contains("Attribute pk is defined twice");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'ResourcePolicy':'{}'|ResourcePolicy",
                "'WarmThroughput':{'ReadUnitsPerSecond':1}|WarmThroughput"
            })
    void unsupportedSettingIsRefusedAndNotDropped(String member, String name) {
        String table =
                "{'TableName':'other','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':["
                        + "{'AttributeName':'pk','AttributeType':'S'}],"
                        + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}],%s}";
        assertThat(testTables.error("CreateTable", table.formatted(member)))
                .contains(name + " is not supported");
        testTables.ok("CreateTable", table.formatted("'SSESpecification':{'Enabled':false}"));
        assertThat(testTables.error("UpdateTable", "{'TableName':'items'," + member + "}"))
                .contains(name + " is not supported");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "v BETWEEN <<1>> AND <<2>>",
                "v NOT BETWEEN 'a' AND <<'b'>>",
                "<<1>> BETWEEN v AND 2",
                "v BETWEEN [1] AND [2]"
            })
    void betweenRejectsOperandsWithoutAnOrder(String condition) {
        String statement = "SELECT * FROM items WHERE " + condition.replace("'", "\\u0027");
        assertThat(testTables.error("ExecuteStatement", "{'Statement':'" + statement + "'}"))
                .contains("Incorrect operand type", "BETWEEN");
    }
}
