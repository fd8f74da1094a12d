package dev.hedgerow.dynamodb;

import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toUnmodifiableMap;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The actions of the DynamoDB API, as AWS's policies name them: its operations, and the members of
 * transactions and statements, which need a separate permission.
 */
public enum ApiAction {
    BATCH_GET_ITEM("BatchGetItem", Access.READ, Trait.SYSTEM_TABLES),
    CONDITION_CHECK_ITEM("ConditionCheckItem", Access.READ, Trait.MEMBER),
    DESCRIBE_BACKUP("DescribeBackup", Access.READ),
    DESCRIBE_CONTINUOUS_BACKUPS("DescribeContinuousBackups", Access.READ),
    DESCRIBE_ENDPOINTS("DescribeEndpoints", Access.READ),
    DESCRIBE_LIMITS("DescribeLimits", Access.READ),
    DESCRIBE_STREAM("DescribeStream", Access.READ, Trait.STREAMS),
    DESCRIBE_TABLE("DescribeTable", Access.READ, Trait.SYSTEM_TABLES),
    DESCRIBE_TIME_TO_LIVE("DescribeTimeToLive", Access.READ, Trait.SYSTEM_TABLES),
    GET_ITEM("GetItem", Access.READ, Trait.SYSTEM_TABLES, Trait.NON_BLOCKING),
    GET_RECORDS("GetRecords", Access.READ, Trait.STREAMS),
    GET_SHARD_ITERATOR("GetShardIterator", Access.READ, Trait.STREAMS),
    LIST_BACKUPS("ListBackups", Access.READ),
    LIST_STREAMS("ListStreams", Access.READ, Trait.STREAMS),
    LIST_TABLES("ListTables", Access.READ),
    LIST_TAGS_OF_RESOURCE("ListTagsOfResource", Access.READ, Trait.SYSTEM_TABLES),
    PARTIQL_SELECT("PartiQLSelect", Access.READ, Trait.SYSTEM_TABLES, Trait.MEMBER),
    QUERY("Query", Access.READ, Trait.SYSTEM_TABLES, Trait.NON_BLOCKING),
    SCAN("Scan", Access.READ, Trait.SYSTEM_TABLES),
    SEARCH_VECTORS("SearchVectors", Access.READ),
    TRANSACT_GET_ITEMS("TransactGetItems", Access.READ),
    BATCH_EXECUTE_STATEMENT("BatchExecuteStatement", Access.WRITE),
    BATCH_WRITE_ITEM("BatchWriteItem", Access.WRITE),
    DELETE_ITEM("DeleteItem", Access.WRITE, Trait.NON_BLOCKING),
    EXECUTE_STATEMENT("ExecuteStatement", Access.WRITE),
    EXECUTE_TRANSACTION("ExecuteTransaction", Access.WRITE),
    PARTIQL_DELETE("PartiQLDelete", Access.WRITE, Trait.MEMBER),
    PARTIQL_INSERT("PartiQLInsert", Access.WRITE, Trait.MEMBER),
    PARTIQL_UPDATE("PartiQLUpdate", Access.WRITE, Trait.MEMBER),
    PUT_ITEM("PutItem", Access.WRITE, Trait.NON_BLOCKING),
    TRANSACT_WRITE_ITEMS("TransactWriteItems", Access.WRITE, Trait.NON_BLOCKING),
    UPDATE_ITEM("UpdateItem", Access.WRITE, Trait.NON_BLOCKING),
    CREATE_BACKUP("CreateBackup", Access.ADMINISTER),
    CREATE_TABLE("CreateTable", Access.ADMINISTER),
    DELETE_BACKUP("DeleteBackup", Access.ADMINISTER),
    DELETE_TABLE("DeleteTable", Access.ADMINISTER),
    RESTORE_TABLE_FROM_BACKUP("RestoreTableFromBackup", Access.ADMINISTER),
    RESTORE_TABLE_TO_POINT_IN_TIME("RestoreTableToPointInTime", Access.ADMINISTER),
    TAG_RESOURCE("TagResource", Access.ADMINISTER),
    UNTAG_RESOURCE("UntagResource", Access.ADMINISTER),
    UPDATE_CONTINUOUS_BACKUPS("UpdateContinuousBackups", Access.ADMINISTER),
    UPDATE_TABLE("UpdateTable", Access.ADMINISTER),
    UPDATE_TIME_TO_LIVE("UpdateTimeToLive", Access.ADMINISTER);

    private static final Map<String, ApiAction> OPERATIONS =
            Stream.of(values())
                    .filter(action -> !action.isMember)
                    .collect(toUnmodifiableMap(ApiAction::wireName, identity()));

    private final String wireName;
    private final Access access;
    private final boolean isAllowedOnSystemTables;
    private final boolean canRunNonBlocking;
    private final boolean isOfStreams;
    private final boolean isMember;

    /** The access that an action needs. Each level includes the previous ones. */
    public enum Access {
        READ,
        WRITE,
        ADMINISTER
    }

    private enum Trait {
        /** System tables allow it. */
        SYSTEM_TABLES,
        /** It touches few items, which are usually in memory, so it can run in the event loop. */
        NON_BLOCKING,
        /** It belongs to the API of streams. */
        STREAMS,
        /** It is part of an operation. */
        MEMBER
    }

    ApiAction(String wireName, Access access, Trait... traits) {
        this.wireName = wireName;
        this.access = access;
        Set<Trait> all = Set.of(traits);
        isAllowedOnSystemTables = all.contains(Trait.SYSTEM_TABLES);
        canRunNonBlocking = all.contains(Trait.NON_BLOCKING);
        isOfStreams = all.contains(Trait.STREAMS);
        isMember = all.contains(Trait.MEMBER);
    }

    /** The operation with this name, if it exists. */
    public static Optional<ApiAction> operation(String name) {
        return Optional.ofNullable(OPERATIONS.get(name));
    }

    /** The name in requests and policies: {@code GetItem}. */
    public String wireName() {
        return wireName;
    }

    public Access access() {
        return access;
    }

    /** Whether system tables allow it. */
    public boolean isAllowedOnSystemTables() {
        return isAllowedOnSystemTables;
    }

    /** Whether the event loop may run it. */
    public boolean canRunNonBlocking() {
        return canRunNonBlocking;
    }

    /** Whether requests name the API of streams as its target. */
    public boolean isOfStreams() {
        return isOfStreams;
    }
}
