package dev.hedgerow.consensus;

import dev.hedgerow.kernel.InstanceId;
import java.time.Duration;

/** Adds the number of a group to the name of each service. */
record GroupTransport(PeerTransport shared, int group) implements PeerTransport {
    @Override
    public void serve(String service, Handler handler) {
        shared.serve(name(service), handler);
    }

    @Override
    public byte[] request(InstanceId member, String service, byte[] request, Duration timeout) {
        return shared.request(member, name(service), request, timeout);
    }

    private String name(String service) {
        return service + "/" + group;
    }
}
