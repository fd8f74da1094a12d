package dev.hedgerow.cluster.upkeep;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.kernel.InstanceId;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import tools.jackson.databind.json.JsonMapper;

/**
 * The addresses of members that have moved; they override those in the Raft configuration.
 *
 * <p>A member that has moved can be needed for a majority, so addresses cannot go through the log.
 * They spread by push-pull anti-entropy (Demers et al., PODC 1987): only a member raises the
 * version of its own entry, and the highest one wins. A wrong address is harmless, because
 * certificates identify members. Thread-safe.
 */
public final class AddressBook {
    private static final String SERVICE = "addresses";
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final JsonFile<Entries> file;
    private final ReentrantLock lock = new ReentrantLock();
    private final Map<InstanceId, Entries> confirmed = new ConcurrentHashMap<>();
    private volatile Entries entries;

    record Entry(long version, String address) {}

    record Entries(Map<String, Entry> byMember) {}

    public AddressBook(Path folder) {
        file = new JsonFile<>(folder.resolve("addresses.json"), Entries.class);
        entries = file.read().orElse(new Entries(Map.of()));
    }

    /** Empty if the member has its first address. */
    public Optional<String> find(InstanceId member) {
        return Optional.ofNullable(entries.byMember().get(member.value())).map(Entry::address);
    }

    /** Records the new address of this server. */
    public void move(InstanceId self, String address) {
        long version =
                Optional.ofNullable(entries.byMember().get(self.value()))
                        .map(Entry::version)
                        .orElse(0L);
        merge(new Entries(Map.of(self.value(), new Entry(version + 1, address))));
    }

    private void merge(Entries other) {
        lock.lock();
        try {
            var merged = new TreeMap<>(entries.byMember());
            other.byMember()
                    .forEach((member, entry) ->
                            merged.merge(
                                    member,
                                    entry,
                                    (own, theirs) ->
                                            theirs.version() > own.version() ? theirs : own));
            if (!merged.equals(entries.byMember())) {
                file.write(new Entries(merged));
                entries = new Entries(merged);
            }
        } finally {
            lock.unlock();
        }
    }

    void serve(PeerTransport transport) {
        transport.serve(
                SERVICE,
                (_, request) -> {
                    merge(JsonMapper.shared().readValue(request, Entries.class));
                    return JsonMapper.shared().writeValueAsBytes(entries);
                });
    }

    /** Whether the member may lack an entry. */
    boolean hasNewsFor(InstanceId member) {
        return !entries.byMember().isEmpty() && !entries.equals(confirmed.get(member));
    }

    /**
     * @throws HedgerowException UNAVAILABLE
     */
    public void exchange(PeerTransport transport, InstanceId member) {
        Entries sent = entries;
        merge(
                JsonMapper.shared()
                        .readValue(
                                transport.request(
                                        member,
                                        SERVICE,
                                        JsonMapper.shared().writeValueAsBytes(sent),
                                        TIMEOUT),
                                Entries.class));
        confirmed.put(member, sent);
    }
}
