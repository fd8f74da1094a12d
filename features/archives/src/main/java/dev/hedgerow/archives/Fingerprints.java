package dev.hedgerow.archives;

import dev.hedgerow.core.Core;
import dev.hedgerow.graph.Graphs;
import dev.hedgerow.kernel.Digests;
import dev.hedgerow.kernel.GraphId;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Tuple;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;

/**
 * Digests that change whenever the dump of a graph would. They are computed from the stored rows,
 * so no writer has to report a change, and they do not wake the graph.
 */
final class Fingerprints {
    private Fingerprints() {}

    /**
     * Covers commits, branches, tags, erasures and retention. It scans the versions of an awake
     * graph.
     */
    static String ofVersions(Store store, GraphId graph) {
        MessageDigest digest = Digests.sha256();
        KeyRange keys = Graphs.keys(graph);
        try (var now = store.snapshot()) {
            store.catchUp();
            digest.update(
                    Tuple.of(
                                    Store.Scope.find(now, keys)
                                            .flatMap(Store.Scope::retention)
                                            .map(Duration::toMillis)
                                            .orElse(null))
                            .encode());
            for (Store.Version version :
                    Store.Version.withoutDiscarded(store.versions().scan(keys, now.stamp()))) {
                ResourceAccount.current().checkpoint();
                digest.update(
                        Tuple.of(
                                        version.key().bytes(),
                                        version.commit(),
                                        version.value().map(value -> value.length).orElse(-1))
                                .encode());
            }
        }
        return HexFormat.of().formatHex(digest.digest());
    }

    /** Also covers reviews, releases and settings, which stay in the store during hibernation. */
    static String ofDump(Core core, GraphId graph) {
        try (var now = core.store().snapshot()) {
            String versions =
                    Hibernation.SLEEPERS
                            .find(now, graph.value())
                            .map(row -> row.contents().fingerprint())
                            .orElseGet(() -> ofVersions(core.store(), graph));
            MessageDigest digest = Digests.sha256();
            digest.update(HexFormat.of().parseHex(versions));
            for (Graphs.Attachment part : core.engine().parts().attachments()) {
                now.stream(KeyRange.below(part.prefix().apply(graph)))
                        .forEach(row ->
                                digest.update(Tuple.of(row.key().bytes(), row.value()).encode()));
            }
            return HexFormat.of().formatHex(digest.digest());
        }
    }
}
