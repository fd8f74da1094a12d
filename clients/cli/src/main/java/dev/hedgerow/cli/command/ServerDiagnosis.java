package dev.hedgerow.cli.command;

import com.fasterxml.jackson.annotation.JsonValue;
import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.ArchiveEndpoints;
import dev.hedgerow.api.Cluster;
import dev.hedgerow.api.ClusterEndpoints;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Operation;
import dev.hedgerow.api.Release.Freshness;
import dev.hedgerow.api.ServerEndpoints;
import dev.hedgerow.api.ServerStatus;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.api.SourceEndpoints.ListSourcesRequest;
import dev.hedgerow.api.Token;
import dev.hedgerow.api.Volume;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.Versions;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.kernel.ShellWords;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** The checks of {@code doctor}. If the server does not answer, the other checks are skipped. */
final class ServerDiagnosis {
    private static final String SEE_LOG = "see the server log, under logs/ in its data directory";
    private static final String START_MEMBERS =
            "start the other members; if the majority is lost: hedgerow cluster recover --help";

    private static final int RECENT = 50;
    private static final double LITTLE_ROOM = 0.1;
    private static final long LITTLE_BYTES = 1_000_000_000;
    private static final long LONG_LAG_MS = 60_000;

    /** The store follows a wall clock that is ahead by at most this much. */
    private static final long CLOCK_OFFSET_MS = 10_000;

    private static final long ENTRIES_BEHIND = 1_000;

    private final Session session;
    private final List<CheckResult> findings = new ArrayList<>();

    ServerDiagnosis(Session session) {
        this.session = session;
    }

    /** The severity of a result. */
    enum State {
        GOOD,
        WARNING,
        BAD;

        @JsonValue
        String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The result of one check.
     *
     * @param todo what the user can do; empty when nothing is wrong
     */
    record CheckResult(String check, State state, String found, String todo) {}

    List<CheckResult> findings() {
        HedgerowClient server = session.server();
        ServerStatus.Version version = server.call(ServerEndpoints.VERSION);
        good("server", "%s answers, %s".formatted(server.address().url(), version.version()));
        version(version);
        if (ready(server) && access(server)) {
            cluster(server);
            acrossCells("graphs", () -> graphs(server));
            acrossCells("sources", () -> sources(server));
            operations(server);
            volumes(server);
            archive(server);
        }
        return findings;
    }

    /** Checks each source, and reports a database's warning once for all its graphs. */
    private void sources(HedgerowClient server) {
        var graphs = new LinkedHashMap<List<String>, List<String>>();
        for (Source.Page page :
                server.pages(
                        SourceEndpoints.LIST_SOURCES,
                        each -> new ListSourcesRequest(Optional.empty(), each))) {
            for (Source source : page.sources()) {
                source(source);
                source.warnings()
                        .forEach(warning ->
                                graphs.computeIfAbsent(
                                                List.of(source.address(), warning),
                                                _ -> new ArrayList<>())
                                        .add(source.graph()));
            }
        }
        graphs.forEach((warning, names) ->
                warn(
                        "source",
                        "%s%s: %s"
                                .formatted(
                                        names.getFirst(),
                                        names.size() == 1
                                                ? ""
                                                : " and %,d more".formatted(names.size() - 1),
                                        warning.getLast()),
                        session.command("source show", names.getFirst())));
    }

    private void source(Source source) {
        long retained = source.log().map(Source.Log::retainedBytes).orElse(0L);
        source.behind()
                .ifPresent(behind ->
                        warn(
                                "source",
                                "%s is behind its source: %s%s"
                                        .formatted(
                                                source.graph(),
                                                behind.reason(),
                                                retained == 0
                                                        ? ""
                                                        : "; the database keeps %s of its log"
                                                                .formatted(
                                                                        TextFormat.bytes(
                                                                                retained))),
                                session.command("source show", source.graph())));
    }

    private void good(String check, String found) {
        findings.add(new CheckResult(check, State.GOOD, found, ""));
    }

    private void warn(String check, String found, String todo) {
        findings.add(new CheckResult(check, State.WARNING, found, todo));
    }

    private void bad(String check, String found, String todo) {
        findings.add(new CheckResult(check, State.BAD, found, todo));
    }

    private void version(ServerStatus.Version version) {
        if (version.version().equals(Versions.own())) {
            good("version", "CLI and server are " + version.version());
        } else {
            warn(
                    "version",
                    "the CLI version is %s, but the server version is %s"
                            .formatted(Versions.own(), version.version()),
                    "install the same version for both");
        }
    }

    /** Returns false if the server cannot answer the other checks. */
    private boolean ready(HedgerowClient server) {
        try {
            server.call(ServerEndpoints.READINESS);
            good("ready", "it accepts requests");
            return true;
        } catch (ClientException e) {
            if (e.violations().isEmpty()) {
                bad("ready", e.detail(), SEE_LOG);
            }
            e.violations()
                    .forEach(failed ->
                            bad(
                                    failed.place(),
                                    failed.problem(),
                                    failed.place().equals("cluster") ? START_MEMBERS : SEE_LOG));
            return e.violations().stream().allMatch(failed -> failed.place().equals("writes"));
        }
    }

    private void cluster(HedgerowClient server) {
        List<Cluster.Group> groups;
        try {
            groups = server.call(ClusterEndpoints.LIST_RANGES).groups();
        } catch (ClientException e) {
            if (e.failure().equals(Optional.of(Failure.WRONG_STATE))) {
                good("cluster", "standalone server");
            } else if (e.kind() == Failure.Kind.NOT_ALLOWED) {
                good("cluster", "not checked: this token sees only some graphs");
            } else {
                bad("cluster", e.detail(), START_MEMBERS);
            }
            return;
        }
        List<Cluster.Replica> members = groups.getFirst().replicas();
        int before = findings.size();
        members.forEach(member -> member(member, groups));
        long voters = members.stream().filter(member -> !member.role().equals("learner")).count();
        if (voters < 3) {
            warn(
                    "cluster",
                    TextFormat.plural(voters, "voting member")
                            + ": the loss of one stops the cluster",
                    "add more servers: hedgerow cluster token");
        }
        if (findings.size() == before) {
            good(
                    "cluster",
                    "%d members answer, %d vote, and their clocks agree"
                            .formatted(members.size(), voters));
        }
    }

    private void member(Cluster.Replica member, List<Cluster.Group> groups) {
        String check = "member " + member.address();
        if (member.behind().isEmpty()) {
            bad(
                    check,
                    "it does not answer, or its disk hangs",
                    "start it, or replace it: "
                            + ShellWords.of("hedgerow cluster remove", member.member()));
            return;
        }
        long offset = member.clockOffsetMillis().orElse(0L);
        if (Math.abs(offset) > CLOCK_OFFSET_MS) {
            bad(
                    check,
                    "its clock is %s %s the cluster's time"
                            .formatted(
                                    TextFormat.duration(Duration.ofMillis(Math.abs(offset))),
                                    offset > 0 ? "ahead of" : "behind"),
                    "correct the clock of that machine");
        }
        long behind =
                groups.stream()
                        .flatMap(group -> group.replicas().stream())
                        .filter(replica -> replica.member().equals(member.member()))
                        .mapToLong(replica -> replica.behind().orElse(0L))
                        .sum();
        if (behind > ENTRIES_BEHIND) {
            warn(check, "%,d log entries behind".formatted(behind), "check its disk and its load");
        }
    }

    /** Checks whether there is a token for the other checks. */
    private boolean access(HedgerowClient server) {
        try {
            Token.Self self = server.call(AccessEndpoints.SHOW_OWN_TOKEN);
            good(
                    "token",
                    "%s, to %s %s"
                            .formatted(
                                    self.name(),
                                    self.right(),
                                    TokenCommands.scope(
                                            self.graphs(),
                                            self.branches(),
                                            self.queries(),
                                            self.memoryOnly(),
                                            self.scope())));
            return true;
        } catch (ClientException e) {
            bad("token", e.detail(), "set HEDGEROW_TOKEN, or run on the server's machine");
            return false;
        }
    }

    private void graphs(HedgerowClient server) {
        Graph.Page page = server.graphs().whole(Optional.empty());
        List<Graph> graphs = page.graphs();
        int before = findings.size();
        page.offline()
                .ifPresent(offline ->
                        bad(
                                "graphs",
                                GraphStatusFormat.offline(offline),
                                "start the servers of these cells, or 'hedgerow fleet instance replace' one on a volume; see 'hedgerow fleet cell list'"));
        for (Graph graph : graphs) {
            graph.freshness().ifPresent(fresh -> graph(graph.name(), fresh));
        }
        if (findings.size() == before) {
            String found = TextFormat.plural(graphs.size(), "graph") + ", all in order";
            good("graphs", graphs.isEmpty() ? "there are none" : found);
        }
    }

    /** Checks the release. A pinned release is a choice, but one that is old may be forgotten. */
    private void graph(String name, Freshness freshness) {
        if (freshness.lagMs() > LONG_LAG_MS) {
            warn(
                    "graph " + name,
                    "readers see a pinned release, %s behind, the oldest %s old"
                            .formatted(
                                    TextFormat.plural(freshness.commits(), "commit"),
                                    TextFormat.duration(Duration.ofMillis(freshness.lagMs()))),
                    session.command("release promote", name) + ", or release follow");
        }
    }

    private void operations(HedgerowClient server) {
        List<Operation> recent =
                server.operations()
                        .list(
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(RECENT),
                                Optional.empty())
                        .operations();
        List<Operation> failed =
                recent.stream()
                        // the caller of a request has got its failure
                        .filter(o -> !o.attached())
                        .filter(o -> o.state().equals("failed") || o.state().equals("expired"))
                        .filter(o ->
                                recent.stream()
                                        .takeWhile(later -> !later.equals(o))
                                        .noneMatch(later -> repairs(later, o)))
                        .toList();
        if (failed.isEmpty()) {
            String found = "none of the newest %d needs attention".formatted(recent.size());
            good("operations", recent.isEmpty() ? "there are none" : found);
        }
        for (Operation operation : failed) {
            warn(
                    "operation " + operation.kind(),
                    operation
                            .failure()
                            .map(Operation.OperationError::detail)
                            .orElse(operation.state()),
                    session.command("operation show", operation.id()));
        }
    }

    /** The backups of two cells differ only in the cell that runs them. */
    private static boolean repairs(Operation later, Operation failed) {
        return later.succeeded()
                && later.kind().equals(failed.kind())
                && later.tenant().equals(failed.tenant())
                && later.targets().equals(failed.targets())
                && Objects.equals(later.request(), failed.request())
                && new OperationId(later.id()).cell() == new OperationId(failed.id()).cell();
    }

    private void volumes(HedgerowClient server) {
        List<Volume> volumes;
        try {
            volumes =
                    server.pages(FleetEndpoints.LIST_VOLUMES, page -> page).stream()
                            .flatMap(page -> page.volumes().stream())
                            .toList();
        } catch (ClientException e) {
            if (e.kind() == Failure.Kind.NOT_ALLOWED) {
                good("volumes", "not checked: this token sees only some graphs");
            } else {
                warn("volumes", e.detail(), "");
            }
            return;
        }
        for (Volume volume : volumes) {
            // the volume of a removed member
            if (!volume.state().equals("retired")) {
                volume(volume);
            }
        }
    }

    private void volume(Volume volume) {
        String check = "volume";
        long free = volume.sizeBytes().orElse(0L) - volume.usedBytes().orElse(0L);
        String room =
                "%s: %s of %s free, %d of %d graphs"
                        .formatted(
                                volume.id(),
                                TextFormat.bytes(free),
                                TextFormat.bytes(volume.sizeBytes().orElse(0L)),
                                volume.graphs(),
                                volume.slots());
        if (!volume.state().equals("attached")) {
            bad(check, volume.id() + " is " + volume.state(), "see the server log");
        } else if (free < LITTLE_BYTES || free < volume.sizeBytes().orElse(0L) * LITTLE_ROOM) {
            warn(check, room, "free disk space, or delete graphs");
        } else {
            good(check, room);
        }
    }

    private void archive(HedgerowClient server) {
        ServerStatus.Archive archive;
        try {
            archive = server.call(ArchiveEndpoints.CHECK_ARCHIVE);
        } catch (ClientException e) {
            if (e.kind() != Failure.Kind.NOT_ALLOWED) {
                warn("archive", e.detail(), SEE_LOG);
            }
            return;
        }
        archive.problems()
                .forEach(problem -> bad("archive", problem, "run doctor again after the repair"));
        List<String> missing =
                archive.neededKeys().stream().filter(key -> !archive.keys().contains(key)).toList();
        if (!missing.isEmpty()) {
            bad(
                    "archive",
                    "the server lacks the keys " + String.join(", ", missing),
                    "add them to its archive-key-file, and restart it");
        }
        if (archive.plaintext() && !archive.keys().isEmpty()) {
            warn(
                    "archive",
                    "some archives were written before encryption was enabled",
                    "keep archive-plaintext until their backups have expired, and their graphs have woken");
        }
        if (archive.location().isPresent() && archive.problems().isEmpty() && missing.isEmpty()) {
            good(
                    "archive",
                    "%s is readable, %s%s"
                            .formatted(
                                    archive.location().get(),
                                    archive.keys().isEmpty()
                                            ? "and not encrypted"
                                            : "new archives use the key %s; needed keys: %s"
                                                    .formatted(
                                                            archive.keys().getFirst(),
                                                            archive.neededKeys().isEmpty()
                                                                    ? "none"
                                                                    : String.join(
                                                                            ", ",
                                                                            archive.neededKeys())),
                                    archive.skipped() == 0
                                            ? ""
                                            : "; %d of %d checks skipped at the time limit"
                                                    .formatted(
                                                            archive.skipped(),
                                                            archive.checked()
                                                                    + archive.skipped())));
        }
    }

    /** A silent cell is a finding, and does not end the diagnosis. */
    private void acrossCells(String check, Runnable look) {
        try {
            look.run();
        } catch (ClientException e) {
            if (e.kind() != Failure.Kind.UNAVAILABLE) {
                throw e;
            }
            bad(check, e.detail(), "start the servers of that cell");
        }
    }
}
