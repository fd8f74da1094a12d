package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ServerCertificate;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServerTlsTest {
    private final Environment environment = Environment.system();
    @TempDir private Path folder;

    private ServerConfiguration configuration(String... flags) {
        var all = new ArrayList<>(List.of("--data", folder.resolve("data").toString()));
        all.addAll(List.of(flags));
        return ConfigurationReader.read(all, Map.of());
    }

    private static void replace(Path data, Path file) throws IOException {
        Files.copy(Cluster.forClients(data), file, StandardCopyOption.REPLACE_EXISTING);
    }

    @Test
    void newCertificateInTheFilesIsUsedWithoutARestart() throws IOException {
        ServerConfiguration first = configuration("--cluster-address", "127.0.0.1:0");
        Path data = first.data();
        var _ = ClusterStart.found(first, environment);
        Cluster cluster = Cluster.of(data, environment).orElseThrow();
        Path own = folder.resolve("own.pem");
        String file = own.toString();
        try (Store _ = cluster.open(StoreOptions.DEFAULT)) {
            cluster.certify(List.of("one.example"));
            replace(data, own);
            ServerTls tls =
                    ServerTls.of(
                                    configuration("--tls-certificate", file, "--tls-key", file),
                                    environment)
                            .orElseThrow();
            SSLContext before = tls.get();
            tls.check(() -> {});
            assertThat(tls.get()).isSameAs(before);

            // one of two files is written, and the other one is not yet
            Files.writeString(own, Files.readString(own).replace("PRIVATE KEY", "SECRET"));
            tls.check(() -> {});
            assertThat(tls.get()).isSameAs(before);

            cluster.certify(List.of("two.example"));
            replace(data, own);
            tls.check(() -> {});
            assertThat(tls.get()).isNotSameAs(before);
            assertThat(ServerCertificate.read(own, own).chain().getFirst().toString())
                    .contains("two.example", "localhost", "127.0.0.1");
        }
    }

    @Test
    void serverWithoutClusterAndFilesIsToldWhatItNeeds() {
        assertThatThrownBy(() -> ServerTls.of(configuration("--tls"), environment))
                .isInstanceOf(HedgerowException.class)
                .hasMessageContaining("--tls-certificate")
                .hasMessageContaining("cluster init");
        assertThatThrownBy(() -> configuration("--tls-certificate", "a.pem"))
                .hasMessageContaining("requires --tls-key");
    }

    @Test
    void addressForOtherMachinesNeedsNothingElse() {
        assertThat(configuration("--tls", "--bind", "0.0.0.0").url(1))
                .isEqualTo("https://0.0.0.0:1");
    }
}
