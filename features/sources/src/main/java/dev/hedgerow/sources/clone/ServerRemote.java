package dev.hedgerow.sources.clone;

import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import dev.hedgerow.operations.State;
import dev.hedgerow.kernel.Failure;
import java.util.HashMap;
import java.util.Optional;
import java.util.List;
import java.nio.file.Path;
import java.util.Objects;
import dev.hedgerow.kernel.CommitTimestamp;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipEntry;
import java.net.URLEncoder;
import dev.hedgerow.egress.Location;
import dev.hedgerow.graph.Counts;
import dev.hedgerow.graph.ClonedGraphs;
import java.io.OutputStream;
import java.io.InputStream;
import java.net.URI;
import dev.hedgerow.core.route.Progress;
import dev.hedgerow.files.Row;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.graph.Branch;
import dev.hedgerow.graph.Graph;
import dev.hedgerow.exports.ExportReader;
import dev.hedgerow.exports.Manifest;

/** An origin on another server, read through its feed and its export. */
final class ServerRemote implements Remote {
/** The commits of a page. */
static final int PAGE = 1_000;

/** A new clone replays at most so many changed rows. */
private static final long REPLAYED_ROWS_MAX = 100_000;

private final String base;
private final Optional<String> token;
private final Downloads downloads;
private @Nullable State state;
private Optional<List<Delta>> ahead = Optional.empty();
private String position = "";
private String newest = "";

ServerRemote(URI address, Optional<String> token, Downloads downloads) {
base = "%s://%s/v1/graphs/%s/".formatted(address.getScheme(), address.getRawAuthority(), URLEncoder.encode(address.getPath().substring(1), StandardCharsets.UTF_8));
this.token = token; this.downloads = downloads;
}

private Untrusted get(String path) {
try (InputStream body = downloads.get(URI.create(base + path), token)) { return downloads.json(body); } catch (IOException e) { throw Downloads.unreachable(e); }
}

/** The first page decides what this pull is to reach. */
private Untrusted feed(String query) {
Untrusted page = get("feed?" + query);
Optional<CommitTimestamp> release = page.find("release").map(Untrusted::commit);
CommitTimestamp head = page.get("head").commit();
newest = head.toString();
var seen = new State(page.get("graph").text(100), page.get("graphId").text(100), page.get("epoch").as(Long.class), release.orElse(head), release.isPresent(), page.find("seed").map(each -> each.text(200)), "", 0);
if (state == null) { state = seen; } else if (!seen.graphId().equals(state.graphId()) || seen.epoch() != state.epoch()) { throw changed(); }
return page;
}

private static HedgerowException changed() { return HedgerowException.of(Failure.TRANSACTION_CONFLICT, "The origin was erased or replaced during the pull: try again"); }

@Override
public State state() {
if (state == null) {
var _ = feed("limit=1&maxRows=1&after=" + log("limit=1").stream().findFirst().orElseThrow(() -> Untrusted.damaged("it has no commits")).get("commit").commit());
}
return Objects.requireNonNull(state);
}

private List<Untrusted> log(String query) { return get("commits?" + query).get("commits").items(); }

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
if (read.isPresent()) { return read.get(); }
Untrusted page = feed("limit=%d&after=%s".formatted(PAGE, URLEncoder.encode(position, StandardCharsets.UTF_8)));
List<Delta> commits = Delta.page(page.get("commits"));
String next = page.get("next").text(100);
if (!commits.isEmpty() && next.equals(position)) { throw Untrusted.damaged("its feed does not advance"); }
position = next;
return commits;
}

private CommitTimestamp start(int depth) {
CommitTimestamp start = state().head();
if (depth == 0 || state().isRelease()) { return start; }
long rows = 0;
int taken = 0;
for (Untrusted commit : log("limit=" + Math.min(PAGE, depth + 1))) {
if (rows > REPLAYED_ROWS_MAX || taken++ > depth || !commit.get("readable").as(Boolean.class)) { break; }
start = commit.get("commit").commit().min(start);
for (Object type : commit.get("counts").members().values()) {
rows += new Untrusted(type).members().values().stream().mapToLong(count -> new Untrusted(count).as(Long.class)).sum();
}
}
return start;
}

@Override
public ExportReader snapshot(int depth) {
position = start(depth).toString();
ahead = Optional.empty();
var files = new HashMap<String, Path>();
try (var zip = new ZipInputStream(downloads.get(URI.create(base + "export?format=parquet&at=" + position), token), StandardCharsets.ISO_8859_1)) {
for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
String name = entry.getName();
if (entry.getMethod() != ZipEntry.STORED || files.size() == Location.FILES_MAX || name.length() > 300 || files.containsKey(name)) { throw Untrusted.damaged("its export is not that of a Hedgerow server"); }
if (name.equals(Manifest.FILE)) { return verified(Manifest.parse(downloads.read(zip)), files); }
files.put(name, downloads.save(zip, entry.getSize()));
}
throw Untrusted.damaged("its export has failed or was cut");
} catch (IOException e) { throw Downloads.unreachable(e); }
}

private ExportReader verified(Manifest manifest, Map<String, Path> files) {
if (!manifest.graphId().equals(state().graphId()) || manifest.epoch() != state().epoch() || !manifest.commit().equals(position)) { throw changed(); }
return new ExportReader(manifest, file -> Optional.ofNullable(files.get(file.name())).orElseThrow(() -> Manifest.damaged(file.name(), "it is missing")));
}
}
