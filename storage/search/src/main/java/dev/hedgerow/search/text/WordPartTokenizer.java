package dev.hedgerow.search.text;

import dev.hedgerow.search.CaseFolder;
import java.io.IOException;
import java.text.Normalizer;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tokenattributes.OffsetAttribute;

/**
 * Splits a text of any language into {@linkplain CaseFolder#unaccented folded} words. All
 * punctuation separates, so file names, hosts and elisions fall into their parts, and a word in
 * camel case is followed by its own. Scripts without spaces give bigrams (McNamee and Mayfield,
 * "Character N-Gram Tokenization for European Language Text Retrieval", 2004), and also unigrams
 * where one character can be a word.
 */
final class WordPartTokenizer extends Tokenizer {
    private static final Pattern WORD =
            Pattern.compile(
                    "(?<run>[%1$s][%1$s\\p{M}]{0,255}+)|[\\p{L}\\p{N}&&[^%1$s]][\\p{L}\\p{N}\\p{M}&&[^%1$s]]{0,255}+|\\p{So}"
                            .formatted(CaseFolder.UNSPACED));
    private static final Pattern HUMP =
            Pattern.compile("(?<=[\\p{Ll}\\d])(?=\\p{Lu})|(?<=\\p{Lu})(?=\\p{Lu}\\p{Ll}{2})");

    private final CharTermAttribute term = addAttribute(CharTermAttribute.class);
    private final OffsetAttribute offsets = addAttribute(OffsetAttribute.class);
    private final Queue<Token> pending = new ArrayDeque<>();
    private final Matcher words = WORD.matcher("");
    private int length;

    private record Token(String text, int start, int end) {}

    @Override
    public void reset() throws IOException {
        super.reset();
        String text = input.readAllAsString();
        length = text.length();
        words.reset(text);
        pending.clear();
    }

    @Override
    public boolean incrementToken() {
        if (pending.isEmpty() && words.find()) {
            String word = Normalizer.normalize(words.group(), Normalizer.Form.NFKC);
            if (words.start("run") < 0) {
                addParts(word);
            } else {
                addGrams(word);
            }
        }
        Token next = pending.poll();
        if (next == null) {
            return false;
        }
        clearAttributes();
        term.append(next.text());
        offsets.setOffset(correctOffset(next.start()), correctOffset(next.end()));
        return true;
    }

    private void addParts(String word) {
        pending.add(new Token(CaseFolder.unaccented(word), words.start(), words.end()));
        String[] parts = HUMP.split(word, -1);
        for (int i = 0; parts.length > 1 && i < parts.length; i++) {
            pending.add(new Token(CaseFolder.unaccented(parts[i]), words.start(), words.end()));
        }
    }

    private void addGrams(String run) {
        for (int first = 0, second; first < run.length(); first = second) {
            second = run.offsetByCodePoints(first, 1);
            Character.UnicodeScript script = Character.UnicodeScript.of(run.codePointAt(first));
            if (second - first == run.length()
                    || script == Character.UnicodeScript.HAN
                    || script == Character.UnicodeScript.HANGUL) {
                addGram(run, first, second);
            }
            if (second < run.length()) {
                addGram(run, first, run.offsetByCodePoints(second, 1));
            }
        }
    }

    /** The offsets are approximate if normalization has changed the length of the run. */
    private void addGram(String run, int from, int to) {
        pending.add(
                new Token(
                        run.substring(from, to),
                        Math.min(words.start() + from, words.end()),
                        Math.min(words.start() + to, words.end())));
    }

    @Override
    public void end() throws IOException {
        super.end();
        offsets.setOffset(correctOffset(length), correctOffset(length));
    }

    @Override
    public void close() throws IOException {
        super.close();
        // The thread keeps its tokenizer, which must not keep a text.
        words.reset("");
    }
}
