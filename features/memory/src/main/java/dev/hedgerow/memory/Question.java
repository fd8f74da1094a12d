package dev.hedgerow.memory;

import java.time.LocalDate;
import java.time.Month;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a text asks for.
 *
 * @param words for a search: those of the text without English stop words and question words,
 *     unless it has no others
 * @param terms of these words, at most {@link #TERMS_MAX} and those of one more word
 */
record Question(String text, String words, Set<String> terms) {
    /** Lucene takes 1,024 clauses. */
    private static final int TERMS_MAX = 256;

    private static final Pattern WORD = Pattern.compile("[\\p{L}\\p{N}\\p{M}\\p{So}]{1,64}+");

    private static final Set<String> STOP_WORDS =
            Set.of(
                    """
                    a about after again all also am an and any are as at be been before being both but by can \
                    could d did didn do does doesn doing don during each for from had has have having he her \
                    hers herself him himself his how i if in into is isn it its itself just ll m may me might \
                    more most must my no nor not of off on once only or other our ours out over re s shall she \
                    should so some such t than that the their theirs them themselves then there these they \
                    this those through to too up us ve very was wasn we were what when where whether which \
                    while who whom whose why will with would you your yours\
                    """
                            .split(" "));

    private static final String MONTH =
            "(?<month>january|february|march|april|may|june|july|august|september|october|november|december)";

    /** The longer forms come first, so that a day is not also read as its month and year. */
    private static final List<Pattern> DATES =
            Stream.of(
                            "(?<iso>\\d{4}-\\d\\d(?:-\\d\\d)?)",
                            "(?<day>\\d\\d?)(?:st|nd|rd|th)? (?:of )?"
                                    + MONTH
                                    + "(?:,? ?(?<year>\\d{4}))?",
                            MONTH + " (?<day>\\d\\d?)(?:st|nd|rd|th)?(?:,? ?(?<year>\\d{4}))?",
                            MONTH + "(?:,| of)? (?<year>\\d{4})",
                            "(?:in|of|during) " + MONTH,
                            "(?:in|of|during) (?<iso>\\d{4})")
                    .map(form -> Pattern.compile("\\b" + form + "\\b", Pattern.CASE_INSENSITIVE))
                    .toList();

    static Question of(String text) {
        List<MatchResult> all = WORD.matcher(text).results().toList();
        List<MatchResult> telling = all.stream().filter(word -> !isStopWord(text, word)).toList();
        var words = new LinkedHashSet<String>();
        var terms = new LinkedHashSet<String>();
        for (MatchResult word : telling.isEmpty() ? all : telling) {
            if (terms.size() < TERMS_MAX && words.add(word.group())) {
                terms.addAll(MemorySchema.terms(word.group()));
            }
        }
        return new Question(text, String.join(" ", words), terms);
    }

    /** A capital within a sentence makes a name of it: Will, May, IT. */
    private static boolean isStopWord(String text, MatchResult word) {
        return STOP_WORDS.contains(word.group().toLowerCase(Locale.ROOT))
                && (word.group().length() == 1
                        || Character.isLowerCase(word.group().charAt(0))
                        || beginsSentence(text, word.start()));
    }

    private static boolean beginsSentence(String text, int at) {
        int before = at - 1;
        while (before >= 0
                && !Character.isLetterOrDigit(text.charAt(before))
                && ".!?:".indexOf(text.charAt(before)) < 0) {
            before--;
        }
        return before < 0 || !Character.isLetterOrDigit(text.charAt(before));
    }

    /** The share of some terms that it has, from 0 to 1. */
    double share(Set<String> others) {
        return others.isEmpty()
                ? 0
                : (double) others.stream().filter(terms::contains).count() / others.size();
    }

    /**
     * The dates that it names, in ISO 8601 or in English.
     *
     * @param today a date without a year is the one before it or the one after it
     */
    List<Period> periods(LocalDate today) {
        var periods = new ArrayList<Period>();
        String rest = text;
        for (Pattern form : DATES) {
            form.matcher(rest).results().forEach(date -> periods.addAll(periods(date, today)));
            rest = form.matcher(rest).replaceAll(";");
        }
        return periods;
    }

    private static List<Period> periods(MatchResult date, LocalDate today) {
        Function<String, Optional<String>> part =
                name -> Optional.of(name).filter(date.namedGroups()::containsKey).map(date::group);
        if (part.apply("iso").isPresent()) {
            return Period.parse(date.group("iso")).stream().toList();
        }
        int month = Month.valueOf(date.group("month").toUpperCase(Locale.ROOT)).getValue();
        String day =
                part.apply("day")
                        .map(number -> (number.length() == 1 ? "-0" : "-") + number)
                        .orElse("");
        int past = today.getYear() - (month > today.getMonthValue() ? 1 : 0);
        return part
                .apply("year")
                .map(year -> List.of(Integer.parseInt(year)))
                .orElse(List.of(past, past + 1))
                .stream()
                .flatMap(year -> Period.parse(YearMonth.of(year, month) + day).stream())
                .toList();
    }
}
