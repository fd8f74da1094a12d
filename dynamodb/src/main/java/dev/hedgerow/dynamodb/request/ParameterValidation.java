package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.error.Message;
import dev.hedgerow.dynamodb.error.VectorMessage;
import dev.hedgerow.dynamodb.schema.Arns;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Collects all violations of parameter constraints and reports them in one message. */
public final class ParameterValidation {
    public static final List<String> CAPACITY = List.of("INDEXES", "TOTAL", "NONE");
    public static final List<String> METRICS = List.of("SIZE", "NONE");
    static final List<String> VALUES =
            List.of("ALL_NEW", "UPDATED_OLD", "ALL_OLD", "NONE", "UPDATED_NEW");
    public static final List<String> ON_FAILURE = List.of("ALL_OLD", "NONE");
    public static final List<String> SELECT =
            List.of("SPECIFIC_ATTRIBUTES", "COUNT", "ALL_ATTRIBUTES", "ALL_PROJECTED_ATTRIBUTES");
    public static final List<String> LOGIC = List.of("OR", "AND");
    public static final List<String> COMPARISONS =
            List.of(
                    "IN",
                    "NULL",
                    "BETWEEN",
                    "LT",
                    "NOT_CONTAINS",
                    "EQ",
                    "GT",
                    "NOT_NULL",
                    "NE",
                    "LE",
                    "BEGINS_WITH",
                    "GE",
                    "CONTAINS");
    private static final int NAME_MIN = 3;
    private static final int NAME_MAX = 255;
    private static final int FAULTS_MAX = 10;

    private final List<String> faults = new ArrayList<>();

    private void fault(String fault) {
        if (faults.size() < FAULTS_MAX) {
            faults.add(fault);
        }
    }

    /** Adds an error that another class has found. */
    public ParameterValidation found(boolean wrong, Message message, Object... parts) {
        if (wrong) {
            fault(message.text(parts));
        }
        return this;
    }

    /** Refuses an empty name of a table. The newer layer reports it alone. */
    public static void tableGiven(@Nullable String tableName) {
        if (tableName != null && tableName.isEmpty()) {
            throw ErrorMessage.ENVELOPE.refusal(ErrorMessage.MEMBER_TABLE_EMPTY.text());
        }
    }

    public ParameterValidation notNull(String place, @Nullable Object value) {
        if (value == null) {
            fault(ErrorMessage.MEMBER_NULL.text(place));
        }
        return this;
    }

    public ParameterValidation oneOf(String place, @Nullable String value, List<String> allowed) {
        if (value != null && !allowed.contains(value)) {
            fault(ErrorMessage.MEMBER_ENUM.text(value, place, String.join(", ", allowed)));
        }
        return this;
    }

    /** {@code ReturnValues} in the newer layer, which has a different message. */
    ParameterValidation returnValues(@Nullable String value) {
        if (value != null && !VALUES.contains(value)) {
            fault(ErrorMessage.MEMBER_RETURN_VALUES.text());
        }
        return this;
    }

    /** {@code ConditionalOperator} in the newer layer, which has a different message. */
    public ParameterValidation logic(@Nullable String value) {
        return found(value != null && !LOGIC.contains(value), ErrorMessage.MEMBER_LOGIC);
    }

    public ParameterValidation atLeast(String place, @Nullable Integer value, int min) {
        if (value != null && value < min) {
            fault(ErrorMessage.MEMBER_LEAST.text(value, place, min));
        }
        return this;
    }

    ParameterValidation atLeast(String place, @Nullable Long value, int min) {
        if (value != null && value < min) {
            fault(ErrorMessage.MEMBER_LEAST.text(value, place, min));
        }
        return this;
    }

    public ParameterValidation atMost(String place, @Nullable Integer value, int max) {
        if (value != null && value > max) {
            fault(ErrorMessage.MEMBER_MOST.text(value, place, max));
        }
        return this;
    }

    public ParameterValidation length(
            String place, @Nullable Collection<?> value, int min, int max) {
        if (value != null && value.size() < min) {
            fault(ErrorMessage.MEMBER_SHORT.text(shown(value), place, min));
        }
        if (value != null && value.size() > max) {
            fault(ErrorMessage.MEMBER_LONG.text(shown(value), place, max));
        }
        return this;
    }

    /** The length of a text in characters. */
    public ParameterValidation chars(String place, @Nullable String value, int min, int max) {
        if (value != null && value.length() < min) {
            fault(ErrorMessage.MEMBER_SHORT.text(value, place, min));
        }
        if (value != null && value.length() > max) {
            fault(ErrorMessage.MEMBER_LONG.text(value, place, max));
        }
        return this;
    }

    /** Formats a value as AWS does, which prints Java objects. */
    private static String shown(Collection<?> value) {
        return value.isEmpty() ? "[]" : "[...]";
    }

    /** Checks the name of a table in an operation on tables, which counts UTF-16 units. */
    public ParameterValidation name(String place, @Nullable String name, int min) {
        return name == null ? this : name(place, name, min, name.length());
    }

    /** Checks a name that is counted in characters, such as that of an index. */
    public ParameterValidation nameInCharacters(String place, @Nullable String name, int min) {
        return name == null ? this : name(place, name, min, characters(name));
    }

    private ParameterValidation name(String place, String name, int min, int length) {
        return found(length < min, ErrorMessage.MEMBER_SHORT, name, place, min)
                .found(length > NAME_MAX, ErrorMessage.MEMBER_LONG, name, place, NAME_MAX)
                .found(!isName(name), ErrorMessage.MEMBER_PATTERN, name, place);
    }

    private static int characters(String name) {
        return name.codePointCount(0, name.length());
    }

    /**
     * Checks the name or the ARN of a table in an operation on items. Only the first error is
     * reported.
     */
    public ParameterValidation tableName(String place, @Nullable String nameOrArn) {
        if (nameOrArn == null) {
            return this;
        }
        String name = Arns.tableName(nameOrArn);
        int length = characters(name);
        if (length < NAME_MIN) {
            return found(true, ErrorMessage.MEMBER_SHORT, name, place, NAME_MIN);
        }
        return length > NAME_MAX
                ? found(true, ErrorMessage.MEMBER_LONG, name, place, NAME_MAX)
                : found(!isName(name), ErrorMessage.MEMBER_PATTERN, name, place);
    }

    /** The same for UpdateItem, which reports all errors. */
    ParameterValidation tableNameOfUpdate(@Nullable String nameOrArn) {
        if (nameOrArn == null) {
            return this;
        }
        String name = Arns.tableName(nameOrArn);
        String place = "tableName";
        int length = characters(name);
        return found(!isName(name), ErrorMessage.MEMBER_PATTERN, name, place)
                .found(length < NAME_MIN, ErrorMessage.MEMBER_SHORT, name, place, NAME_MIN)
                .found(length > NAME_MAX, ErrorMessage.MEMBER_LONG, name, place, NAME_MAX);
    }

    /** Whether this is the valid name or the ARN of a table. */
    public static boolean isTable(String nameOrArn) {
        String name = Arns.tableName(nameOrArn);
        return name.length() >= NAME_MIN && name.length() <= NAME_MAX && isName(name);
    }

    public static boolean isName(String name) {
        for (int i = 0; i < name.length(); i++) {
            char c = name.charAt(i);
            boolean fits =
                    (c >= 'a' && c <= 'z')
                            || (c >= 'A' && c <= 'Z')
                            || (c >= '0' && c <= '9')
                            || c == '_'
                            || c == '-'
                            || c == '.';
            if (!fits) {
                return false;
            }
        }
        return !name.isEmpty();
    }

    /** Fails with the first violation as it is, without the text that others have around it. */
    public void checkAlone() {
        if (!faults.isEmpty()) {
            throw VectorMessage.MEMBER.refusal(faults.getFirst());
        }
    }

    /** Fails if there are violations. */
    public void check() {
        if (faults.size() == 1) {
            throw ErrorMessage.ENVELOPE.refusal(faults.getFirst());
        }
        if (!faults.isEmpty()) {
            throw ErrorMessage.ENVELOPE_SEVERAL.refusal(faults.size(), String.join("; ", faults));
        }
    }
}
