package dev.hedgerow.tables;

import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.ApiAction.Access;
import java.util.List;
import java.util.stream.Stream;

/**
 * The words for actions on tables in an access key: an action by its name in AWS's policies, or one
 * of three groups. Each group includes the previous ones.
 */
final class TableActions {
    public static final String READ = "read";

    private static final String WRITE = "write";
    private static final String ADMIN = "admin";

    private TableActions() {}

    /** The access level that an operation needs. An unknown operation needs the highest. */
    public static Privilege needed(String operation) {
        return ApiAction.operation(operation)
                .map(ApiAction::access)
                .map(access ->
                        switch (access) {
                            case READ -> Privilege.READ;
                            case WRITE -> Privilege.WRITE;
                            case ADMINISTER -> Privilege.ADMINISTER;
                        })
                .orElse(Privilege.ADMINISTER);
    }

    /** Whether an access key may have this word. */
    public static boolean isKnown(String word) {
        return words().contains(word);
    }

    /** All words that an access key may have. */
    public static List<String> words() {
        return Stream.concat(
                        Stream.of(READ, WRITE, ADMIN),
                        Stream.of(ApiAction.values()).map(ApiAction::wireName))
                .toList();
    }

    /** Whether the word allows the action. */
    public static boolean includes(String word, ApiAction action) {
        return switch (word) {
            case READ -> action.access() == Access.READ;
            case WRITE -> action.access() != Access.ADMINISTER;
            case ADMIN -> true;
            default -> word.equals(action.wireName());
        };
    }
}
