package dev.hedgerow.memory;

import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.memory.MemoryView.Hit;
import dev.hedgerow.schema.LabelRule;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Orders the facts of a view for a question, by a weighted sum of signals from 0 to 1.
 *
 * <p>Words (BM25) and meaning are min-max normalized (Bruch, Gai and Ingber, "An Analysis of Fusion
 * Functions for Hybrid Retrieval", TOIS 2023). Unlike a fusion of ranks, that lets a clear match by
 * words stay ahead of vague ones by both. docs/internals/reviews.md says how the weights were
 * chosen.
 */
final class Ranker {
    /** The length of each list of candidates: a fact can be good in the sum without leading any. */
    static final int DEPTH = 200;

    /**
     * For a former text with all terms of the question. Their index has other statistics than BM25
     * needs.
     */
    private static final double EARLIER = 0.5;

    private static final double ENTITY = 0.4;
    private static final double TIME = 0.8;
    private static final int EARLIER_DEPTH = 20;

    private static final String ABOUT_NAMED =
            "%s WHERE %s WITH f LIMIT $limit"
                    .formatted(Visibility.factsAbout("$names"), StoredFact.IS_VISIBLE);

    private final MemoryView view;
    private final Question question;
    private final List<String> about;
    private final Map<String, StoredFact> facts = new LinkedHashMap<>();
    private final Map<String, Double> scores = new HashMap<>();

    /**
     * @param about if there are any, only facts about these entities count
     */
    Ranker(MemoryView view, Question question, List<String> about) {
        this.view = view;
        this.question = question;
        this.about = about;
    }

    /** This signal comes first, because a fact counts with the better one of its texts. */
    void addWords() {
        List<Hit> hits = view.byWords(MemorySchema.TEXT, question, about, DEPTH);
        // A fact without any of the words has the BM25 score 0.
        addNormalized(hits, hits.size() < DEPTH ? 0 : hits.getLast().score());
        for (Hit hit : view.byWords(MemorySchema.EARLIER, question, about, EARLIER_DEPTH)) {
            Set<String> terms = MemorySchema.terms(String.join("\n", hit.fact().earlier()));
            double share =
                    (double) question.terms().stream().filter(terms::contains).count()
                            / question.terms().size();
            add(
                    hit.fact(),
                    Math.max(0, EARLIER * share - scores.getOrDefault(hit.fact().key(), 0.0)));
        }
    }

    void addMeaning(LabelRule index, VectorValue vector) {
        List<Hit> hits = view.byMeaning(index, vector, about, DEPTH);
        addNormalized(hits, hits.isEmpty() ? 0 : hits.getLast().score());
    }

    private void addNormalized(List<Hit> hits, double worst) {
        for (Hit hit : hits) {
            double best = hits.getFirst().score();
            add(hit.fact(), best > worst ? (hit.score() - worst) / (best - worst) : 1);
        }
    }

    private void add(StoredFact fact, double score) {
        facts.putIfAbsent(fact.key(), fact);
        scores.merge(fact.key(), score, Double::sum);
    }

    /**
     * Adds the signals that need no word in common, with their own candidates.
     *
     * @param named see {@link EntityNames#namedBy}
     */
    void addEntitiesAndTimes(Map<String, Double> named, List<Period> periods) {
        List<String> names = about.isEmpty() ? EntityNames.best(named) : about;
        if (!names.isEmpty() && facts.size() < DEPTH) {
            view.facts(ABOUT_NAMED, Map.of("names", names, "limit", (long) DEPTH))
                    .forEach(fact -> add(fact, 0));
        }
        if (!periods.isEmpty()) {
            var timeline = new Timeline(view, about);
            timeline.during(periods, DEPTH).forEach(fact -> add(fact, 0));
            timeline.within(periods, facts.values()).forEach(fact -> add(fact, TIME));
        }
        for (StoredFact fact : facts.values()) {
            add(
                    fact,
                    ENTITY
                            * fact.about().stream()
                                    .mapToDouble(name -> named.getOrDefault(name, 0.0))
                                    .max()
                                    .orElse(0));
        }
    }

    /** All candidates, the best first. The ids of remembered facts begin with their time. */
    List<StoredFact> best() {
        return facts.values().stream()
                .sorted(
                        Comparator.<StoredFact>comparingDouble(
                                        fact -> scores.getOrDefault(fact.key(), 0.0))
                                .thenComparing(StoredFact::key)
                                .reversed())
                .toList();
    }
}
