package dev.hedgerow.query.embedding;

import dev.hedgerow.columns.GraphVersion;
import dev.hedgerow.columns.GraphVersion.MissingVectors;
import dev.hedgerow.embeddings.Model;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.Deadline;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.StoppableAccount;
import dev.hedgerow.kernel.VectorValue;
import dev.hedgerow.operations.Progress;
import java.time.Duration;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;

/**
 * One time slice of an {@link EmbedOperation}. Each batch is stored at once, so a failure loses at
 * most one. A text that the provider rejects does not hold up the others, nor does a failing
 * property the other properties.
 */
final class EmbeddingRun {
    private static final Duration SLICE = Duration.ofSeconds(20);
    private static final Duration BATCH_MAX = Duration.ofMinutes(30);

    private final EmbedOperation.Context context;
    private final Graph graph;
    private final GraphVersion version;
    private final Progress progress;
    private final List<MissingVectors> missing;
    private final long total;
    private final Deadline end;
    private long rows;
    private long embedded;
    private @Nullable HedgerowException failure;

    EmbeddingRun(
            EmbedOperation.Context context, Graph graph, GraphVersion version, Progress progress) {
        this.context = context;
        this.graph = graph;
        this.version = version;
        this.progress = progress;
        this.missing = context.computable(version);
        this.total = missing.stream().mapToLong(MissingVectors::rows).sum();
        this.end = context.clock().deadline(SLICE);
    }

    EmbedOperation.Result run() {
        for (MissingVectors each : missing) {
            try {
                if (!fill(each, context.models().require(each.property().model()))) {
                    return new EmbedOperation.Result(embedded, false);
                }
            } catch (HedgerowException e) {
                progress.check();
                if (embedded > 0 && e.failure().kind() == Failure.Kind.UNAVAILABLE) {
                    // The next time slice starts with no failed attempts, so a rate limit does not
                    // end a job that makes progress.
                    return new EmbedOperation.Result(embedded, false);
                }
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        return new EmbedOperation.Result(embedded, true);
    }

    /** False if the time slice is over. */
    private boolean fill(MissingVectors property, Model model) {
        model.prepare(
                status -> progress.at(rows, total, "rows, %s: %s".formatted(model.name(), status)));
        Iterator<List<String>> batches =
                property.texts().get().gather(Gatherers.windowFixed(Model.BATCH_MAX)).iterator();
        while (batches.hasNext()) {
            if (embedded > 0 && end.passed(context.clock())) {
                return false;
            }
            progress.at(rows, total, "rows");
            List<String> batch = batches.next();
            embed(property, model, withoutVector(batch, model, property.property().dimensions()));
            rows += batch.size();
        }
        return true;
    }

    /** An earlier batch can have had the same text. */
    private List<String> withoutVector(List<String> texts, Model model, int dimensions) {
        try (GraphView view = graph.view(ViewAddress.MAIN)) {
            return texts.stream()
                    .distinct()
                    .filter(text -> view.vector(model.id(), text, dimensions).isEmpty())
                    .toList();
        }
    }

    private void embed(MissingVectors property, Model model, List<String> texts) {
        if (texts.isEmpty()) {
            return;
        }
        try {
            store(property, model, texts, vectors(model, texts));
        } catch (HedgerowException e) {
            if (e.failure() != Failure.INVALID_REQUEST) {
                throw e;
            }
            if (texts.size() > 1) {
                embed(property, model, texts.subList(0, texts.size() / 2));
                embed(property, model, texts.subList(texts.size() / 2, texts.size()));
                return;
            }
            // this fails if the provider rejects every text, which is not worth a request for each
            // row
            var _ = vectors(model, List.of("text"));
            failure =
                    HedgerowException.causedBy(
                            e,
                            e.failure(),
                            "Cannot embed a value of %s.%s. Change it, or lower the model's 'max-chars'. %s"
                                    .formatted(
                                            property.property().owner(),
                                            property.property().source(),
                                            e.getMessage()));
        }
    }

    /** A local model takes turns on the CPUs with the queries. */
    private List<float[]> vectors(Model model, List<String> texts) {
        return context.scheduler()
                .run(
                        EmbeddingQueue.ACTOR,
                        graph.id().value(),
                        context.clock().deadline(BATCH_MAX),
                        account ->
                                model.embed(
                                        texts,
                                        Model.Purpose.STORED_TEXT,
                                        new StoppableAccount(account, progress::check)));
    }

    private void store(
            MissingVectors property, Model model, List<String> texts, List<float[]> vectors) {
        int dimensions = property.property().dimensions();
        var byText = new LinkedHashMap<String, VectorValue>();
        for (int i = 0; i < texts.size(); i++) {
            if (dimensions != 0 && vectors.get(i).length != dimensions) {
                throw HedgerowException.of(
                        Failure.SCHEMA_INVALID,
                        "%s.%s is a Vector(%d), but the embedding model '%s' returns %d numbers. Change the schema, or the model."
                                .formatted(
                                        property.property().owner(),
                                        property.property().vector(),
                                        dimensions,
                                        model.name(),
                                        vectors.get(i).length));
            }
            byText.put(texts.get(i), new VectorValue(vectors.get(i)));
        }
        context.graphs().storeVectors(graph.id(), version.epoch(), model.id(), byText);
        embedded += texts.size();
    }
}
