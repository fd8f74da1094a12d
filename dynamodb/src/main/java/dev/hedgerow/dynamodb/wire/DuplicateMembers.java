package dev.hedgerow.dynamodb.wire;

import dev.hedgerow.dynamodb.error.ApiException;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.value.ScalarOrder;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.dynamodb.value.Value;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Error messages for sets with repeated members. Each layer has its own order and quotes. */
final class DuplicateMembers {
    private DuplicateMembers() {}

    static ApiException refusal(Type set, List<Value> members, ValueLayer valueLayer) {
        boolean newer = valueLayer == ValueLayer.NEWER;
        if (set == Type.NS) {
            return (newer ? ErrorMessage.NS_DUPLICATES : ErrorMessage.NS_DUPLICATES_OLDER)
                    .refusal();
        }
        String separator = newer && set == Type.BS ? "," : ", ";
        String shown =
                (newer ? reordered(members) : members)
                        .stream()
                                .map(DuplicateMembers::text)
                                .map(text -> newer ? quoted(text) : text)
                                .collect(Collectors.joining(separator));
        return (set == Type.SS ? ErrorMessage.SS_DUPLICATES : ErrorMessage.BS_DUPLICATES)
                .refusal(shown);
    }

    /** The sorted members before the first repeated one, and the others as they were sent. */
    private static List<Value> reordered(List<Value> members) {
        var read = new TreeSet<Value>(ScalarOrder::compare);
        int repeated = 0;
        while (repeated < members.size() && read.add(members.get(repeated))) {
            repeated++;
        }
        var all = new ArrayList<>(read);
        all.addAll(members.subList(repeated, members.size()));
        return all;
    }

    private static String text(Value member) {
        return switch (member) {
            case Value.Text(String text, _) -> text;
            case Value.Binary(byte[] bytes) -> Base64.getEncoder().encodeToString(bytes);
            default -> throw new IllegalArgumentException("numbers are not shown");
        };
    }

    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }
}
