package dev.hedgerow.imports.column;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the name of a column says about the rows that its values name. */
public final class ReferenceNames {
    private static final Set<String> KEY_WORDS =
            Set.of(
                    "id", "key", "code", "no", "nr", "number", "ref", "uuid", "guid", "fk", "sku",
                    "name");

    /** Other key words also count things, as in episode_number. */
    private static final Set<String> ID_WORDS =
            Set.of("id", "ids", "key", "keys", "code", "fk", "ref");

    private static final Set<String> SUPERIORS =
            Set.of("manager", "supervisor", "boss", "reportto");
    private static final Set<String> PEOPLE = Set.of("employee", "staff", "person", "user");

    /** Roles that do not name the type of the other row. They make a column worth an offer. */
    private static final Set<String> ROLES =
            Set.of(
                    "parent",
                    "manager",
                    "supervisor",
                    "boss",
                    "report",
                    "friend",
                    "sender",
                    "receiver",
                    "recipient",
                    "author",
                    "owner",
                    "creator",
                    "buyer",
                    "seller",
                    "source",
                    "origin",
                    "destination",
                    "winner",
                    "loser",
                    "capital",
                    "by",
                    "via");

    /** Patterns of roles, and of the types that can have them. */
    private static final Map<String, String> ROLE_TYPES =
            Map.of(
                    "manager|supervisor|boss|rep|friend|sender|receiver|recipient|author|owner|creator|buyer|seller|by",
                            "employee|staff|person|user|member|customer|account",
                    "winner|loser", "player|team",
                    "origin|destination|capital", "city|airport|station|location|place");

    private ReferenceNames() {}

    /**
     * Whether the last word of a column's name points to a type: it begins the last word of the
     * type or its key, as in part_cat_id, or is a role of that type, as an owner is of User.
     */
    public static boolean suggests(String column, String type, String key) {
        String word = last(stem(column));
        String kind = last(singular(type));
        return (word.length() > 2 && (kind.startsWith(word) || last(stem(key)).startsWith(word)))
                || ROLE_TYPES.entrySet().stream()
                        .anyMatch(each ->
                                word.matches(each.getKey()) && kind.matches(each.getValue()));
    }

    private static String last(List<String> words) {
        return words.isEmpty() ? "" : words.getLast();
    }

    /**
     * The words without numbers, and without a word for the key: {@code home, team} for
     * home_team_id.
     */
    private static List<String> stem(String column) {
        var words = new ArrayList<>(singular(separated(column)));
        if (words.size() > 1
                && (KEY_WORDS.contains(words.getLast()) || ID_WORDS.contains(words.getLast()))) {
            words.removeLast();
        } else if (words.size() > 1 && ID_WORDS.contains(words.getFirst())) {
            words.removeFirst();
        }
        return words;
    }

    /**
     * Whether the name ends with the type's: billing_customer_id does with Customer, and
     * customer_group_id not.
     */
    public static boolean endsWith(String column, String type) {
        String wanted = String.join("", singular(type));
        return Stream.of(stem(column), singular(column))
                .anyMatch(words ->
                        IntStream.range(0, words.size())
                                .anyMatch(i ->
                                        String.join("", words.subList(i, words.size()))
                                                .equals(wanted)));
    }

    /** Whether the name is that of the type with a word such as id. */
    public static boolean isKeyOf(String column, String type) {
        List<String> stem = stem(column);
        return !stem.equals(singular(column))
                && !column.matches(".*[0-9].*")
                && String.join("", stem).equals(String.join("", singular(type)));
    }

    /**
     * The number of words that the name shares with the type's, also abbreviated as in part_cat_id.
     */
    public static long similarity(String column, String type) {
        List<String> words = singular(type);
        return stem(column).stream()
                .filter(own ->
                        own.length() > 2 && words.stream().anyMatch(word -> word.startsWith(own)))
                .count();
    }

    /** Whether the column's name contains the type's: billing_customer_id names Customer. */
    public static boolean names(String column, String type) {
        List<String> words = singular(column);
        List<String> typeWords = singular(type);
        String joined = String.join("", typeWords);
        return Collections.indexOfSubList(words, typeWords) >= 0
                || words.stream()
                        .anyMatch(word ->
                                word.startsWith(joined)
                                        && KEY_WORDS.contains(word.substring(joined.length())));
    }

    private static List<String> singular(String name) {
        return WordNames.words(name).stream().map(WordNames::singular).toList();
    }

    /**
     * Whether the name alone says which key is meant: {@code sku} does, and {@code id} does not.
     */
    public static boolean isSpecific(String column) {
        if (column.matches("column_[0-9]+")) {
            return false;
        }
        List<String> words = WordNames.words(column);
        return words.size() > 1
                || !KEY_WORDS.contains(String.join("", words))
                || words.contains("sku");
    }

    /** Whether the name means another row of its own type. The manager of a store is no store. */
    public static boolean isSelf(String column, String type) {
        List<String> stem =
                new ArrayList<>(stem(column.replaceFirst("(?i)^reports_?to", "reportto")));
        stem.removeAll(singular(type));
        String role = String.join("", stem);
        return role.equals("parent")
                || (SUPERIORS.contains(role) && singular(type).stream().anyMatch(PEOPLE::contains));
    }

    public static boolean isRole(String column) {
        List<String> stem = stem(column);
        return !stem.isEmpty()
                && (ROLES.contains(stem.getLast()) || ROLES.contains(stem.getFirst()));
    }

    /** The role of the referenced row: {@code BillingCustomer} for billing_customer_id. */
    public static String role(String column) {
        List<String> words = new ArrayList<>(WordNames.words(column));
        while (words.size() > 1
                && KEY_WORDS.contains(words.getLast().replaceFirst("^(id|key|code)s$", "$1"))) {
            words.removeLast();
        }
        if (words.size() > 1 && words.getFirst().equals("fk")) {
            words.removeFirst();
        }
        String role = WordNames.capitals(words);
        return role.isEmpty() ? "Other" : role;
    }

    /**
     * The name of the relationship type: {@code HasManager} for manager_id, and {@code ReportsTo}
     * for reports_to.
     */
    public static String edge(String column) {
        String role = role(column);
        return role.matches(".+(To|By|In|Of|For|At|On|From|With)") ? role : "Has" + role;
    }

    /** Whether the name says that the values identify rows of some kind, as support_rep_id does. */
    public static boolean isForeignKey(String column) {
        List<String> words = WordNames.words(separated(column));
        return words.size() > 1
                && (ID_WORDS.contains(words.getLast()) || ID_WORDS.contains(words.getFirst()));
    }

    /** Without digits, and with a border before the last word of customerid. */
    private static String separated(String column) {
        return column.replaceAll("[0-9]", "")
                .replaceFirst("(?i)(?<=[a-z]{3})(id|key|code)$", "_$1");
    }
}
