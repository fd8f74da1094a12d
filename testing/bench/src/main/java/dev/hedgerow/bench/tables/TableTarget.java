package dev.hedgerow.bench.tables;

import java.net.URI;
import java.time.Duration;
import java.util.Optional;

/**
 * A server of the DynamoDB API.
 *
 * @param pid the process of the server, to measure its processor time
 */
public record TableTarget(String name, URI url, Optional<Long> pid, String id, String secret) {
    /**
     * Parses a server from the command line: {@code NAME=http://HOST:PORT}, with {@code @PID}
     * appended to measure its processor time.
     */
    public static TableTarget peer(String text) {
        int name = text.indexOf('=');
        int pid = text.lastIndexOf('@');
        if (name < 1 || pid == text.length() - 1) {
            throw new IllegalArgumentException(
                    "A peer is NAME=http://HOST:PORT or NAME=http://HOST:PORT@PID, not " + text);
        }
        String url = pid < name ? text.substring(name + 1) : text.substring(name + 1, pid);
        Optional<Long> process =
                pid < name ? Optional.empty() : Optional.of(Long.valueOf(text.substring(pid + 1)));
        return new TableTarget(text.substring(0, name), URI.create(url), process, "peer", "peer");
    }

    Signer signer() {
        return new Signer(url.getHost() + ":" + url.getPort(), id, secret);
    }

    /** The processor time that the process of the server has used. */
    Optional<Duration> processorTime() {
        return pid.flatMap(ProcessHandle::of).flatMap(process -> process.info().totalCpuDuration());
    }
}
