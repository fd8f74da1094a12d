package dev.hedgerow.search.text;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.TextQuery;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.MultiTerms;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.queryparser.classic.MultiFieldQueryParser;
import org.apache.lucene.queryparser.classic.ParseException;
import org.apache.lucene.search.BooleanClause.Occur;
import org.apache.lucene.search.BooleanQuery;
import org.apache.lucene.search.BoostQuery;
import org.apache.lucene.search.DisjunctionMaxQuery;
import org.apache.lucene.search.FuzzyQuery;
import org.apache.lucene.search.FuzzyTermsEnum;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.MultiTermQuery;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.TermQuery;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.automaton.RegExp;
import org.apache.lucene.util.automaton.TooComplexToDeterminizeException;
import org.jspecify.annotations.Nullable;

/** Turns the text of one search into a Lucene query of bounded size, and holds its memory. */
final class QueryCompiler implements AutoCloseable {
    private static final int TEXT_MAX = 65_536;

    /**
     * Of a term with wildcards or edits, and of a regular expression with its repetitions written
     * out.
     */
    private static final int PATTERN_MAX = 500;

    /** About the automaton for one character of such a term. */
    private static final int PATTERN_BYTES = 8_192;

    /** Further spellings of a word match, but add nothing to the score. */
    private static final int SPELLINGS_MAX = 16;

    private final TextQuery query;
    private final ResourceAccount account;
    private long reserved;

    QueryCompiler(TextQuery query, ResourceAccount account) {
        this.query = query;
        this.account = account;
    }

    /**
     * Compiles the query and uses it, since Lucene finds some excesses only then.
     *
     * @param reader has the spellings of words; null if scores do not matter
     * @throws TextQuery.Invalid for a wrong or too large query
     */
    <T> T use(@Nullable IndexReader reader, Use<T> use) {
        if (query.text().length() > TEXT_MAX) {
            throw new TextQuery.Invalid("it has more than %,d characters".formatted(TEXT_MAX));
        }
        try {
            return use.apply(
                    query.syntax() instanceof TextQuery.Words words
                            ? words(words, reader)
                            : parsed());
        } catch (IndexSearcher.TooManyClauses _) {
            throw new TextQuery.Invalid(
                    "it has more than %,d terms for all properties together"
                            .formatted(IndexSearcher.getMaxClauseCount()));
        } catch (TooComplexToDeterminizeException
                | FuzzyTermsEnum.FuzzyTermsException
                | StackOverflowError _) {
            throw new TextQuery.Invalid("it is too complex");
        } catch (IllegalArgumentException e) {
            // Lucene multiplies nested boosts when it rewrites the query
            throw query.text().contains("^") ? excessiveBoost() : e;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static TextQuery.Invalid excessiveBoost() {
        return new TextQuery.Invalid("its boosts are too large");
    }

    /** What is done with a query. */
    @FunctionalInterface
    interface Use<T> {
        T apply(Query query) throws IOException;
    }

    private Query parsed() {
        var parser = new Parser();
        parser.setAllowLeadingWildcard(true);
        try {
            return parser.parse(query.text());
        } catch (ParseException | IllegalArgumentException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            if (cause instanceof IndexSearcher.TooManyClauses excess) {
                throw excess;
            }
            throw new TextQuery.Invalid(
                    "%.200s Escape + - && || ! ( ) { } [ ] ^ \" ~ * ? : \\ / with a backslash"
                            .formatted(
                                    String.valueOf(cause.getMessage())
                                            .lines()
                                            .findFirst()
                                            .orElse("")
                                            .strip()
                                            .replaceFirst("\\.?$", ".")));
        }
    }

    private Query words(TextQuery.Words syntax, @Nullable IndexReader reader) throws IOException {
        Set<String> words = Analyzers.terms(query.analyzer(), query.text());
        var all = new BooleanQuery.Builder();
        // all words together must stay within Lucene's limit of clauses
        int spellings =
                Math.clamp(
                        IndexSearcher.getMaxClauseCount()
                                        / Math.max(1, words.size() * query.properties().size())
                                - 1,
                        1,
                        SPELLINGS_MAX);
        for (String word : words) {
            var anywhere = new BooleanQuery.Builder();
            for (String property : query.properties()) {
                var term = new Term(property, word);
                anywhere.add(
                        syntax.maxEdits() == 0
                                ? new TermQuery(term)
                                : fuzzy(term, syntax.maxEdits(), spellings, reader),
                        Occur.SHOULD);
            }
            all.add(anywhere.build(), syntax.needsAll() ? Occur.MUST : Occur.SHOULD);
        }
        return all.build();
    }

    /** Lucene's own fuzzy query would lose the matches of all but 50 spellings. */
    private Query fuzzy(Term term, int maxEdits, int scoredMax, @Nullable IndexReader reader)
            throws IOException {
        charge(term.text().length());
        Query any =
                new FuzzyQuery(term, maxEdits, 0, 1, false, MultiTermQuery.CONSTANT_SCORE_REWRITE);
        Terms terms = reader == null ? null : MultiTerms.getTerms(reader, term.field());
        if (terms == null) {
            return any;
        }
        Map<BytesRef, Query> spellings = new LinkedHashMap<>();
        spellings.put(term.bytes(), new TermQuery(term));
        for (int edits = 1; edits <= maxEdits; edits++) {
            TermsEnum near =
                    FuzzyQuery.getFuzzyAutomaton(term.text(), edits, 0, false).getTermsEnum(terms);
            for (BytesRef each = near.next();
                    each != null && spellings.size() <= scoredMax;
                    each = near.next()) {
                var other = new Term(term.field(), each);
                spellings.putIfAbsent(
                        other.bytes(), new BoostQuery(new TermQuery(other), 1f / (1 << edits)));
            }
        }
        var queries = new ArrayList<>(spellings.values());
        if (queries.size() > scoredMax) {
            queries.set(scoredMax, new BoostQuery(any, 0));
        }
        return new DisjunctionMaxQuery(queries, 0);
    }

    private void charge(long characters) {
        if (characters > PATTERN_MAX) {
            throw new TextQuery.Invalid(
                    "a term with wildcards or edits, or a regular expression, is longer than %d characters"
                            .formatted(PATTERN_MAX));
        }
        account.checkpoint();
        account.reserve(PATTERN_BYTES * characters);
        reserved += PATTERN_BYTES * characters;
    }

    /**
     * The length of an expression with its counted repetitions written out, up to a little over the
     * limit.
     */
    private static long expanded(@Nullable RegExp expression) {
        if (expression == null) {
            return 0;
        }
        long parts =
                expanded(expression.exp1)
                        + expanded(expression.exp2)
                        + (expression.s == null ? 0 : expression.s.length());
        boolean isCounted =
                expression.kind == RegExp.Kind.REGEXP_REPEAT_MIN
                        || expression.kind == RegExp.Kind.REGEXP_REPEAT_MINMAX;
        long times = isCounted ? Math.max(1, Math.max(expression.min, expression.max)) : 1;
        return Math.min(PATTERN_MAX + 1, Math.max(1, parts) * times);
    }

    @Override
    public void close() {
        account.release(reserved);
    }

    /** Pays for each automaton before it is built. */
    private final class Parser extends MultiFieldQueryParser {
        Parser() {
            super(query.properties().toArray(String[]::new), Analyzers.named(query.analyzer()));
        }

        @Override
        protected Query newWildcardQuery(Term term) {
            charge(term.text().length());
            return super.newWildcardQuery(term);
        }

        @Override
        protected Query newPrefixQuery(Term term) {
            charge(term.text().length());
            return super.newPrefixQuery(term);
        }

        @Override
        protected Query newFuzzyQuery(Term term, float similarity, int prefixLength) {
            charge(term.text().length());
            return super.newFuzzyQuery(term, similarity, prefixLength);
        }

        @Override
        protected Query newRangeQuery(
                String field,
                @Nullable String from,
                @Nullable String to,
                boolean includesFrom,
                boolean includesTo) {
            charge(Math.max(String.valueOf(from).length(), String.valueOf(to).length()));
            return super.newRangeQuery(field, from, to, includesFrom, includesTo);
        }

        @Override
        protected Query newRegexpQuery(Term term) {
            charge(term.text().length());
            charge(expanded(new RegExp(term.text())));
            return super.newRegexpQuery(term);
        }
    }
}
