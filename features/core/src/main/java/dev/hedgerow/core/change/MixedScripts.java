package dev.hedgerow.core.change;

import static java.lang.Character.UnicodeScript.BOPOMOFO;
import static java.lang.Character.UnicodeScript.COMMON;
import static java.lang.Character.UnicodeScript.HAN;
import static java.lang.Character.UnicodeScript.HANGUL;
import static java.lang.Character.UnicodeScript.HIRAGANA;
import static java.lang.Character.UnicodeScript.INHERITED;
import static java.lang.Character.UnicodeScript.KATAKANA;
import static java.lang.Character.UnicodeScript.LATIN;
import static java.lang.Character.UnicodeScript.UNKNOWN;

import java.lang.Character.UnicodeScript;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Mixed-script detection at the restriction level "highly restrictive" of Unicode TS 39, section
 * 5.2. It uses the property Script, because the JDK lacks Script_Extensions.
 */
final class MixedScripts {
    /** Japanese, Chinese and Korean. */
    private static final List<Set<UnicodeScript>> WRITING_SYSTEMS =
            List.of(
                    Set.of(LATIN, HAN, HIRAGANA, KATAKANA),
                    Set.of(LATIN, HAN, BOPOMOFO),
                    Set.of(LATIN, HAN, HANGUL));

    private static final Set<UnicodeScript> NEUTRAL = Set.of(COMMON, INHERITED, UNKNOWN);

    private MixedScripts() {}

    /** The scripts of a text that mixes them, such as {@code Latin and Cyrillic}. */
    static Optional<String> of(String text) {
        if (text.chars().allMatch(letter -> letter < 0x80)) {
            return Optional.empty();
        }
        var scripts = EnumSet.noneOf(UnicodeScript.class);
        text.codePoints().mapToObj(UnicodeScript::of).forEach(scripts::add);
        scripts.removeAll(NEUTRAL);
        if (scripts.size() < 2
                || WRITING_SYSTEMS.stream().anyMatch(each -> each.containsAll(scripts))) {
            return Optional.empty();
        }
        return Optional.of(
                scripts.stream()
                        .map(UnicodeScript::name)
                        .map(name -> name.charAt(0) + name.substring(1).toLowerCase(Locale.ROOT))
                        .collect(Collectors.joining(" and ")));
    }
}
