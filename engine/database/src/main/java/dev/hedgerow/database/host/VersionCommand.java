package dev.hedgerow.database.host;

import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.graph.Commit;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.graph.GraphView;
import dev.hedgerow.graph.MergeConflict;
import dev.hedgerow.graph.MergeOutcome;
import dev.hedgerow.graph.MergePreview;
import dev.hedgerow.graph.MergeRequest;
import dev.hedgerow.graph.ViewAddress;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A call of a procedure that changes branches. A driver can repeat it, so a second run changes
 * nothing more.
 */
final class VersionCommand {
    private final Engine engine;
    private final Commands.Call call;
    private final Command.Call command;
    private final Graph graph;
    private final VersionControl versions;
    private final String actor;
    private final String branch;

    /**
     * @throws HedgerowException INVALID_REQUEST for a session on a commit or time
     */
    VersionCommand(Engine engine, Commands.Call call, Command.Call command) {
        this.engine = engine;
        this.call = call;
        this.command = command;
        this.graph = call.graph();
        this.versions = call.access().versionControl(graph);
        this.actor = call.access().origin().actor();
        if (!(call.at() instanceof ViewAddress.Head(String name))) {
            throw invalid(
                    "The session must be on a branch, but '%s' is not a branch. Call the procedure on a branch."
                            .formatted(call.at()));
        }
        this.branch = name;
    }

    /** Executes the call, and returns the columns that the statement has selected. */
    List<@Nullable Object> execute(MergeRequest.Progress progress) {
        if (!call.mayWrite() && !(command.procedure().equals("hedgerow.merge") && isPreview())) {
            throw Commands.readOnly();
        }
        Map<String, Object> row =
                switch (command.procedure()) {
                    case "hedgerow.branch.create" -> createBranch();
                    case "hedgerow.tag.create" -> createTag();
                    case "hedgerow.merge" -> merge(progress);
                    case "hedgerow.revert" -> revert(progress);
                    default -> throw new IllegalArgumentException(command.procedure());
                };
        return command.columns().values().stream().<@Nullable Object>map(row::get).toList();
    }

    private Map<String, Object> createBranch() {
        allowOnly("from", "ttl", "deleteOnMerge");
        String name = command.subject();
        ViewAddress from = view("from");
        var lifetime =
                new VersionControl.Lifetime(
                        option(Number.class, "ttl", "a number of seconds").map(this::seconds),
                        option(Boolean.class, "deleteOnMerge", "true or false"));
        boolean isNew = graph.findBranch(name).isEmpty();
        versions.createBranch(
                name,
                from,
                lifetime,
                existing ->
                        existing.actor().equals(actor)
                                && !graph.head(name).isAfter(existing.fork())
                                && ((from instanceof ViewAddress.Head(String parent)
                                                && existing.parent().equals(Optional.of(parent)))
                                        || commit(from).equals(graph.head(name))));
        return Map.of("name", name, "head", graph.head(name).toString(), "created", isNew);
    }

    /** JavaScript sends every number as a float. */
    private int seconds(Number ttl) {
        if (ttl.doubleValue() != ttl.intValue()) {
            throw invalid("'ttl' must be an integer number of seconds.");
        }
        return ttl.intValue();
    }

    private Map<String, Object> createTag() {
        allowOnly("at");
        String name = command.subject();
        ViewAddress at = view("at");
        boolean isNew = true;
        try {
            versions.createTag(name, at);
        } catch (HedgerowException e) {
            if (e.failure() != Failure.ALREADY_EXISTS
                    || graph.findBranch(name).isPresent()
                    || !graph.tag(name).commit().equals(commit(at))) {
                throw e;
            }
            isNew = false;
        }
        return Map.of(
                "name", name, "commit", graph.tag(name).commit().toString(), "created", isNew);
    }

    private Map<String, Object> merge(MergeRequest.Progress progress) {
        allowOnly("into", "message", "reason", "ifFrom", "dryRun");
        String reason = CheckResult.reason(text("reason"));
        String into = text("into").orElse(branch);
        if (into.equals(command.subject())) {
            throw invalid(
                    "'%s' cannot be merged into itself. Name the target, as in {into: 'main'}."
                            .formatted(into));
        }
        Optional<CommitTimestamp> ifFrom =
                text("ifFrom")
                        .map(id ->
                                CommitTimestamp.parse(id)
                                        .orElseThrow(
                                                () -> invalid("'ifFrom' must be a commit id.")));
        MergeRequest request =
                MergeRequest.of(command.subject(), into, actor)
                        .message(CheckResult.withReason(text("message").orElse(""), reason))
                        .ifHeads(new MergeRequest.Heads(ifFrom, Optional.empty()));
        return isPreview()
                ? preview(request)
                : row(versions.merge(request, reason, progress), "merged");
    }

    private Map<String, Object> revert(MergeRequest.Progress progress) {
        allowOnly("reason");
        String reason = CheckResult.reason(text("reason"));
        MergeRequest request =
                MergeRequest.of(command.subject(), branch, actor)
                        .source(MergeRequest.Source.REVERT)
                        .message(CheckResult.withReason("", reason));
        return row(versions.merge(request, reason, progress), "reverted");
    }

    private boolean isPreview() {
        return option(Boolean.class, "dryRun", "true or false").orElse(false);
    }

    private Map<String, Object> preview(MergeRequest request) {
        allowOnly("into", "ifFrom", "dryRun");
        versions.checkPreview();
        var page =
                new MergePreview.Page(
                        Commit.Difference.Selection.first(0),
                        MergeConflict.LISTED_MAX,
                        Optional.empty());
        MergePreview preview =
                engine.preview(
                        call.access().origin(),
                        call.access().account(),
                        graph,
                        () -> graph.previewMerge(request, page));
        if (!request.ifHeads().from().orElse(preview.from()).equals(preview.from())) {
            throw new MergeOutcome.HeadMoved(request.from(), preview.from()).failure();
        }
        if (!preview.violations().isEmpty()) {
            throw new MergeOutcome.Rejected(preview.violations(), preview.violations().size())
                    .failure();
        }
        return Map.of(
                "outcome",
                preview.inConflict() > 0 ? "conflicts" : "mergeable",
                "commit",
                preview.from().toString(),
                "conflicts",
                ids(preview.conflicts()));
    }

    private static Map<String, Object> row(VersionControl.Result result, String done) {
        var row = new HashMap<String, Object>(Map.of("outcome", "review", "conflicts", List.of()));
        result.review().ifPresent(id -> row.put("review", id));
        result.outcome()
                .ifPresent(outcome ->
                        row.putAll(
                                switch (outcome) {
                                    case MergeOutcome.Merged merged ->
                                            Map.of(
                                                    "outcome",
                                                    done,
                                                    "commit",
                                                    merged.commit().toString());
                                    case MergeOutcome.UpToDate(CommitTimestamp head) ->
                                            Map.of(
                                                    "outcome",
                                                    "unchanged",
                                                    "commit",
                                                    head.toString());
                                    case MergeOutcome.Conflicts(List<MergeConflict> conflicts, _) ->
                                            Map.of(
                                                    "outcome",
                                                    result.review().isPresent()
                                                            ? "review"
                                                            : "conflicts",
                                                    "conflicts",
                                                    ids(conflicts));
                                    case MergeOutcome.Rejected rejected -> throw rejected.failure();
                                    case MergeOutcome.HeadMoved moved -> throw moved.failure();
                                }));
        return row;
    }

    private static List<String> ids(List<MergeConflict> conflicts) {
        return conflicts.stream().map(MergeConflict::id).toList();
    }

    private ViewAddress view(String option) {
        return text(option).map(ViewAddress::parse).orElse(call.at());
    }

    private CommitTimestamp commit(ViewAddress at) {
        try (GraphView view = graph.view(at)) {
            return view.commit();
        }
    }

    private Optional<String> text(String name) {
        return option(String.class, name, "a string");
    }

    private <T> Optional<T> option(Class<T> type, String name, String expected) {
        Object value = command.options().get(name);
        if (value != null && !type.isInstance(value)) {
            throw invalid("'%s' must be %s.".formatted(name, expected));
        }
        return Optional.ofNullable(value).map(type::cast);
    }

    private void allowOnly(String... known) {
        for (String name : command.options().keySet()) {
            if (!List.of(known).contains(name)) {
                throw invalid(
                        "Unsupported option '%.60s', expected one of %s."
                                .formatted(name, List.of(known)));
            }
        }
    }

    private HedgerowException invalid(String sentence) {
        return HedgerowException.of(Failure.INVALID_REQUEST, command.procedure() + ": " + sentence);
    }
}
