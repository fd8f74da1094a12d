package dev.hedgerow.search.text;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.text.Normalizer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.AnalyzerWrapper;
import org.apache.lucene.analysis.CharArraySet;
import org.apache.lucene.analysis.LowerCaseFilter;
import org.apache.lucene.analysis.StopFilter;
import org.apache.lucene.analysis.StopwordAnalyzerBase;
import org.apache.lucene.analysis.TokenFilter;
import org.apache.lucene.analysis.TokenStream;
import org.apache.lucene.analysis.Tokenizer;
import org.apache.lucene.analysis.ar.ArabicAnalyzer;
import org.apache.lucene.analysis.bg.BulgarianAnalyzer;
import org.apache.lucene.analysis.bn.BengaliAnalyzer;
import org.apache.lucene.analysis.br.BrazilianAnalyzer;
import org.apache.lucene.analysis.ca.CatalanAnalyzer;
import org.apache.lucene.analysis.cjk.CJKAnalyzer;
import org.apache.lucene.analysis.ckb.SoraniAnalyzer;
import org.apache.lucene.analysis.classic.ClassicAnalyzer;
import org.apache.lucene.analysis.core.KeywordAnalyzer;
import org.apache.lucene.analysis.core.SimpleAnalyzer;
import org.apache.lucene.analysis.core.StopAnalyzer;
import org.apache.lucene.analysis.core.UnicodeWhitespaceAnalyzer;
import org.apache.lucene.analysis.core.WhitespaceAnalyzer;
import org.apache.lucene.analysis.cz.CzechAnalyzer;
import org.apache.lucene.analysis.da.DanishAnalyzer;
import org.apache.lucene.analysis.de.GermanAnalyzer;
import org.apache.lucene.analysis.el.GreekAnalyzer;
import org.apache.lucene.analysis.email.UAX29URLEmailAnalyzer;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.es.SpanishAnalyzer;
import org.apache.lucene.analysis.et.EstonianAnalyzer;
import org.apache.lucene.analysis.eu.BasqueAnalyzer;
import org.apache.lucene.analysis.fa.PersianAnalyzer;
import org.apache.lucene.analysis.fi.FinnishAnalyzer;
import org.apache.lucene.analysis.fr.FrenchAnalyzer;
import org.apache.lucene.analysis.ga.IrishAnalyzer;
import org.apache.lucene.analysis.gl.GalicianAnalyzer;
import org.apache.lucene.analysis.hi.HindiAnalyzer;
import org.apache.lucene.analysis.hu.HungarianAnalyzer;
import org.apache.lucene.analysis.hy.ArmenianAnalyzer;
import org.apache.lucene.analysis.id.IndonesianAnalyzer;
import org.apache.lucene.analysis.it.ItalianAnalyzer;
import org.apache.lucene.analysis.lt.LithuanianAnalyzer;
import org.apache.lucene.analysis.lv.LatvianAnalyzer;
import org.apache.lucene.analysis.miscellaneous.ASCIIFoldingFilter;
import org.apache.lucene.analysis.miscellaneous.LengthFilter;
import org.apache.lucene.analysis.ne.NepaliAnalyzer;
import org.apache.lucene.analysis.nl.DutchAnalyzer;
import org.apache.lucene.analysis.no.NorwegianAnalyzer;
import org.apache.lucene.analysis.pt.PortugueseAnalyzer;
import org.apache.lucene.analysis.ro.RomanianAnalyzer;
import org.apache.lucene.analysis.ru.RussianAnalyzer;
import org.apache.lucene.analysis.snowball.SnowballFilter;
import org.apache.lucene.analysis.sr.SerbianAnalyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.analysis.standard.StandardTokenizer;
import org.apache.lucene.analysis.sv.SwedishAnalyzer;
import org.apache.lucene.analysis.ta.TamilAnalyzer;
import org.apache.lucene.analysis.te.TeluguAnalyzer;
import org.apache.lucene.analysis.th.ThaiAnalyzer;
import org.apache.lucene.analysis.tokenattributes.CharTermAttribute;
import org.apache.lucene.analysis.tr.TurkishAnalyzer;
import org.apache.lucene.analysis.util.CharTokenizer;
import org.apache.lucene.index.IndexWriter;
import org.tartarus.snowball.ext.EnglishStemmer;

/**
 * Lucene's analyzers by the names that Neo4j has for them, the three of {@code .gq}, and that of
 * memories.
 */
public final class Analyzers {
    private static final CharArraySet STOP_WORDS = EnglishAnalyzer.ENGLISH_STOP_WORDS_SET;

    /** Lucene refuses a document with a longer term; a character has up to three bytes. */
    private static final int TERM_MAX = IndexWriter.MAX_TERM_LENGTH / 3;

    private static final Map<String, Supplier<Analyzer>> ALL =
            Map.ofEntries(
                    Map.entry("arabic", ArabicAnalyzer::new),
                    Map.entry("armenian", ArmenianAnalyzer::new),
                    Map.entry("basque", BasqueAnalyzer::new),
                    Map.entry("bengali", BengaliAnalyzer::new),
                    Map.entry("brazilian", BrazilianAnalyzer::new),
                    Map.entry("bulgarian", BulgarianAnalyzer::new),
                    Map.entry("catalan", CatalanAnalyzer::new),
                    Map.entry("cjk", CJKAnalyzer::new),
                    Map.entry("classic", ClassicAnalyzer::new),
                    Map.entry("czech", CzechAnalyzer::new),
                    Map.entry("danish", DanishAnalyzer::new),
                    Map.entry("dutch", DutchAnalyzer::new),
                    Map.entry("english", EnglishAnalyzer::new),
                    Map.entry("estonian", EstonianAnalyzer::new),
                    Map.entry("finnish", FinnishAnalyzer::new),
                    Map.entry("french", FrenchAnalyzer::new),
                    Map.entry("galician", GalicianAnalyzer::new),
                    Map.entry("german", GermanAnalyzer::new),
                    Map.entry("greek", GreekAnalyzer::new),
                    Map.entry("hindi", HindiAnalyzer::new),
                    Map.entry("hungarian", HungarianAnalyzer::new),
                    Map.entry("indonesian", IndonesianAnalyzer::new),
                    Map.entry("irish", IrishAnalyzer::new),
                    Map.entry("italian", ItalianAnalyzer::new),
                    Map.entry("keyword", KeywordAnalyzer::new),
                    Map.entry("latvian", LatvianAnalyzer::new),
                    Map.entry("lithuanian", LithuanianAnalyzer::new),
                    Map.entry("memory", WordParts::new),
                    Map.entry("nepali", NepaliAnalyzer::new),
                    Map.entry("norwegian", NorwegianAnalyzer::new),
                    Map.entry("persian", PersianAnalyzer::new),
                    Map.entry("portuguese", PortugueseAnalyzer::new),
                    Map.entry("romanian", RomanianAnalyzer::new),
                    Map.entry("russian", RussianAnalyzer::new),
                    Map.entry("serbian", SerbianAnalyzer::new),
                    Map.entry("simple", SimpleAnalyzer::new),
                    Map.entry("sorani", SoraniAnalyzer::new),
                    Map.entry("spanish", SpanishAnalyzer::new),
                    Map.entry("swedish", SwedishAnalyzer::new),
                    Map.entry("tamil", TamilAnalyzer::new),
                    Map.entry("telugu", TeluguAnalyzer::new),
                    Map.entry("thai", ThaiAnalyzer::new),
                    Map.entry("turkish", TurkishAnalyzer::new),
                    Map.entry("unicode_whitespace", UnicodeWhitespaceAnalyzer::new),
                    Map.entry("whitespace", WhitespaceAnalyzer::new),
                    Map.entry("standard-no-stop-words", StandardAnalyzer::new),
                    Map.entry("email", UAX29URLEmailAnalyzer::new),
                    Map.entry("url", UAX29URLEmailAnalyzer::new),
                    Map.entry("url_or_email", UAX29URLEmailAnalyzer::new),
                    Map.entry("standard", () -> new StandardAnalyzer(STOP_WORDS)),
                    Map.entry("stop", () -> new StopAnalyzer(STOP_WORDS)),
                    Map.entry(
                            "standard-folding",
                            () -> new Chain(StandardTokenizer::new, STOP_WORDS, false, true)),
                    Map.entry(
                            "standard_v1",
                            () ->
                                    new Chain(
                                            Analyzers::letters,
                                            CharArraySet.EMPTY_SET,
                                            false,
                                            false)),
                    Map.entry(
                            "standard_folded_v1",
                            () ->
                                    new Chain(
                                            Analyzers::letters,
                                            CharArraySet.EMPTY_SET,
                                            false,
                                            true)),
                    Map.entry(
                            "english_v1",
                            () -> new Chain(Analyzers::letters, STOP_WORDS, true, true)));

    private static final Map<String, Bounded> MADE = new ConcurrentHashMap<>();

    private Analyzers() {}

    public static SortedSet<String> names() {
        return new TreeSet<>(ALL.keySet());
    }

    /** Shared by all threads. */
    public static Analyzer named(String name) {
        return bounded(name);
    }

    private static Bounded bounded(String name) {
        return MADE.computeIfAbsent(
                name, _ -> new Bounded(Objects.requireNonNull(ALL.get(name)).get()));
    }

    /** The distinct terms of a text, in their order. */
    public static Set<String> terms(String name, String text) {
        var terms = new LinkedHashSet<String>();
        try (TokenStream tokens = named(name).tokenStream("", text)) {
            CharTermAttribute term = tokens.addAttribute(CharTermAttribute.class);
            tokens.reset();
            while (tokens.incrementToken()) {
                terms.add(term.toString());
            }
            tokens.end();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return terms;
    }

    public static List<String> stopWords(String name) {
        return bounded(name).plain instanceof StopwordAnalyzerBase analyzer
                ? analyzer.getStopwordSet().stream()
                        .map(word -> new String((char[]) word))
                        .sorted()
                        .toList()
                : List.of();
    }

    /** A combining mark belongs to its letter. */
    private static Tokenizer letters() {
        return CharTokenizer.fromTokenCharPredicate(each ->
                Character.isLetterOrDigit(each)
                        || Character.getType(each) == Character.NON_SPACING_MARK);
    }

    /** Leaves out terms that are too long, so that no value can break its index. */
    private static final class Bounded extends AnalyzerWrapper {
        private final Analyzer plain;

        Bounded(Analyzer plain) {
            super(GLOBAL_REUSE_STRATEGY);
            this.plain = plain;
        }

        @Override
        protected Analyzer getWrappedAnalyzer(String field) {
            return plain;
        }

        @Override
        protected TokenStreamComponents wrapComponents(String field, TokenStreamComponents parts) {
            return new TokenStreamComponents(
                    parts.getSource(), new LengthFilter(parts.getTokenStream(), 0, TERM_MAX));
        }
    }

    /** NFC, small letters and stop words; then optionally Snowball's English stems, and ASCII. */
    private static final class Chain extends StopwordAnalyzerBase {
        private final Supplier<Tokenizer> tokenizers;
        private final boolean stems;
        private final boolean folds;

        Chain(
                Supplier<Tokenizer> tokenizers,
                CharArraySet stopWords,
                boolean stems,
                boolean folds) {
            super(stopWords);
            this.tokenizers = tokenizers;
            this.stems = stems;
            this.folds = folds;
        }

        @Override
        protected TokenStreamComponents createComponents(String field) {
            Tokenizer source = tokenizers.get();
            TokenStream words =
                    new StopFilter(new LowerCaseFilter(new Composed(source)), stopwords);
            return new TokenStreamComponents(
                    source,
                    folded(stems ? new SnowballFilter(words, new EnglishStemmer()) : words));
        }

        @Override
        protected TokenStream normalize(String field, TokenStream term) {
            return folded(new LowerCaseFilter(new Composed(term)));
        }

        private TokenStream folded(TokenStream words) {
            return folds ? new ASCIIFoldingFilter(words) : words;
        }
    }

    /** Snowball's English stems of words and their parts. It has no stop words. */
    private static final class WordParts extends Analyzer {
        @Override
        protected TokenStreamComponents createComponents(String field) {
            var source = new WordPartTokenizer();
            return new TokenStreamComponents(
                    source, new SnowballFilter(source, new EnglishStemmer()));
        }

        @Override
        protected TokenStream normalize(String field, TokenStream term) {
            return new ASCIIFoldingFilter(new LowerCaseFilter(new Composed(term)));
        }
    }

    /** Normalizes each token to NFC, which keeps the offsets of the text. */
    private static final class Composed extends TokenFilter {
        private final CharTermAttribute term = addAttribute(CharTermAttribute.class);

        Composed(TokenStream input) {
            super(input);
        }

        @Override
        public boolean incrementToken() throws IOException {
            boolean hasNext = input.incrementToken();
            if (hasNext && !Normalizer.isNormalized(term, Normalizer.Form.NFC)) {
                String composed = Normalizer.normalize(term, Normalizer.Form.NFC);
                term.setEmpty().append(composed);
            }
            return hasNext;
        }
    }
}
