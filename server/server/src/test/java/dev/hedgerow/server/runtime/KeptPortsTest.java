package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The ports of a managed server from one start to the next. */
class KeptPortsTest {
    private static final String HOST = "127.0.0.1";

    @TempDir private Path directory;

    private int chosen(ServerOption setting, int requested) {
        return new KeptPorts(Optional.of(directory)).choose(setting, HOST, requested).getPort();
    }

    @Test
    void formerPortIsChosenWhileItIsFree() throws IOException {
        int port;
        try (var other = new ServerSocket(0, 1, InetAddress.ofLiteral(HOST))) {
            port = other.getLocalPort();
            new KeptPorts(Optional.of(directory)).keep(ServerOption.BOLT_PORT, port);
            assertThat(chosen(ServerOption.BOLT_PORT, 0)).isZero();
        }

        assertThat(chosen(ServerOption.BOLT_PORT, 0)).isEqualTo(port);
        assertThat(chosen(ServerOption.BOLT_PORT, 7420)).isEqualTo(7420);
        assertThat(chosen(ServerOption.PORT, 0)).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "bolt-port=x", "bolt-port=70000", "bolt-port=\\u12"})
    void damagedFileIsIgnored(String content) throws IOException {
        Files.writeString(directory.resolve(KeptPorts.FILE), content);

        assertThat(chosen(ServerOption.BOLT_PORT, 0)).isZero();
    }
}
