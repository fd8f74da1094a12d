package dev.hedgerow.cluster;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.raft.GroupMember;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Settings that each member applies to shared data, such as quotas. If they differ, the answer to a
 * request depends on the server that gets it. That is no error, because it happens in every rolling
 * restart that changes one.
 */
record MemberSettings(Map<String, String> values) {

    private static final String SERVICE = "settings";
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    MemberSettings {
        values = Map.copyOf(values);
    }

    void serve(PeerTransport transport) {
        transport.serve(SERVICE, (_, _) -> Json.write(this));
    }

    /** One sentence for each value that differs on the member; empty if it does not answer. */
    List<String> differences(GroupMember member, PeerTransport transport) {
        Map<String, String> other;
        try {
            other =
                    Json.read(
                                    transport.request(
                                            member.member(), SERVICE, new byte[0], TIMEOUT),
                                    MemberSettings.class)
                            .values();
        } catch (HedgerowException _) {
            // it compares them at its own start
            return List.of();
        }
        return values.keySet().stream()
                .sorted()
                .filter(key -> !Objects.equals(values.get(key), other.get(key)))
                .map(key ->
                        "%s is %s here and %s on the member at %s"
                                .formatted(key, values.get(key), other.get(key), member.address()))
                .toList();
    }
}
