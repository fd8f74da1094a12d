package dev.hedgerow.sources.clone;

import dev.hedgerow.api.Endpoint;
import dev.hedgerow.api.RequestFormat;
import dev.hedgerow.api.Source;
import dev.hedgerow.api.SourceEndpoints;
import dev.hedgerow.api.SourceEndpoints.ReceivePushRequest;
import dev.hedgerow.egress.Location;
import dev.hedgerow.egress.OutboundCall;
import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.Manifest;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.operations.State;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.jspecify.annotations.Nullable;

/** An origin on another server, read through its feed and its export. */
final class ServerRemote implements Remote {
    /** The commits of a page. */
    static final int PAGE = 1_000;

    /** A new clone replays at most so many changed rows. */
    private static final long REPLAYED_ROWS_MAX = 100_000;

    private static final Duration WRITE_MAX = Duration.ofMinutes(10);
    private static final Set<Failure> REJECTIONS =
            Set.of(
                    Failure.FORBIDDEN,
                    Failure.ALREADY_EXISTS,
                    Failure.MERGE_CONFLICT,
                    Failure.ROWS_INVALID,
                    Failure.SCHEMA_INVALID,
                    Failure.WRONG_STATE);

    private final String base;
    private final Optional<String> token;
    private final Downloads downloads;
    private @Nullable State state;
    private Optional<List<Delta>> ahead = Optional.empty();
    private String position = "";
    private String newest = "";

    ServerRemote(URI address, Optional<String> token, Downloads downloads) {
        base =
                "%s://%s/v1/graphs/%s/"
                        .formatted(
                                address.getScheme(),
                                address.getRawAuthority(),
                                URLEncoder.encode(
                                        address.getPath().substring(1), StandardCharsets.UTF_8));
        this.token = token;
        this.downloads = downloads;
    }

    /** A request that the origin has rejected, so that a repetition would fail too. */
    static boolean isRejection(HedgerowException e) {
        return REJECTIONS.contains(e.failure());
    }

    /**
     * Sends the patches of a push.
     *
     * @param key makes a repetition return the first response
     */
    Source.Received push(ReceivePushRequest request, String key, byte[] patches) {
        var endpoint = SourceEndpoints.RECEIVE_PUSH;
        URI url = URI.create(base).resolve(new RequestFormat<>(endpoint).encode(request).target());
        var headers = new TreeMap<>(Map.of("Content-Type", Endpoint.LINES, "Idempotency-Key", key));
        token.ifPresent(each -> headers.put("Authorization", "Bearer " + each));
        try (OutboundCall call = downloads.call(url, WRITE_MAX)) {
            int status = call.send(endpoint.method(), url, headers, patches);
            Untrusted answer = downloads.json(call.body());
            if (status >= 300) {
                throw rejection(status, answer);
            }
            return new Source.Received(
                    answer.get("review").word(),
                    answer.get("state").word(),
                    answer.find("commit").map(each -> each.commit().toString()));
        } catch (IOException e) {
            throw Downloads.unreachable(e);
        }
    }

    /** Quotes the origin's problem, which has answered as a Hedgerow server before. */
    private static HedgerowException rejection(int status, Untrusted problem) {
        String code = problem.get("code").text(40);
        var reasons = new ArrayList<String>();
        problem.find("detail")
                .or(() -> problem.find("message"))
                .ifPresent(each -> reasons.add(each.as(String.class)));
        Map.of("violations", "problem", "conflicts", "id")
                .forEach((list, text) ->
                        problem.find(list).stream()
                                .flatMap(each -> each.items().stream())
                                .limit(3)
                                .forEach(each -> reasons.add(each.get(text).as(String.class))));
        Failure failure =
                status == 401
                                || code.equals(Failure.LOCKED.code())
                                || status == 408
                                || status == 429
                                || status >= 500
                        ? Failure.INPUT_OUTPUT
                        : REJECTIONS.stream()
                                .filter(each -> each.code().equals(code))
                                .findAny()
                                .orElse(Failure.WRONG_STATE);
        String advice =
                switch (code) {
                    case "merge_conflict" ->
                            ". Someone has changed these rows in the review."
                                    + " Make your rows match, or start a new review with --replace";
                    case "history_gone", "commit_not_found" ->
                            ". Pull, merge main into your branch, and push with --replace";
                    case "already_exists" -> " (--as)";
                    default -> "";
                };
        return HedgerowException.of(
                failure,
                "The origin has rejected the push: %.2000s%s"
                        .formatted(
                                String.join("; ", reasons)
                                        .replaceAll("\\p{C}", " ")
                                        .replaceFirst("\\.$", ""),
                                advice));
    }

    boolean isMerged(String review) {
        return get("reviews/" + review).get("state").word().equals("merged");
    }

    /** The page of a review in the origin's console. */
    String link(String review) {
        return base.replaceFirst("/v1/graphs/", "/g/") + "reviews/" + review;
    }

    private Untrusted get(String path) {
        try (InputStream body = downloads.get(URI.create(base + path), token)) {
            return downloads.json(body);
        } catch (IOException e) {
            throw Downloads.unreachable(e);
        }
    }

    /** The first page decides what this pull is to reach. */
    private Untrusted feed(String query) {
        Untrusted page = get("feed?" + query);
        Optional<CommitTimestamp> release = page.find("release").map(Untrusted::commit);
        CommitTimestamp head = page.get("head").commit();
        newest = head.toString();
        var seen =
                new State(
                        page.get("graph").text(100),
                        page.get("graphId").text(100),
                        page.get("epoch").as(Long.class),
                        release.orElse(head),
                        release.isPresent(),
                        page.find("seed").map(each -> each.text(200)),
                        "",
                        0,
                        settings(page));
        if (state == null) {
            state = seen;
        } else if (!seen.graphId().equals(state.graphId()) || seen.epoch() != state.epoch()) {
            throw changed();
        }
        return page;
    }

    private static Manifest.Settings settings(Untrusted page) {
        if (page.find("captions").isEmpty()) {
            // The origin runs an older release, which sends no settings.
            return Manifest.Settings.NONE;
        }
        var captions = new TreeMap<String, String>();
        page.get("captions")
                .members()
                .forEach((label, property) ->
                        captions.put(label, new Untrusted(property).as(String.class)));
        return new Manifest.Settings(
                captions,
                page.get("datasets").items().stream().map(each -> each.as(String.class)).toList(),
                page.find("hidden").stream()
                        .flatMap(all -> all.items().stream())
                        .map(each -> each.as(String.class))
                        .toList());
    }

    private static HedgerowException changed() {
        return HedgerowException.of(
                Failure.TRANSACTION_CONFLICT,
                "The origin was erased or replaced during the pull: try again");
    }

    @Override
    public State state() {
        if (state == null) {
            var _ =
                    feed(
                            "limit=1&maxRows=1&after="
                                    + log("limit=1").stream()
                                            .findFirst()
                                            .orElseThrow(
                                                    () -> Untrusted.damaged("it has no commits"))
                                            .get("commit")
                                            .commit());
        }
        return Objects.requireNonNull(state);
    }

    private List<Untrusted> log(String query) {
        return get("log?" + query).get("commits").items();
    }

    /** Waits for a commit after one. Returns the newest commit, also beyond a release. */
    String await(String after, Duration max) {
        var _ = feed("limit=1&maxRows=1&waitMs=%d&after=%s".formatted(max.toMillis(), after));
        return newest;
    }

    @Override
    public Way seek(Clone.Checkpoint from) {
        position = from.commit().toString();
        try {
            ahead = Optional.of(nextPage());
            return Way.LOG;
        } catch (HedgerowException e) {
            return switch (e.failure()) {
                case COMMIT_NOT_FOUND -> Way.DIVERGED;
                case HISTORY_GONE -> Way.SNAPSHOT;
                default -> throw e;
            };
        }
    }

    @Override
    public List<Delta> nextPage() {
        Optional<List<Delta>> read = ahead;
        ahead = Optional.empty();
        if (read.isPresent()) {
            return read.get();
        }
        Untrusted page =
                feed(
                        "limit=%d&after=%s"
                                .formatted(
                                        PAGE, URLEncoder.encode(position, StandardCharsets.UTF_8)));
        List<Delta> commits = page.get("commits").items().stream().map(Delta::of).toList();
        String next = page.get("next").text(100);
        if (!commits.isEmpty() && next.equals(position)) {
            throw Untrusted.damaged("its feed does not advance");
        }
        position = next;
        return commits;
    }

    private CommitTimestamp start(int depth) {
        CommitTimestamp start = state().head();
        if (depth == 0 || state().isRelease()) {
            return start;
        }
        long rows = 0;
        int taken = 0;
        for (Untrusted commit : log("limit=" + Math.min(PAGE, depth + 1))) {
            if (rows > REPLAYED_ROWS_MAX
                    || taken++ > depth
                    || !commit.get("readable").as(Boolean.class)) {
                break;
            }
            start = commit.get("commit").commit().min(start);
            for (Object type : commit.get("counts").members().values()) {
                rows +=
                        new Untrusted(type)
                                .members().values().stream()
                                        .mapToLong(count -> new Untrusted(count).as(Long.class))
                                        .sum();
            }
        }
        return start;
    }

    @Override
    public ExportReader snapshot(int depth) {
        position = start(depth).toString();
        ahead = Optional.empty();
        var files = new HashMap<String, Path>();
        try (var zip =
                new ZipInputStream(
                        downloads.get(
                                URI.create(base + "export?format=parquet&at=" + position), token),
                        StandardCharsets.ISO_8859_1)) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                String name = entry.getName();
                if (entry.getMethod() != ZipEntry.STORED
                        || files.size() == Location.FILES_MAX
                        || name.length() > 300
                        || files.containsKey(name)) {
                    throw Untrusted.foreign("its export did not come from a Hedgerow server");
                }
                if (name.equals(Manifest.FILE)) {
                    return verified(Manifest.parse(downloads.read(zip)), files);
                }
                files.put(name, downloads.save(zip, entry.getSize()));
            }
            throw Untrusted.unreadable(
                    "its export failed or was truncated",
                    "Try again, and check the origin's log if it keeps failing");
        } catch (IOException e) {
            throw Downloads.unreachable(e);
        }
    }

    private ExportReader verified(Manifest manifest, Map<String, Path> files) {
        if (!manifest.graphId().equals(state().graphId())
                || manifest.epoch() != state().epoch()
                || !manifest.commit().equals(position)) {
            throw changed();
        }
        return new ExportReader(
                manifest,
                file ->
                        Optional.ofNullable(files.get(file.name()))
                                .orElseThrow(() -> Manifest.damaged(file.name(), "it is missing")));
    }
}
