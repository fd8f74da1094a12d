package dev.hedgerow.memory;

import java.text.Normalizer;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Recognizes texts that look like a secret. It is a hint for a reviewer, and misses many. */
final class Secrets {
    private static final Pattern DIGITS =
            Pattern.compile("(?<![\\d-])[2-6]\\d{3}(?:[ -]?\\d){9,15}(?!\\d)");
    private static final int CARD_DIGITS_MIN = 13;

    /** A word or two can stand between the name and the value: "the PIN of her card is 4815". */
    private static final String IS =
            "\\b(?: [\\p{L}'’-]{1,30}){0,5}?(?: ?[:=]| is| was| ist| lautet| est| es) ?";

    private record Form(String name, Pattern pattern) {
        Form(String name, String pattern) {
            this(name, Pattern.compile(pattern));
        }
    }

    private static final List<Form> FORMS =
            List.of(
                    new Form(
                            "a private key", "-----BEGIN [A-Z ]{0,20}PRIVATE KEY|AGE-SECRET-KEY-1"),
                    new Form(
                            "an access token",
                            "\\b(?:(?:hg_|sk-|[sr]k_(?:live|test)_|whsec_|gh[opsur]_|github_pat_|glpat-|xox[abps]-|hf_|npm_|pypi-|AIza)"
                                    + "[\\w-]{16}|A[KS]IA[A-Z\\d]{16}|eyJ[\\w-]{8,200}\\.eyJ)"),
                    new Form("a PIN", "(?i)\\bpin(?:" + IS + "| )[\"'`]?\\d{4}"),
                    new Form(
                            "a password",
                            "(?i)(?:pass(?:word|phrase|code|wort|wd)|mot de passe|contraseña)(?:"
                                    + IS
                                    + "(?!(?:in|at|on|the|an?|not|stored|kept|required)\\b)\\S{4}| (?:[\"'`]|\\S{0,40}\\d))"
                                    + "|://[^\\s/:@]{1,100}:[^\\s/@]{1,100}@"));

    private Secrets() {}

    /** What a text seems to have, such as {@code a card number}. */
    static Optional<String> find(String text) {
        String plain =
                Normalizer.normalize(
                        Arguments.first(text, Arguments.TEXT_MAX), Normalizer.Form.NFKC);
        return DIGITS.matcher(plain).results().anyMatch(found -> isCard(found.group()))
                ? Optional.of("a card number")
                : FORMS.stream()
                        .filter(form -> form.pattern().matcher(plain).find())
                        .map(Form::name)
                        .findFirst();
    }

    /** A date of expiry can follow the number, so each group of digits can be its last. */
    private static boolean isCard(String groups) {
        var digits = new StringBuilder();
        for (String group : groups.split("[ -]", -1)) {
            if (digits.append(group).length() >= CARD_DIGITS_MIN && passesLuhn(digits)) {
                return true;
            }
        }
        return false;
    }

    /** ISO/IEC 7812-1, annex B. */
    private static boolean passesLuhn(CharSequence digits) {
        int sum = 0;
        for (int i = 0; i < digits.length(); i++) {
            int digit = (digits.charAt(digits.length() - 1 - i) - '0') << (i & 1);
            sum += digit > 9 ? digit - 9 : digit;
        }
        return sum % 10 == 0;
    }
}
