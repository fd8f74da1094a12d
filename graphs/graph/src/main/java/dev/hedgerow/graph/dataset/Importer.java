package dev.hedgerow.graph.dataset;

import dev.hedgerow.disk.KeyedBytes;
import dev.hedgerow.files.RowBatch;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.Dataset;
import dev.hedgerow.graph.ImportRequest;
import dev.hedgerow.graph.LoadRequest;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.WriteOutcome;
import dev.hedgerow.graph.baseline.Baseline;
import dev.hedgerow.graph.baseline.Datasets;
import dev.hedgerow.graph.baseline.PlannedRows;
import dev.hedgerow.graph.commit.Committer;
import dev.hedgerow.graph.commit.SourceLocations;
import dev.hedgerow.graph.load.LoadPlan;
import dev.hedgerow.graph.load.Loader;
import dev.hedgerow.graph.load.rows.LoadSorter;
import dev.hedgerow.graph.merge.ImportConflicts;
import dev.hedgerow.graph.migration.SchemaMigration;
import dev.hedgerow.graph.storage.BranchOverlay;
import dev.hedgerow.graph.storage.BranchRecord;
import dev.hedgerow.graph.storage.BranchSnapshot;
import dev.hedgerow.graph.storage.ErasedNodes;
import dev.hedgerow.graph.storage.GraphContext;
import dev.hedgerow.graph.storage.GraphKeys;
import dev.hedgerow.graph.storage.IdempotencyRecord;
import dev.hedgerow.graph.storage.RowMapper;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs imports, and deletes datasets. The {@linkplain dev.hedgerow.graph.dataset package} has the
 * protocol.
 */
public final class Importer {
    /**
     * A smaller first import writes its baseline, and needs neither a bulk load nor a protected
     * commit.
     */
    private static final int INITIAL_ROWS_MIN = 1_000;

    private static final int PROGRESS_ROWS = 1_000;

    private final GraphContext context;
    private final Loader loader;

    public Importer(GraphContext context) {
        this.context = context;
        loader = Datasets.loader(context);
    }

    /** Ends a load whose merge has open conflicts. */
    private static final class OpenConflicts extends RuntimeException {
        private static final long serialVersionUID = 1;
        private final transient MergeOutcome.Conflicts conflicts;

        OpenConflicts(MergeOutcome.Conflicts conflicts) {
            super("conflicts", null, false, false);
            this.conflicts = conflicts;
        }
    }

    /** See {@code Graph.importFiles}. */
    public ImportRequest.Outcome run(LoadRequest load, ImportRequest request) {
        try (var plan = new ImportPlan(load, request)) {
            var marking = context.with(context.policy().and(plan::markFirstImport));
            LoadRequest.Preview written =
                    Datasets.loader(marking).load(load, plan, request.isPreview());
            if (plan.isInitial && !request.isPreview()) {
                // A transaction cannot protect its own commit. The next import makes up for a crash
                // here.
                protectFirstImport();
            }
            return new ImportRequest.Imported(
                    new LoadRequest.Preview(
                            written.head(),
                            request.files().format() instanceof ImportRequest.Format.Stored
                                    ? written.counts()
                                    : plan.counts,
                            written.changes()),
                    plan.keptEdits,
                    plan.overwrittenEdits,
                    written.counts().total() > 0,
                    plan.migration.stream()
                            .flatMap(each -> each.steps().stream())
                            .map(SchemaStep::toString)
                            .toList());
        } catch (OpenConflicts e) {
            return new ImportRequest.Conflicted(e.conflicts);
        }
    }

    private void protectFirstImport() {
        Key key = GraphKeys.firstImport(context.id());
        var _ =
                context.store()
                        .transact(tx -> {
                            tx.get(key)
                                    .ifPresent(
                                            mark -> tx.protect(key, context.keys(), mark.stamp()));
                            return key;
                        });
    }

    /** See {@code Graph.deleteDataset}. */
    public WriteOutcome.Committed delete(LoadRequest load, String dataset) {
        return load.idempotencyKey()
                .flatMap(key ->
                        new Committer(context)
                                .replay(
                                        key,
                                        IdempotencyRecord.digestOfStatement(
                                                load.branch(), load.message())))
                .orElseGet(() -> {
                    try (var plan = new Deletion(dataset)) {
                        CommitTimestamp commit = loader.load(load, plan, false).head();
                        if (plan.isInitial) {
                            releaseFirstImport(dataset);
                        }
                        return new WriteOutcome.Committed(commit, Counts.NONE, false);
                    }
                });
    }

    private void releaseFirstImport(String dataset) {
        var _ =
                context.store()
                        .transact(tx -> {
                            for (BranchRecord branch : BranchRecord.named(tx, context.id())) {
                                try (var datasets =
                                        new Datasets(
                                                context,
                                                BranchOverlay.snapshot(context, branch, tx),
                                                context.rows(branch))) {
                                    if (datasets.baseline(dataset).isInitial()) {
                                        return false;
                                    }
                                }
                            }
                            tx.unprotect(GraphKeys.firstImport(context.id()));
                            return true;
                        });
    }

    /** Rows that are computed again whenever the branch has another head. */
    private abstract class Plan implements LoadPlan, AutoCloseable {
        final SourceLocations locations = new SourceLocations();
        PlannedRows out = new PlannedRows(context.loads());
        boolean isInitial;
        private CommitTimestamp head = CommitTimestamp.ZERO;

        abstract void compute(BranchSnapshot branch, Datasets datasets);

        @Override
        public boolean prepare(BranchSnapshot branch) {
            if (!head.equals(branch.layers().head())) {
                head = branch.layers().head();
                close();
                out = new PlannedRows(context.loads());
                try (var datasets =
                        new Datasets(context, branch.layers(), context.rows(branch.branch()))) {
                    compute(branch, datasets);
                }
            }
            return out.bytes() > context.loads().transactionBytes();
        }

        @Override
        public Iterator<KeyedBytes> sorted() {
            return out.sorted();
        }

        @Override
        public SourceLocations locations() {
            return locations;
        }

        @Override
        public void close() {
            out.close();
        }
    }

    private final class Deletion extends Plan {
        private final String dataset;

        Deletion(String dataset) {
            this.dataset = dataset;
        }

        @Override
        void compute(BranchSnapshot branch, Datasets datasets) {
            if (!datasets.baseline(dataset).exists()) {
                throw HedgerowException.of(
                        Failure.NOT_FOUND,
                        "Unknown dataset '%s' on branch '%s': see 'hedgerow graph dataset list'"
                                .formatted(dataset, branch.branch().name()));
            }
            isInitial = datasets.baseline(dataset).isInitial();
            datasets.mappings.clear(Schema.DATASET, dataset, out);
            datasets.mappings.clear(Schema.BASELINE, dataset, out);
        }

        @Override
        public void written(long steps) {
            ResourceAccount.current().checkpoint();
        }
    }

    private final class ImportPlan extends Plan {
        private final LoadRequest load;
        private final ImportRequest request;
        private final String name;
        private @Nullable FileRows files;

        /**
         * Present if the files are loaded without a merge, and their commit becomes the baseline.
         */
        private Optional<LoadSorter> inserted = Optional.empty();

        private Optional<Schemas.Plan> migration = Optional.empty();
        private Counts counts = Counts.NONE;

        private long keptEdits;
        private long overwrittenEdits;
        private long rowsRead;
        private long bytesRead;
        private long compared;

        ImportPlan(LoadRequest load, ImportRequest request) {
            this.load = load;
            this.request = request;
            name = request.files().after().name();
        }

        @Override
        void compute(BranchSnapshot branch, Datasets datasets) {
            List<Dataset> all = datasets.list();
            Dataset stored =
                    all.stream()
                            .filter(each -> each.name().equals(name))
                            .findFirst()
                            .orElse(new Dataset(name, List.of()));
            Dataset mapping = mapping(stored);
            Baseline baseline = datasets.baseline(name);
            if (!baseline.exists()) {
                // A merge can bring rows of a dataset that this branch has deleted.
                datasets.mappings.clear(Schema.BASELINE, name, out);
            }
            boolean isFirst = all.isEmpty() && isNewGraph(branch, datasets.rows);
            FileRows rows =
                    request.files().format() instanceof ImportRequest.Format.Stored
                            ? new KeyedFileRows(
                                    context, load.branch(), datasets.rows, locations, isFirst)
                            : new MatchedFileRows(
                                    request.files(), datasets, baseline, locations, out, isFirst);
            files = rows;
            read(rows);
            if (rows instanceof KeyedFileRows) {
                requireValid(rows);
            }
            migration = migration(branch, datasets);
            if (isFirst && canBeInitial(mapping)) {
                isInitial = true;
                datasets.mappings.write(mapping, true, out);
                var tally = new Counts.Tally();
                inserted = Optional.of(rows.inserted(out, tally));
                counts = tally.counts();
                return;
            }
            inserted = Optional.empty();
            isInitial = baseline.isInitial();
            merge(branch, datasets, rows);
            // Equal rows under another file name need no commit.
            if (out.bytes() > 0 || !withoutFiles(mapping).equals(withoutFiles(stored))) {
                datasets.mappings.write(mapping, isInitial, out);
            } else {
                migration = Optional.empty();
            }
        }

        private Optional<Schemas.Plan> migration(BranchSnapshot branch, Datasets datasets) {
            return request.limits() != ImportRequest.LimitChanges.NONE
                            && branch.branch().pendingVersion() == 0
                    ? ReferenceLimits.schema(
                                    datasets,
                                    request.files(),
                                    request.limits()
                                            == ImportRequest.LimitChanges.WITHDRAW_AND_DECLARE)
                            .map(schema -> Schemas.evolve(datasets.rows.schema(), schema))
                    : Optional.empty();
        }

        @Override
        public Optional<Schemas.Plan> migration() {
            return migration;
        }

        @Override
        public int adoptSchema(Transaction tx, BranchRecord branch) {
            return migration
                    .map(plan -> new SchemaMigration(context).adopt(tx, branch, plan.result()))
                    .orElse(branch.schemaVersion());
        }

        private static Set<Dataset.Table> withoutFiles(Dataset dataset) {
            return dataset.tables().stream()
                    .map(table -> table.withFiles(List.of()))
                    .collect(Collectors.toSet());
        }

        /** Applies the request's changes to the stored mapping, whose other tables can be newer. */
        private Dataset mapping(Dataset stored) {
            ImportRequest.Files read = request.files();
            var before = new HashSet<>(read.before().tables());
            var after = new HashSet<>(read.after().tables());
            var tables = new HashMap<List<Object>, Dataset.Table>();
            after.forEach(table -> tables.put(List.of(table.isOfNodes(), table.name()), table));
            boolean isOutdated = stored.tables().isEmpty() && !before.isEmpty();
            for (Dataset.Table table : stored.tables()) {
                if (!before.contains(table) && !after.contains(table)) {
                    Dataset.Table own = tables.put(List.of(table.isOfNodes(), table.name()), table);
                    isOutdated |=
                            read.tables().containsKey(table.name())
                                    || (own != null && !before.contains(own));
                }
            }
            if (isOutdated) {
                throw HedgerowException.of(
                        Failure.WRONG_STATE,
                        "The mapping of dataset '%s' has changed since the files were read: import them again"
                                .formatted(name));
            }
            return new Dataset(name, List.copyOf(tables.values()));
        }

        /** A row of an initial baseline must show its table by its label. */
        private boolean canBeInitial(Dataset mapping) {
            var labels = new HashSet<List<Object>>();
            return rowsRead >= INITIAL_ROWS_MIN
                    && request.resolutions().isEmpty()
                    && mapping.tables().stream()
                            .allMatch(table ->
                                    (table.declaration().isEmpty()
                                                    || table.name().split(":", -1).length <= 3)
                                            && labels.add(
                                                    List.of(table.isOfNodes(), table.label())));
        }

        private boolean isNewGraph(BranchSnapshot branch, RowMapper rows) {
            return branch.branch().number() == BranchRecord.MAIN
                    && branch.now().get(GraphKeys.firstImport(context.id())).isEmpty()
                    && new ErasedNodes(branch.now(), context.id()).isEmpty()
                    && rows.all().stream()
                            .noneMatch(type ->
                                    branch.layers()
                                            .scan(space -> space.rows(type.type()), 1)
                                            .iterator()
                                            .hasNext());
        }

        private void read(FileRows rows) {
            rowsRead = 0;
            List<RowSource> sources = request.files().sources().get();
            try {
                for (RowSource source : sources) {
                    for (var part = source.nextPart(); part.isPresent(); part = source.nextPart()) {
                        rowsRead += part.get() instanceof RowBatch batch ? batch.size() : 1;
                        if (part.get() instanceof RowBatch || rowsRead % PROGRESS_ROWS == 0) {
                            bytesRead = sources.stream().mapToLong(RowSource::bytesRead).sum();
                            load.progress().at(rowsRead, bytesRead);
                        }
                        rows.add(part.get());
                    }
                }
                load.progress().at(rowsRead, bytesRead);
            } finally {
                sources.forEach(RowSource::close);
            }
        }

        private void merge(BranchSnapshot branch, Datasets datasets, FileRows rows) {
            var conflicts = new ImportConflicts(context, branch, request, rows.violations());
            try (rows;
                    var merge =
                            new ImportMerge(
                                    request,
                                    datasets,
                                    new ErasedNodes(branch.now(), context.id()),
                                    rows,
                                    conflicts,
                                    locations,
                                    out)) {
                merge.run(done -> {
                    compared = done;
                    written(0);
                });
                counts = merge.counts();
                keptEdits = merge.writes.keptEdits;
                overwrittenEdits = merge.writes.overwrittenEdits;
            }
            requireValid(rows);
            MergeOutcome.Conflicts open = conflicts.open();
            if (open.total() > 0) {
                throw new OpenConflicts(open);
            }
        }

        private static void requireValid(FileRows rows) {
            if (!rows.violations().isEmpty()) {
                var _ = rows.violations().rejected().orThrow();
            }
        }

        void markFirstImport(Transaction tx) {
            if (inserted.isPresent()) {
                tx.put(GraphKeys.firstImport(context.id()), Tuple.of(true));
            }
        }

        @Override
        public boolean prepare(BranchSnapshot branch) {
            return super.prepare(branch) || inserted.isPresent() || migration.isPresent();
        }

        @Override
        public Optional<LoadSorter> sorter() {
            return inserted;
        }

        @Override
        public void written(long steps) {
            load.progress()
                    .written(Math.min(rowsRead, (compared + steps) / 2), rowsRead, bytesRead);
        }

        @Override
        public void close() {
            super.close();
            if (files != null) {
                files.close();
            }
        }
    }
}
