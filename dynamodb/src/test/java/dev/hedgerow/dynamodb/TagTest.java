package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
final class TagTest {
    private static final String ARN =
            "'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/items'";

    private final TestTables testTables = TestTables.withTable();

    @AfterEach
    void close() {
        testTables.close();
    }

    private static String tags(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj("{'Key':'k%1$02d','Value':'v%1$d'}"::formatted)
                .collect(Collectors.joining(",", "{" + ARN + ",'Tags':[", "]}"));
    }

    @Test
    void tagsAreKeptReplacedAndTakenAway() {
        testTables.ok("TagResource", tags(0, 3));
        testTables.ok("TagResource", "{" + ARN + ",'Tags':[{'Key':'k01','Value':''}]}");
        testTables.ok("UntagResource", "{" + ARN + ",'TagKeys':['k02','unknown']}");
        assertThat(testTables.ok("ListTagsOfResource", "{" + ARN + "}"))
                .isEqualTo("{'Tags':[{'Key':'k00','Value':'v0'},{'Key':'k01','Value':''}]}");
    }

    @Test
    void thereAreFiftyAtMostAndAListHasPages() {
        testTables.ok("TagResource", tags(0, 50));
        assertThat(testTables.error("TagResource", tags(50, 51))).startsWith("ValidationException");
        String first = testTables.ok("ListTagsOfResource", "{" + ARN + "}");
        assertThat(first).contains("'NextToken':'k24'").doesNotContain("k25");
        assertThat(testTables.ok("ListTagsOfResource", "{" + ARN + ",'NextToken':'k24'}"))
                .startsWith("{'Tags':[{'Key':'k25'")
                .contains("k49")
                .doesNotContain("NextToken");
    }

    @Test
    void tableIsCreatedWithTagsAndANewOneOfItsNameHasNone() {
        String create =
                "{'TableName':'tagged','BillingMode':'PAY_PER_REQUEST','AttributeDefinitions':[{'AttributeName':'k','AttributeType':'S'}],'KeySchema':[{'AttributeName':'k','KeyType':'HASH'}]%s}";
        String list = "{" + ARN.replace("items", "tagged") + "}";
        testTables.create(create.formatted(",'Tags':[{'Key':'a','Value':'b'}]"));
        assertThat(testTables.ok("ListTagsOfResource", list)).contains("'a'");
        testTables.ok("DeleteTable", "{'TableName':'tagged'}");
        while (testTables.answer("DescribeTable", "{'TableName':'tagged'}").status() == 200) {
            testTables.environment.clock().sleep(java.time.Duration.ofMillis(5));
        }
        testTables.create(create.formatted(""));
        assertThat(testTables.ok("ListTagsOfResource", list)).isEqualTo("{'Tags':[]}");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "TagResource|{'ResourceArn':'x','Tags':[{'Key':'a','Value':'b'}]}|ValidationException Invalid TableArn: Invalid ResourceArn provided as input x",
                "ListTagsOfResource|{'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/none'}|ResourceNotFoundException Requested resource not found: ResourcArn: arn:aws:dynamodb:us-east-1:000000000000:table/none not found",
                "TagResource|{'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/items','Tags':[]}|ValidationException Atleast one Tag needs to be provided as Input.",
                "UntagResource|{'ResourceArn':'arn:aws:dynamodb:us-east-1:000000000000:table/items','TagKeys':[]}|ValidationException Atleast one Tag Key needs to be provided as Input.",
                "UntagResource|{'TagKeys':[]}|ValidationException 1 validation error detected: Value null at 'resourceArn' failed to satisfy constraint: Member must not be null"
            })
    void tagOfAnUnsupportedResourceIsRefused(String operation, String json, String sentence) {
        assertThat(testTables.error(operation, json)).isEqualTo(sentence);
    }

    @Test
    void limitsAreReported() {
        assertThat(testTables.ok("DescribeLimits", "{}"))
                .contains("'TableMaxReadCapacityUnits':40000");
        assertThat(testTables.error("DescribeImport", "{}"))
                .isEqualTo("UnknownOperationException Hedgerow does not support DescribeImport");
    }
}
