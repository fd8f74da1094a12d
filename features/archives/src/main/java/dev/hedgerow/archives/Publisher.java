package dev.hedgerow.archives;

import dev.hedgerow.api.History;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.catalog.GraphSettings;
import dev.hedgerow.core.route.JsonRecords;
import dev.hedgerow.core.row.FeedResource;
import dev.hedgerow.egress.Location;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.exports.Manifest.LogFile;
import dev.hedgerow.exports.Manifest.Publication;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Feed;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.operations.Schedules;
import dev.hedgerow.operations.Steps;
import dev.hedgerow.query.Release;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Transaction;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import tools.jackson.databind.json.JsonMapper;

/**
 * One run of a publication: it adds a log file or a snapshot, and then replaces the manifest by
 * compare-and-set. Other files never change, and their names are never reused, so readers need only
 * GET.
 */
final class Publisher {
    static final JsonRecords<States> STATES =
            new JsonRecords<>(Archives.SPACE, "publications", States.class);

    /**
     * The name of a file that a publisher writes besides the manifest, also while it is incomplete.
     * Its groups are the log file or the folder of the snapshot, and the sequence number of the
     * manifest that added it.
     */
    private static final Pattern OWN =
            Pattern.compile(
                    "((?:log|snapshots)/\\.?(\\d{1,18})-\\w{26}(?:\\.jsonl\\.gz|/))"
                            + "(?:(?:(?:nodes|edges)/[^/]+/)?\\.?(?:manifest\\.json|schema\\.pg|queries\\.jsonl|part-\\d+\\.parquet))?(?:\\.part)?");

    private static final int FILES_MAX = 100;

    /** So many log files stay after a new snapshot, for the readers that are a little behind. */
    private static final int OVERLAP = 10;

    /** A smaller log never causes a new snapshot. */
    private static final long LOG_BYTES_MIN = 1 << 20;

    /** More changes than this in one run become a snapshot. */
    private static final long RUN_BYTES_MAX = 32 << 20;

    private static final long JOINED_BYTES_MAX = 4 << 20;
    private static final Duration RENEWAL = Duration.ofMinutes(10);
    private static final Duration KEPT = Duration.ofDays(1);

    /** The publications of a graph, by location. */
    record States(Map<String, State> all) {}

    /**
     * @param manifests the SHA-256 of the last one that was found, and of the one that was to
     *     replace it
     * @param mark the last sweep
     * @param commit the published one
     * @param withdrawn why an erasure has deleted the publication
     */
    record State(
            List<String> manifests,
            Optional<Mark> mark,
            Optional<String> commit,
            Optional<String> withdrawn) {
        static final State NEW =
                new State(List.of(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** What was in use at a sweep. The next sweep deletes the older files besides these. */
    record Mark(Instant time, String publication, long epoch, long sequence, Set<String> live) {}

    /** The output of the operation. */
    record Published(String to, String commit, long sequence) {}

    /**
     * The output of an erasure or removal.
     *
     * @param files the number of deleted files
     * @param note why the publication was withdrawn, or left alone
     */
    record Cleaned(String to, int files, Optional<String> note) {}

    private final Core core;
    private final ExportGraph export;
    private final Graph graph;
    private final String to;
    private final Location location;
    private final Steps steps;
    private long sequence;

    Publisher(Core core, ExportGraph export, String graph, String to, Steps steps) {
        this.core = core;
        this.export = export;
        this.graph = core.graphs().open(new GraphId(graph));
        this.to = to;
        this.steps = steps;
        location = core.egress().exportLocations().open(to);
    }

    static Map<String, State> states(Reader reader, String graph) {
        return STATES.find(reader, graph).map(States::all).orElse(Map.of());
    }

    /** Returns the number of the graph's publications. */
    static int record(Transaction tx, String graph, String to, State state) {
        var all = new TreeMap<>(states(tx, graph));
        if (!all.containsKey(to) && all.size() >= PublishGraph.LOCATIONS_MAX) {
            // A mistaken location must not count forever.
            all.values().removeIf(State.NEW::equals);
        }
        all.put(to, state);
        return STATES.put(tx, graph, new States(all)).all().size();
    }

    static String schedule(String graph, String to) {
        return graph + "/publish-" + ExportGraph.target(to).id();
    }

    private State state(Reader reader) {
        return states(reader, graph.id().value()).getOrDefault(to, State.NEW);
    }

    private Optional<byte[]> manifest() {
        if (core.egress().archive().isReadOnly()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot publish from a restored copy of a cell: the original cell may still be publishing. Publish from the original");
        }
        return location.find(Manifest.FILE, Manifest.BYTES_MAX);
    }

    private void update(UnaryOperator<State> change) {
        var _ =
                core.store()
                        .transact(tx -> {
                            State next = change.apply(state(tx));
                            return next.equals(state(tx))
                                    ? 0
                                    : record(tx, graph.id().value(), to, next);
                        });
    }

    Published run(boolean replaces) {
        Optional<byte[]> found = manifest();
        Optional<Manifest> before = found.flatMap(Publisher::parse);
        Optional<Mark> mark = core.store().transact(this::state).mark();
        long epoch = core.store().transact(tx -> Graphs.epoch(tx, graph.id()));
        boolean isDamaged = found.isPresent() && before.isEmpty() && mark.isPresent();
        if (!isDamaged) {
            requireOwn(found, before.flatMap(Manifest::publication), replaces);
        }
        // Only an erasure starts over unasked.
        boolean cannotContinue =
                isDamaged
                        || before.filter(each -> !each.graphId().equals(graph.id().value()))
                                .isPresent();
        if (cannotContinue && !replaces && mark.filter(each -> each.epoch() < epoch).isEmpty()) {
            throw foreign();
        }
        sequence =
                before.flatMap(Manifest::publication)
                                .map(Publication::sequence)
                                .orElseGet(() -> mark.isEmpty() ? 0 : lastSequence())
                        + 1;
        Manifest next = next(before.filter(_ -> !replaces && !cannotContinue));
        Publication published = next.publication().orElseThrow();
        if (published.sequence() == sequence) {
            swap(found, next, replaces);
        }
        var _ = sweep(published, next.epoch());
        return new Published(to, published.head(), published.sequence());
    }

    private void swap(Optional<byte[]> found, Manifest next, boolean replaces) {
        byte[] content = next.encode();
        List<String> digests =
                Stream.concat(found.stream().filter(_ -> !replaces), Stream.of(content))
                        .map(ArchiveFiles::sha256)
                        .toList();
        steps.commit(
                "manifest " + steps.epoch(),
                tx -> {
                    State old = state(tx);
                    record(
                            tx,
                            graph.id().value(),
                            to,
                            new State(digests, old.mark(), old.commit(), old.withdrawn()));
                });
        if (!location.compareAndSet(Manifest.FILE, found, content)) {
            throw foreign();
        }
    }

    /**
     * Removes erased data: writes the published commit again, as it is now, and deletes all earlier
     * files. It publishes nothing new, so it withdraws the publication if that commit is gone.
     */
    Cleaned erase() {
        Optional<byte[]> found = manifest();
        return isOwn(found) ? purgeVersions(rewrite(found)) : leftAlone();
    }

    /**
     * Purges old versions of the publication's files, also of those that earlier sweeps deleted.
     */
    private Cleaned purgeVersions(Cleaned cleaned) {
        var _ = location.purge(Publisher::isPublished);
        return cleaned;
    }

    private static boolean isPublished(String name) {
        return name.equals(Manifest.FILE) || OWN.matcher(name).matches();
    }

    private Cleaned rewrite(Optional<byte[]> found) {
        Manifest before =
                found.flatMap(Publisher::parse)
                        .filter(each -> each.publication().isPresent())
                        .orElse(null);
        if (before == null) {
            return withdraw(found.isEmpty() ? "it had no manifest" : "its manifest was damaged");
        }
        if (!before.graphId().equals(graph.id().value())) {
            return withdraw("the graph was replaced since it was published");
        }
        Publication last = before.publication().orElseThrow();
        if (before.epoch() == core.store().transact(tx -> Graphs.epoch(tx, graph.id()))) {
            return new Cleaned(to, sweep(last, before.epoch()), Optional.empty());
        }
        sequence = last.sequence() + 1;
        String folder = unusedName("snapshots", "/");
        Manifest snapshot;
        try {
            snapshot = snapshot(commit(last.head()), folder);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE && e.failure() != Failure.COMMIT_NOT_FOUND) {
                throw e;
            }
            return withdraw("the graph no longer has the published commit " + last.head());
        }
        var next =
                new Publication(
                        last.id(),
                        last.tenant(),
                        sequence,
                        last.renewBy(),
                        last.head(),
                        last.isRelease(),
                        folder,
                        List.of());
        swap(found, snapshot.with(before.settings(), next), false);
        return new Cleaned(to, sweep(next, snapshot.epoch()), Optional.empty());
    }

    /** Deletes the publication's files, and forgets it. */
    Cleaned remove() {
        Cleaned cleaned =
                isOwn(manifest())
                        ? purgeVersions(new Cleaned(to, deleteAll(), Optional.empty()))
                        : leftAlone();
        var _ =
                core.store()
                        .transact(tx -> {
                            var all = new TreeMap<>(states(tx, graph.id().value()));
                            all.remove(to);
                            return STATES.put(tx, graph.id().value(), new States(all));
                        });
        return cleaned;
    }

    /** Whether the graph still publishes here. A restored one does not know its later manifests. */
    private boolean isOwn(Optional<byte[]> found) {
        State state = core.store().transact(tx -> states(tx, graph.id().value())).get(to);
        return state != null
                && found.map(json ->
                                state.manifests().contains(ArchiveFiles.sha256(json))
                                        || parse(json)
                                                .map(each ->
                                                        each.graphId().equals(graph.id().value())
                                                                && each.publication().isPresent())
                                                .orElse(state.mark().isPresent()))
                        .orElse(true);
    }

    private Cleaned leftAlone() {
        return new Cleaned(
                to,
                0,
                Optional.of(
                        "The location no longer has this graph's publication, so its files stay"));
    }

    private Cleaned withdraw(String reason) {
        int files = deleteAll();
        update(old ->
                new State(
                        List.of(),
                        Optional.empty(),
                        Optional.empty(),
                        old.withdrawn().or(() -> Optional.of(reason))));
        return new Cleaned(
                to, files, Optional.of("The publication is withdrawn, because " + reason));
    }

    /** The manifest goes first, so that no reader finds an incomplete publication. */
    private int deleteAll() {
        List<String> names =
                location.list().stream()
                        .map(Location.File::name)
                        .filter(Publisher::isPublished)
                        .sorted(Comparator.comparing(name -> !name.equals(Manifest.FILE)))
                        .toList();
        names.forEach(this::delete);
        return names.size();
    }

    private void delete(String name) {
        steps.progress().check();
        location.delete(name);
    }

    private static Optional<Manifest> parse(byte[] json) {
        try {
            return Optional.of(Manifest.parse(json));
        } catch (HedgerowException _) {
            return Optional.empty();
        }
    }

    /** That of a lost manifest, so that the sweep finds its files. */
    private long lastSequence() {
        return location.list().stream()
                .map(file -> OWN.matcher(file.name()))
                .filter(Matcher::matches)
                .mapToLong(own -> Long.parseLong(own.group(2)))
                .max()
                .orElse(0);
    }

    private void requireOwn(
            Optional<byte[]> found, Optional<Publication> before, boolean replaces) {
        boolean isOccupied =
                found.isEmpty()
                        ? location.list().stream()
                                .anyMatch(file ->
                                        !file.name().startsWith(".")
                                                && !OWN.matcher(file.name()).matches())
                        : before.filter(each -> each.tenant().equals(graph.entry().tenant()))
                                .isEmpty();
        if (isOccupied) {
            throw HedgerowException.of(
                    Failure.ALREADY_EXISTS,
                    "%s contains other files: publish to an empty location".formatted(to));
        }
        if (found.isPresent()
                && !replaces
                && !core.store()
                        .transact(this::state)
                        .manifests()
                        .contains(ArchiveFiles.sha256(found.get()))) {
            throw foreign();
        }
    }

    private HedgerowException foreign() {
        return HedgerowException.of(
                Failure.WRONG_STATE,
                "Cannot publish to %s: another publisher has written its manifest, or this graph was restored since. Publish with --replace to start over"
                        .formatted(to));
    }

    /**
     * The manifest for the present state, whose files are written. It is the earlier one if that
     * will do.
     */
    private Manifest next(Optional<Manifest> before) {
        // The head comes first, so that it is never beyond a release that is pinned meanwhile.
        CommitTimestamp newest = graph.head(Branch.MAIN);
        Optional<Release> release = core.queries().releases().find(graph, Branch.MAIN);
        CommitTimestamp head = release.map(Release::commit).orElse(newest);
        long epoch = core.store().transact(tx -> Graphs.epoch(tx, graph.id()));
        Optional<Publication> last = before.flatMap(Manifest::publication);
        Optional<List<LogFile>> log =
                last.filter(_ -> before.orElseThrow().epoch() == epoch)
                        .flatMap(each -> extended(each, head));
        Optional<Instant> renewBy =
                new Schedules(core.operations())
                        .find(schedule(graph.id().value(), to))
                        .flatMap(each -> each.plan().every())
                        .map(every ->
                                core.store().time().plus(RENEWAL.plus(every).multipliedBy(2)));
        Manifest.Settings settings;
        try (GraphView view = graph.view(new ViewAddress.AtCommit(head))) {
            settings = GraphSettings.forClones(core.engine(), graph.id(), view);
        }
        // A snapshot in an earlier layout lacks what new clones should get.
        boolean isCurrent = log.isPresent() && before.orElseThrow().version() == Manifest.VERSION;
        if (isCurrent
                && before.orElseThrow().settings().equals(settings)
                && last.orElseThrow().head().equals(head.toString())
                && last.get().renewBy().isPresent() == renewBy.isPresent()
                && renewBy.filter(time ->
                                time.isAfter(last.get().renewBy().orElseThrow().plus(RENEWAL)))
                        .isEmpty()) {
            return before.orElseThrow();
        }
        boolean continues = isCurrent && !outgrows(log.orElseThrow(), before.orElseThrow());
        String folder = continues ? last.orElseThrow().folder() : unusedName("snapshots", "/");
        Manifest snapshot = continues ? before.orElseThrow() : snapshot(head, folder);
        List<LogFile> files = log.filter(_ -> snapshot.epoch() == epoch).orElse(List.of());
        return snapshot.with(
                settings,
                new Publication(
                        last.map(Publication::id).orElseGet(new Ids(core.environment())::body),
                        graph.entry().tenant(),
                        sequence,
                        renewBy,
                        head.toString(),
                        release.isPresent(),
                        folder,
                        continues
                                ? files
                                : files.subList(
                                        Math.max(0, files.size() - OVERLAP), files.size())));
    }

    private String unusedName(String folder, String ending) {
        return "%s/%d-%s%s".formatted(folder, sequence, new Ids(core.environment()).body(), ending);
    }

    private static boolean outgrows(List<LogFile> log, Manifest snapshot) {
        long bytes =
                log.reversed().stream()
                        .takeWhile(each -> commit(each.upTo()).isAfter(commit(snapshot.commit())))
                        .mapToLong(each -> each.file().bytes())
                        .sum();
        return log.size() > FILES_MAX
                || bytes
                        > Math.max(
                                LOG_BYTES_MIN,
                                snapshot.files().stream().mapToLong(Manifest.File::bytes).sum());
    }

    private static CommitTimestamp commit(String id) {
        return CommitTimestamp.parse(id).orElseThrow();
    }

    private Manifest snapshot(CommitTimestamp head, String folder) {
        var subject =
                new ExportGraph.Subject(
                        graph.id().value(),
                        head.toString(),
                        Manifest.Format.PARQUET,
                        ResourceAccount.current().owner());
        return export.write(
                subject,
                (name, content) -> location.write(folder + name, content),
                (done, total) -> steps.progress().at(done, total, "rows"));
    }

    /** The log up to a commit; empty if only a snapshot can get there. */
    private Optional<List<LogFile>> extended(Publication last, CommitTimestamp head) {
        CommitTimestamp after = commit(last.head());
        if (!head.isAfter(after)) {
            return Optional.of(last.log()).filter(_ -> head.equals(after));
        }
        return changes(after, head)
                .map(content -> {
                    var log = new ArrayList<>(last.log());
                    if (log.size() >= FILES_MAX) {
                        join(log);
                    }
                    log.add(write(last.head(), head.toString(), content));
                    return log;
                });
    }

    private LogFile write(String after, String upTo, byte[] content) {
        var file = Manifest.File.of(unusedName("log", ".jsonl.gz"), content);
        location.write(file.name(), content);
        return new LogFile(after, upTo, file);
    }

    /**
     * Joins the smallest run of ten files, unless it is large. Concatenated gzip files are one (RFC
     * 1952).
     */
    private void join(List<LogFile> log) {
        ToLongFunction<List<LogFile>> bytes =
                files -> files.stream().mapToLong(each -> each.file().bytes()).sum();
        List<LogFile> run =
                IntStream.range(0, log.size() - 2 * OVERLAP)
                        .mapToObj(first -> log.subList(first, first + OVERLAP))
                        .min(Comparator.comparingLong(bytes))
                        .orElseThrow();
        if (bytes.applyAsLong(run) > JOINED_BYTES_MAX) {
            return;
        }
        var content = new ByteArrayOutputStream();
        for (LogFile each : run) {
            byte[] read =
                    location.find(each.file().name(), (int) each.file().bytes())
                            .orElse(new byte[0]);
            if (!Manifest.File.of(each.file().name(), read).equals(each.file())) {
                // The log then outgrows its limit, and a snapshot replaces the damaged file.
                return;
            }
            content.writeBytes(read);
        }
        LogFile joined = write(run.getFirst().after(), run.getLast().upTo(), content.toByteArray());
        run.clear();
        run.add(joined);
    }

    private Optional<byte[]> changes(CommitTimestamp after, CommitTimestamp head) {
        var content = new ByteArrayOutputStream();
        long bytes = 0;
        try (var out = new GZIPOutputStream(content)) {
            var position = Feed.Position.after(after);
            for (boolean isDone = false; !isDone; ) {
                steps.progress().at(bytes, "bytes");
                Feed.Position from = position;
                Feed page =
                        core.engine()
                                .charged(
                                        ResourceAccount.current().owner(),
                                        () -> graph.feed(Branch.MAIN, from, 1_000, 10_000));
                List<History.Delta> commits =
                        page.parts().stream()
                                .filter(each -> !each.commit().id().isAfter(head))
                                .map(FeedResource::delta)
                                .toList();
                for (History.Delta each : commits) {
                    byte[] line = JsonMapper.shared().writeValueAsBytes(each);
                    bytes += line.length;
                    out.write(line);
                    out.write('\n');
                }
                if (commits.isEmpty()
                        || bytes > RUN_BYTES_MAX
                        || commits.stream().anyMatch(History.Delta::needsSnapshot)) {
                    return Optional.empty();
                }
                position = page.next();
                isDone =
                        commits.getLast().last()
                                && commits.getLast().commit().equals(head.toString());
            }
        } catch (HedgerowException e) {
            if (e.failure() != Failure.HISTORY_GONE) {
                throw e;
            }
            return Optional.empty();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Optional.of(content.toByteArray());
    }

    /**
     * Deletes the files that have been unused for a day, or all unused ones after an erasure or a
     * replacement. Returns their number.
     */
    private int sweep(Publication published, long epoch) {
        var live = new TreeSet<>(published.log().stream().map(each -> each.file().name()).toList());
        live.add(published.folder());
        var now = new Mark(core.store().time(), published.id(), epoch, published.sequence(), live);
        Optional<Mark> last =
                core.store()
                        .transact(this::state)
                        .mark()
                        .filter(each ->
                                each.epoch() == epoch && each.publication().equals(published.id()));
        boolean isDue =
                last.filter(each -> each.time().plus(KEPT).isAfter(core.store().expiryTime()))
                        .isEmpty();
        Mark mark = last.orElse(now);
        int deleted = 0;
        for (Location.File file : isDue ? location.list() : List.<Location.File>of()) {
            Matcher own = OWN.matcher(file.name());
            if (own.matches()
                    && Long.parseLong(own.group(2)) <= mark.sequence()
                    && !mark.live().contains(own.group(1))) {
                delete(file.name());
                deleted++;
            }
        }
        update(old ->
                new State(
                        old.manifests(),
                        Optional.of(isDue ? now : mark),
                        Optional.of(published.head()),
                        Optional.empty()));
        return deleted;
    }
}
