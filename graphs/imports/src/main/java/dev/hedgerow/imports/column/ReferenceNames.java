package dev.hedgerow.imports.column;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** What the name of a column says about the rows that its values name. */
public final class ReferenceNames {
    private static final Set<String> KEY_WORDS =
            Set.of(
                    "id", "key", "code", "no", "nr", "number", "ref", "uuid", "guid", "fk", "sku",
                    "name");

    /** Roles of another row of the same file. */
    private static final Set<String> SELF_WORDS =
            Set.of(
                    "manager",
                    "parent",
                    "supervisor",
                    "boss",
                    "mentor",
                    "lead",
                    "superior",
                    "referrer",
                    "predecessor",
                    "successor",
                    "previous",
                    "next",
                    "original",
                    "reply",
                    "reports",
                    "referred",
                    "replaces",
                    "replaced");

    /** Roles that do not name the type of the other row. */
    private static final Set<String> ROLES =
            Set.of(
                    "follower",
                    "followed",
                    "followee",
                    "following",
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
                    "target",
                    "from",
                    "to",
                    "origin",
                    "destination",
                    "winner",
                    "loser",
                    "home",
                    "away");

    /** Words that begin the name of a count, and words that add nothing to a role. */
    private static final Set<String> COUNTS =
            Set.of("n", "num", "number", "nr", "no", "count", "total", "max", "min", "avg");

    private static final Set<String> NEUTRAL = Set.of("node", "vertex", "user", "idx", "index");

    private ReferenceNames() {}

    /**
     * Whether a column of numbers is about something else than the row that its name mentions, as
     * {@code company_year}, {@code num_orders} and {@code work_from} are. Its values can still be
     * among the keys.
     *
     * @param type of the other rows
     */
    public static boolean isQuantity(String column, String type) {
        List<String> words =
                singular(column).stream()
                        .filter(word -> !word.chars().allMatch(Character::isDigit))
                        .toList();
        if (words.isEmpty() || isKeyWord(words.getLast(), type)) {
            return false;
        }
        List<String> typeWords = singular(type);
        boolean endsWithType =
                words.size() >= typeWords.size()
                        && words.subList(words.size() - typeWords.size(), words.size())
                                .equals(typeWords);
        if (endsWithType) {
            return words.size() > typeWords.size() && COUNTS.contains(words.getFirst());
        }
        return !words.stream()
                .allMatch(word ->
                        ROLES.contains(word)
                                || SELF_WORDS.contains(word)
                                || NEUTRAL.contains(word)
                                || typeWords.contains(word)
                                || word.equals("report")
                                || word.equals("by"));
    }

    /** Also without a border, as in customerid or parentid, but not the end of paid. */
    private static boolean isKeyWord(String word, String type) {
        return KEY_WORDS.stream()
                .filter(word::endsWith)
                .map(key -> word.substring(0, word.length() - key.length()))
                .anyMatch(rest ->
                        rest.isEmpty()
                                || ROLES.contains(rest)
                                || SELF_WORDS.contains(rest)
                                || String.join("", singular(type)).endsWith(rest));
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

    /** Whether the name ends with a word such as id, also without a border as in customerid. */
    public static boolean endsAsKey(String column) {
        String lower = column.toLowerCase(Locale.ROOT);
        return KEY_WORDS.stream().anyMatch(lower::endsWith);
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

    public static boolean isSelf(String column) {
        return WordNames.words(column).stream().anyMatch(SELF_WORDS::contains);
    }

    public static boolean isRole(String column) {
        return WordNames.words(column).stream().anyMatch(ROLES::contains);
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
     * The name of the edge type: {@code HasManager} for manager_id, and {@code ReportsTo} for
     * reports_to.
     */
    public static String edge(String column) {
        String role = role(column);
        return role.matches(".+(To|By|In|Of|For|At|On|From|With)") ? role : "Has" + role;
    }

    /** Whether the name says that the values identify rows of some kind, as support_rep_id does. */
    public static boolean isForeignKey(String column) {
        List<String> words = WordNames.words(column);
        return words.size() > 1
                && Set.of("id", "ids", "key", "keys", "fk", "ref").contains(words.getLast());
    }
}
