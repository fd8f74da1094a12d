package dev.hedgerow.dynamodb;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(300)
final class VectorIndexTest {
    private static final String TABLE =
            "{'TableName':'%s','BillingMode':'PAY_PER_REQUEST',"
                    + "'AttributeDefinitions':[{'AttributeName':'pk','AttributeType':'S'}%s],"
                    + "'KeySchema':[{'AttributeName':'pk','KeyType':'HASH'}]%s}";
    private static final String SEARCHED =
            ",{'AttributeName':'shop','AttributeType':'S'},{'AttributeName':'weight','AttributeType':'N'}";
    private static final String SCHEMA =
            "'SearchSchema':[{'AttributeName':'shop','SearchSchemaElementType':'HASH'},"
                    + "{'AttributeName':'weight','SearchSchemaElementType':'INLINE_FILTER'}]";
    private static final String INDEX =
            "{'IndexName':'%s','VectorAttribute':{'AttributeName':'%s'},%s,'Projection':{%s},'Dimensions':%s,'DistanceFunction':'%s'}";
    private static final String ALL = "'ProjectionType':'ALL'";

    private final TestTables testTables = new TestTables();

    @BeforeEach
    void create() {
        String near = INDEX.formatted("near", "emb", SCHEMA, ALL, 2, "EUCLIDEAN");
        testTables.create(TABLE.formatted("goods", SEARCHED, ",'VectorIndexes':[" + near + "]"));
        put("a", "x", 1, "0.1", "0");
        put("b", "x", 2, "3", "4");
        put("c", "x", 1, "-1", "0");
        put("d", "y", 1, "0", "0");
        testTables.ok("PutItem", "{'TableName':'goods','Item':{'pk':{'S':'e'}}}");
    }

    @AfterEach
    void close() {
        testTables.close();
    }

    private void put(String pk, String shop, int size, String first, String second) {
        testTables.ok("PutItem", item(pk, shop, size, first, second));
    }

    private static String item(String pk, String shop, int size, String first, String second) {
        return "{'TableName':'goods','Item':{'pk':{'S':'%s'},'shop':{'S':'%s'},'weight':{'N':'%s'},'emb':{'L':[{'N':'%s'},{'N':'%s'}]}}}"
                .formatted(pk, shop, size, first, second);
    }

    private static String request(String more) {
        return "{'TableName':'goods','IndexName':'near','SearchVector':[{'N':'0'},{'N':'0'}],'TopK':2,"
                + "'SearchConditionExpression':'shop = :s','ExpressionAttributeValues':{':s':{'S':'x'}}"
                + more
                + "}";
    }

    private String search(String more) {
        return testTables.ok("SearchVectors", request(more));
    }

    @Test
    void searchFindsTheNearestItemsOfOnePartition() {
        assertThat(search(",'ProjectionExpression':'pk'"))
                .isEqualTo(
                        "{'SearchResults':[{'Item':{'pk':{'S':'a'}},'Score':0.10000000149011612},{'Item':{'pk':{'S':'c'}},'Score':1.0}]}");
        String filtered =
                request(",'ProjectionExpression':'pk, emb'")
                        .replace("shop = :s", "shop = :s AND :n = weight")
                        .replace("':s':", "':n':{'N':'2.0'},':s':");
        assertThat(testTables.ok("SearchVectors", filtered))
                .isEqualTo(
                        "{'SearchResults':[{'Item':{'pk':{'S':'b'},'emb':{'L':[{'N':'3.0'},{'N':'4.0'}]}},'Score':5.0}]}");
    }

    @Test
    void resultsHaveTheVectorOnlyIfItIsNamed() {
        assertThat(search(""))
                .contains(
                        "{'Item':{'pk':{'S':'a'},'shop':{'S':'x'},'weight':{'N':'1'}},'Score':0.10000000149011612}");
        assertThat(search(",'ProjectionExpression':'emb[0]'"))
                .contains("'emb':{'L':[{'N':'0.1'}]}");
    }

    @Test
    void indexFollowsItsItems() {
        testTables.ok("DeleteItem", "{'TableName':'goods','Key':{'pk':{'S':'a'}}}");
        put("d", "x", 1, "0", "0");
        testTables.ok(
                "UpdateItem",
                "{'TableName':'goods','Key':{'pk':{'S':'c'}},'UpdateExpression':'REMOVE emb'}");
        assertThat(search(",'ProjectionExpression':'pk'"))
                .isEqualTo(
                        "{'SearchResults':[{'Item':{'pk':{'S':'d'}},'Score':0.0},{'Item':{'pk':{'S':'b'}},'Score':5.0}]}");
    }

    @Test
    void indexIsDescribed() {
        testTables.count();
        assertThat(testTables.ok("DescribeTable", "{'TableName':'goods'}"))
                .contains("{'AttributeName':'weight','AttributeType':'N'}")
                .contains(
                        "'VectorIndexes':[{'IndexName':'near','VectorAttribute':{'AttributeName':'emb'},'Dimensions':2,'DistanceFunction':'EUCLIDEAN',"
                                + SCHEMA
                                + ",'Projection':{'ProjectionType':'ALL'},'IndexArn':'arn:aws:dynamodb:us-east-1:000000000000:table/goods/index/near','IndexStatus':'ACTIVE','ItemCount':4,");
    }

    @Test
    void requestsConsumeBytes() {
        String asked = ",'ReturnConsumedCapacity':'INDEXES'}";
        assertThat(testTables.ok("PutItem", item("a", "x", 1, "7", "7").replaceAll("}$", asked)))
                .isEqualTo(
                        "{'ConsumedCapacity':{'TableName':'goods','CapacityUnits':1.0,'Table':{'CapacityUnits':1.0},'VectorIndexes':{'near':{'VectorWriteRequestBytes':1024.0}}}}");
        assertThat(testTables.ok("PutItem", item("a", "x", 1, "7", "7").replaceAll("}$", asked)))
                .doesNotContain("VectorIndexes");
        assertThat(search(",'ReturnConsumedCapacity':'TOTAL'"))
                .endsWith("'ConsumedCapacity':{'VectorSearchRequestBytes':1024.0}}");
    }

    @Test
    void vectorConsumesFourBytesForEachNumber() {
        String big = INDEX.formatted("big", "emb", "'SearchSchema':null", ALL, 1000, "COSINE");
        testTables.create(TABLE.formatted("big", "", ",'VectorIndexes':[" + big + "]"));
        String numbers = "{'N':'0.12345678901234567890'},".repeat(1000).replaceAll(",$", "");
        String capacity = ",'ReturnConsumedCapacity':'INDEXES'}";
        assertThat(
                        testTables.ok(
                                "PutItem",
                                "{'TableName':'big','Item':{'pk':{'S':'a'},'emb':{'L':["
                                        + numbers
                                        + "]}}"
                                        + capacity))
                .contains("'CapacityUnits':4.0,")
                .contains("'VectorWriteRequestBytes':4006.0");
        assertThat(
                        testTables.ok(
                                "GetItem",
                                "{'TableName':'big','Key':{'pk':{'S':'a'}},'ConsistentRead':true"
                                        + capacity))
                .contains("'CapacityUnits':1.0,");
    }

    @Test
    void T9_indexIsFilledBehindTheItemsOfBefore() {
        testTables.ok(
                "PutItem",
                "{'TableName':'goods','Item':{'pk':{'S':'f'},'other':{'S':'no vector'}}}");
        String create = INDEX.formatted("later", "emb", "'SearchSchema':null", ALL, 2, "COSINE");
        String update = "{'TableName':'goods','VectorIndexUpdates':[{'%s':%s}]}";
        String response = testTables.ok("UpdateTable", update.formatted("Create", create));
        assertThat(response).contains("'IndexStatus':'CREATING','Backfilling':false");
        testTables.awaitSettled("goods");
        assertThat(
                        testTables.ok(
                                "SearchVectors",
                                "{'TableName':'goods','IndexName':'later','SearchVector':[{'N':'1'},{'N':'0'}],'TopK':100,'ProjectionExpression':'pk'}"))
                .isEqualTo(
                        "{'SearchResults':[{'Item':{'pk':{'S':'a'}},'Score':0.0},{'Item':{'pk':{'S':'b'}},'Score':0.4},{'Item':{'pk':{'S':'d'}},'Score':1.0},{'Item':{'pk':{'S':'c'}},'Score':2.0}]}");
        testTables.ok("UpdateTable", update.formatted("Delete", "{'IndexName':'later'}"));
        assertThat(testTables.awaitSettled("goods")).doesNotContain("later").contains("near");
    }

    @Test
    void indexComesBackWithItsTable() {
        String backup =
                testTables.ok("CreateBackup", "{'TableName':'goods','BackupName':'backup'}");
        String arn = backup.replaceAll("(?s).*'BackupArn':'([^']*)'.*", "$1");
        assertThat(testTables.ok("DescribeBackup", "{'BackupArn':'" + arn + "'}"))
                .contains("'VectorIndexes':[{'IndexName':'near'");
        testTables.ok(
                "RestoreTableFromBackup", "{'TargetTableName':'again','BackupArn':'" + arn + "'}");
        testTables.awaitSettled("again");
        String request = request(",'ProjectionExpression':'pk'");
        assertThat(testTables.ok("SearchVectors", request.replace("goods", "again")))
                .isEqualTo(testTables.ok("SearchVectors", request));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'emb':{'S':'x'}|Invalid type for parameter emb, Expected: 32-bit floating point number list IndexName: near",
                "'emb':{'L':[{'N':'1'}]}|Invalid size for parameter emb, Expected: 2, Actual: 1 IndexName: near",
                "'emb':{'L':[{'N':'1'},{'S':'1'}]}|Invalid type for parameter emb[1], Expected: 32-bit floating point number, Actual: S. IndexName: near",
                "'emb':{'L':[{'N':'1E39'},{'N':'1'}]}|Invalid value for parameter emb[0], Value: 1000000000000000000000000000000000000000 is outside valid range [-3.4028235E38, 3.4028235E38]. IndexName: near",
                "'weight':{'S':'x'}|Attribute 'weight' type mismatch. Expected: N, Actual: S. IndexName: near",
            })
    void itemThatDoesNotFitIsRefused(String attribute, String message) {
        String expected =
                "ValidationException One or more parameter values were invalid. " + message;
        assertThat(
                        testTables.error(
                                "PutItem",
                                "{'TableName':'goods','Item':{'pk':{'S':'z'}," + attribute + "}}"))
                .isEqualTo(expected);
        assertThat(
                        testTables.error(
                                "UpdateItem",
                                "{'TableName':'goods','Key':{'pk':{'S':'z'}},'UpdateExpression':'SET %s = :v','ExpressionAttributeValues':{':v':%s}}"
                                        .formatted(
                                                attribute.replaceAll("^'(.*?)'.*", "#a"),
                                                attribute.replaceAll("^'.*?':", ""))
                                        .replaceAll(
                                                "}$",
                                                ",'ExpressionAttributeNames':{'#a':'"
                                                        + attribute.replaceAll("^'(.*?)'.*", "$1")
                                                        + "'}}")))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'TopK':2|'TopK':101|Provided TopK value '101' is out of valid range. The value must be between 1 and 100 inclusive",
                "'TopK':2|'TopK':0|1 validation error detected: Value at 'TopK' failed to satisfy constraint: Member must have value greater than or equal to 1",
                ",'TopK':2||missing field `TopK` at line 1 column 162",
                "[{'N':'0'},{'N':'0'}]|[]|1 validation error detected: Value at 'SearchVector' failed to satisfy constraint: Member must have length greater than or equal to 1",
                "[{'N':'0'},|[|Input search vector dimension 1 does not match vector index dimension 2",
                "[{'N':'0'},|[{'S':'0'},|Search vector contains invalid values. All values in the search vector must be a 32-bit floating-point number attribute",
                "[{'N':'0'},|[{'N':'1E200'},|Search vector contains invalid values. All values in the search vector must be a 32-bit floating-point number attribute",
                "shop =|shop >|Invalid SearchConditionExpression: Invalid comparator used in SearchConditionExpression",
                "shop =|shop.x =|Invalid SearchConditionExpression: SearchConditionExpression cannot have conditions on nested attributes",
                "shop = :s|shop = :s AND shop = :s|Invalid SearchConditionExpression: SearchConditionExpression must only contain one condition per attribute",
                "shop = :s|shop = :s AND v = :s|SearchConditionExpression must not contain any attributes that is not in SearchSchema. Invalid attribute: v",
                "shop =|weight =|SearchConditionExpression must be provided when SearchSchema has a HASH key",
                "{'S':'x'}|{'N':'1'}|Type of 'shop' attribute in SearchConditionExpression (N) does not match type in search schema (S)",
                "{'S':'x'}|{'S':''}|One or more parameter values are not valid. The AttributeValue for a key attribute cannot contain an empty string value. Key: shop",
                "'near'|'far'|The table does not have the specified index: far",
                "'near'|'no'|1 validation error detected: Value at 'IndexName' failed to satisfy constraint: Member must have length greater than or equal to 3",
                "'goods'|'a!'|Value 'a!' at 'tableName' failed to satisfy constraint: Member must have length greater than or equal to 3",
            })
    void impossibleSearchIsRefused(String part, String instead, String message) {
        String request = request("").replace(part, instead == null ? "" : instead);
        assertThat(testTables.error("SearchVectors", request))
                .isEqualTo("ValidationException " + message);
    }

    @Test
    void otherReadsDoNotSupportTheIndex() {
        String index = "{'TableName':'goods','IndexName':'near'%s}";
        assertThat(testTables.error("Scan", index.formatted("")))
                .isEqualTo("ValidationException Scan operation not supported on this index type");
        assertThat(
                        testTables.error(
                                "Query",
                                index.formatted(
                                        ",'KeyConditionExpression':'shop = :s','ExpressionAttributeValues':{':s':{'S':'x'}}")))
                .isEqualTo("ValidationException Query operation not supported on this index type.");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            value = {
                "'Dimensions':2|'Dimensions':0|1 validation error detected: Value '0' at 'vectorIndexes.1.member.dimensions' failed to satisfy constraint: Member must have value greater than or equal to 1",
                "'Dimensions':2|'Dimensions':4097|One or more parameter values were invalid: Number of dimensions must be between 1 and 4096 inclusive.",
                "EUCLIDEAN|NEAR|1 validation error detected: Value 'NEAR' at 'vectorIndexes.1.member.distanceFunction' failed to satisfy constraint: Member must satisfy enum value set: [COSINE, DOT_PRODUCT, EUCLIDEAN]",
                "INLINE_FILTER|HASH|One or more parameter values were invalid: Value '2' at 'SearchSchema' failed to satisfy constraint: Member must have HASH count less than or equal to 1",
                "'weight','Search|'shop','Search|One or more parameter values were invalid: SearchSchema contains a duplicate AttributeName",
                "'weight','Search|'other','Search|One or more parameter values were invalid: One element in SearchSchema is not defined in attribute definitions",
                "'emb'|'weight'|One or more parameter values were invalid: Conflicting attribute definition for 'weight'. An attribute cannot be defined in AttributeDefinitions when used as a VectorAttribute.",
                "PAY_PER_REQUEST'|PROVISIONED','ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}|One or more parameter values were invalid: Vector indexes are only supported for PAY_PER_REQUEST tables",
            })
    void impossibleIndexIsRefused(String part, String instead, String message) {
        String near = INDEX.formatted("near", "emb", SCHEMA, ALL, 2, "EUCLIDEAN");
        String table = TABLE.formatted("other", SEARCHED, ",'VectorIndexes':[" + near + "]");
        assertThat(testTables.error("CreateTable", table.replace(part, instead)))
                .isEqualTo("ValidationException " + message);
    }

    @Test
    void impossibleUpdateIsRefused() {
        String update = "{'TableName':'goods','VectorIndexUpdates':[%s]}";
        String create = "{'Create':" + INDEX + "}";
        String none = "'SearchSchema':null";
        assertThat(
                        testTables.error(
                                "UpdateTable",
                                update.formatted(
                                        create.formatted("near", "emb", none, ALL, 2, "COSINE"))))
                .isEqualTo(
                        "ValidationException Attempting to create an index which already exists");
        assertThat(
                        testTables.error(
                                "UpdateTable",
                                update.formatted(
                                        create.formatted("next", "emb", none, ALL, 3, "COSINE"))))
                .endsWith(
                        "All VectorIndexes on the same vector attribute must use the same dimensions.");
        assertThat(
                        testTables.error(
                                "UpdateTable", update.formatted("{'Delete':{'IndexName':'gone'}}")))
                .isEqualTo(
                        "ResourceNotFoundException Requested resource not found: Index gone for table goods");
        assertThat(testTables.error("UpdateTable", update.formatted("{}")))
                .endsWith(
                        "One of VectorIndexUpdate.Create, VectorIndexUpdate.Delete must not be null");
        assertThat(
                        testTables.error(
                                "UpdateTable",
                                "{'TableName':'goods','BillingMode':'PROVISIONED','ProvisionedThroughput':{'ReadCapacityUnits':1,'WriteCapacityUnits':1}}"))
                .endsWith("Tables with vector indexes must be in PAY_PER_REQUEST mode");
        assertThat(
                        testTables.error(
                                "UpdateTable",
                                "{'TableName':'goods','AttributeDefinitions':[{'AttributeName':'emb','AttributeType':'S'}],'GlobalSecondaryIndexUpdates':[{'Create':{'IndexName':'byemb','KeySchema':[{'AttributeName':'emb','KeyType':'HASH'}],'Projection':{'ProjectionType':'ALL'}}}]}"))
                .endsWith(
                        "Existing schema: VectorIndexSchema:[VectorAttribute: key{emb:L:2}] New schema: Schema:[SchemaElement: key{emb:S:HASH}]");
    }
}
