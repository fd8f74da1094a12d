package dev.hedgerow.kernel.regex;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A pattern that is valid in Java, in the syntax of RE2 and with the same meaning. A recursive
 * descent rejects what RE2 cannot express, and bounds the size of the program, which RE2/J does
 * not.
 */
public final class Translation {
    private static final int SIZE_MAX = 10_000;
    private static final int DEPTH_MAX = 100;
    private static final int TEXT_MAX = 1 << 18;
    private static final Pattern QUANTIFIER = Pattern.compile("[*+?]|\\{([0-9]+)(,([0-9]*))?}");
    private static final Pattern GROUP =
            Pattern.compile("\\((?:\\?(?:<(\\w+)>|([a-zA-Z-]*)([:)])))?");
    private static final Pattern ESCAPE =
            Pattern.compile(
                    "\\\\(?:[pPxN]\\{[^}]*}|[pPc].|x..|u....|0(?:[0-3][0-7]{2}|[0-7]{1,2})|.)",
                    Pattern.DOTALL);

    /** Constructs that have the same meaning in both engines only for some inputs. */
    public enum Caveat {
        /** Java's {@code $} also matches before a final line terminator. */
        END,
        /** The same, where more of the pattern follows. */
        INNER_END,
        /** In multiline mode, RE2 knows only the line feed. */
        LINES,
        /** Java counts a combining mark as part of the word before it. */
        WORDS,
        /** The engines leave a repetition of the empty string at different places. */
        EMPTY_LOOP,

        /**
         * Java ends a counted repetition at its first empty match, though an anchor lets a later
         * one match text.
         */
        ANCHORED_LOOP
    }

    /**
     * @param size about the instructions of its program
     */
    private record Part(long size, boolean canBeEmpty) {}

    private final String source;
    private final LongConsumer work;
    private final StringBuilder text = new StringBuilder();
    private final Set<Caveat> caveats = EnumSet.noneOf(Caveat.class);
    private final Map<String, String> sets = new HashMap<>();
    private final long size;
    private int at;
    private int flags;
    private int anchors;

    /**
     * Translates a pattern.
     *
     * @param work gets the cost of each piece of work, and can throw to cancel
     * @throws IllegalArgumentException with the reason
     */
    public Translation(String pattern, LongConsumer work) {
        this.source = unquoted(pattern);
        this.work = work;
        this.size = alternatives(0).size();
    }

    public String text() {
        return text.toString();
    }

    /** About the number of instructions, which bounds the work for one character of input. */
    public long size() {
        return size;
    }

    public Set<Caveat> caveats() {
        return Set.copyOf(caveats);
    }

    /** Replaces quotations, from backslash-Q to backslash-E, by escapes. */
    private static String unquoted(String pattern) {
        var plain = new StringBuilder();
        for (int i = 0; i < pattern.length(); ) {
            if (pattern.startsWith("\\Q", i)) {
                int end = pattern.indexOf("\\E", i + 2);
                pattern.substring(i + 2, end < 0 ? pattern.length() : end)
                        .codePoints()
                        .forEach(point -> plain.append(CharacterSets.escaped(point)));
                i = end < 0 ? pattern.length() : end + 2;
            } else {
                int end = Math.min(pattern.length(), i + (pattern.charAt(i) == '\\' ? 2 : 1));
                plain.append(pattern, i, end);
                i = end;
            }
        }
        return plain.toString();
    }

    private Part alternatives(int depth) {
        long instructions = 1;
        boolean any = false;
        boolean all = true;
        while (at < source.length() && source.charAt(at) != ')') {
            if (source.charAt(at) == '|') {
                text.append(source.charAt(at++));
                instructions += 2;
                any |= all;
                all = true;
            } else {
                Part next = repeated(depth);
                instructions += next.size();
                all &= next.canBeEmpty();
            }
            if (instructions > SIZE_MAX || text.length() > TEXT_MAX || depth > DEPTH_MAX) {
                throw new IllegalArgumentException(
                        "it is too large; use fewer or smaller repetitions and groups");
            }
        }
        return new Part(instructions, any || all);
    }

    private Part repeated(int depth) {
        int before = anchors;
        boolean isGroup = source.startsWith("(", at);
        Part atom = atom(depth);
        Matcher quantifier = QUANTIFIER.matcher(source).region(at, source.length());
        if (!quantifier.lookingAt()) {
            return atom;
        }
        at = quantifier.end();
        long min =
                quantifier.group(1) != null
                        ? Long.parseLong(quantifier.group(1))
                        : quantifier.group().equals("+") ? 1 : 0;
        String upper = quantifier.group(3);
        long copies = upper == null || upper.isEmpty() ? Math.max(1, min) : Long.parseLong(upper);
        if (copies > 1_000) {
            throw new IllegalArgumentException("a repetition count must be at most 1,000");
        }
        text.append(
                quantifier.group(1) == null
                        ? quantifier.group()
                        : "{"
                                + min
                                + (upper == null ? "" : upper.isEmpty() ? "," : "," + copies)
                                + "}");
        if (source.startsWith("+", at)) {
            throw unsupported("a possessive quantifier");
        }
        if (source.startsWith("?", at)) {
            text.append(source.charAt(at++));
        }
        if (atom.canBeEmpty()) {
            caveats.add(Caveat.EMPTY_LOOP);
            if (isGroup && min > 1 && anchors > before) {
                caveats.add(Caveat.ANCHORED_LOOP);
            }
        }
        return new Part(Math.max(1, copies) * (atom.size() + 1), atom.canBeEmpty() || min == 0);
    }

    private Part atom(int depth) {
        int start = at;
        int point = source.codePointAt(at);
        at += Character.charCount(point);
        return switch (point) {
            case '(' -> group(start, depth);
            case '^' ->
                    has(Pattern.MULTILINE) ? anchor("(?m:^)", Caveat.LINES) : anchor("\\A", null);
            case '$' -> has(Pattern.MULTILINE) ? anchor("(?m:$)", Caveat.LINES) : end();
            case '{' ->
                    throw unsupported(
                            "a quantifier without an operand ('{' with nothing before it to repeat)");
            case '\\' -> escape(start);
            case '[' -> {
                at = classEnd(start);
                yield set(source.substring(start, at));
            }
            case '.' -> set(".");
            default -> {
                if (has(Pattern.CASE_INSENSITIVE)) {
                    yield set(CharacterSets.escaped(point));
                }
                text.append(CharacterSets.escaped(point));
                yield new Part(1, false);
            }
        };
    }

    private Part group(int start, int depth) {
        Matcher group = GROUP.matcher(source).region(start, source.length());
        if (!group.lookingAt() || source.startsWith("?", group.end())) {
            throw unsupported("lookahead, lookbehind or an atomic group");
        }
        at = group.end();
        int outer = flags;
        if (group.group(2) != null) {
            setFlags(group.group(2));
        }
        if (")".equals(group.group(3))) {
            return new Part(0, true);
        }
        text.append(
                group.group(1) != null
                        ? "(?P<" + group.group(1) + ">"
                        : group.group(2) != null ? "(?:" : "(");
        Part inner = alternatives(depth + 1);
        text.append(source.charAt(at++));
        flags = outer;
        return new Part(inner.size() + 2, inner.canBeEmpty());
    }

    private void setFlags(String letters) {
        boolean on = true;
        for (int i = 0; i < letters.length(); i++) {
            char letter = letters.charAt(i);
            on &= letter != '-';
            int flag =
                    switch (letter) {
                        case '-' -> 0;
                        case 'i' -> Pattern.CASE_INSENSITIVE;
                        case 'm' -> Pattern.MULTILINE;
                        case 's' -> Pattern.DOTALL;
                        case 'u' -> Pattern.UNICODE_CASE;
                        case 'U' -> Pattern.UNICODE_CHARACTER_CLASS | Pattern.UNICODE_CASE;
                        default -> throw unsupported("the flag " + letter);
                    };
            flags = on ? flags | flag : flags & ~flag;
        }
        if (has(Pattern.UNICODE_CHARACTER_CLASS) && !has(Pattern.UNICODE_CASE)) {
            throw unsupported("the flag U without u");
        }
    }

    private Part escape(int start) {
        at = escapeEnd(start);
        String escape = source.substring(start, at);
        return switch (escape.charAt(1)) {
            case 'A', 'z' -> anchor(escape, null);
            case 'Z' -> end();
            case 'b', 'B' -> {
                if (has(Pattern.UNICODE_CHARACTER_CLASS) || source.startsWith("{g", at)) {
                    throw unsupported("a Unicode boundary");
                }
                yield anchor(escape, Caveat.WORDS);
            }
            case 'k', '1', '2', '3', '4', '5', '6', '7', '8', '9' ->
                    throw unsupported("a backreference");
            case 'G', 'R', 'X' -> throw unsupported(escape);
            default -> set(escape);
        };
    }

    private int escapeEnd(int start) {
        Matcher escape = ESCAPE.matcher(source).region(start, source.length());
        return escape.lookingAt() ? escape.end() : source.length();
    }

    /** Classes nest, and a bracket that is the first member of one does not close it. */
    private int classEnd(int start) {
        int open = 0;
        int i = start;
        do {
            char next = source.charAt(i);
            i = next == '\\' ? escapeEnd(i) : i + 1;
            if (next == '[') {
                open++;
                i += source.startsWith("^", i) ? 1 : 0;
                i += source.startsWith("]", i) ? 1 : 0;
            } else if (next == ']') {
                open--;
            }
        } while (open > 0 && i < source.length());
        return i;
    }

    private Part set(String atom) {
        text.append(
                sets.computeIfAbsent(flags + " " + atom, _ -> CharacterSets.of(atom, flags, work)));
        return new Part(1, false);
    }

    private Part end() {
        int next = at;
        while (source.startsWith(")", next)) {
            next++;
        }
        // an alternative of the whole pattern is complete at its bar
        boolean last =
                next == source.length()
                        || (source.charAt(next) == '|' && source.indexOf(')', next) < 0);
        return anchor("\\z", last ? Caveat.END : Caveat.INNER_END);
    }

    private Part anchor(String anchor, @Nullable Caveat caveat) {
        anchors++;
        text.append("(?:").append(anchor).append(')');
        if (caveat != null) {
            caveats.add(caveat);
        }
        return new Part(1, true);
    }

    private boolean has(int flag) {
        return (flags & flag) != 0;
    }

    private static IllegalArgumentException unsupported(String construct) {
        return new IllegalArgumentException(
                construct + " is not supported by the linear-time engine (RE2)");
    }
}
