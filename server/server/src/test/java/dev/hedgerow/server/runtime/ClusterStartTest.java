package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.store.StoreOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data directories that do not fit to the start of a server. */
final class ClusterStartTest {
    private final Environment environment = Environment.system();
    @TempDir private Path folder;

    private ServerConfiguration configuration(String data, String... flags) {
        var all = new ArrayList<>(List.of("--data", folder.resolve(data).toString()));
        all.addAll(List.of("--cluster-address", "127.0.0.1:0"));
        all.addAll(List.of(flags));
        return ConfigurationReader.read(all, Map.of());
    }

    @Test
    void filesOfTwoServersAreRefused() throws IOException {
        ServerConfiguration one = configuration("one");
        ServerConfiguration other = configuration("other");
        var _ = ClusterStart.found(one, environment);
        var _ = ClusterStart.found(other, environment);
        assertThat(ClusterStart.member(one, environment)).isPresent();
        Path identity = one.data().resolve("identity");
        Files.delete(identity);
        Files.copy(other.data().resolve("identity"), identity);
        assertThatThrownBy(() -> ClusterStart.member(one, environment))
                .hasMessageContaining("restore all files from the same server");
    }

    @Test
    void serverWithDataDoesNotLoseItByJoining() throws IOException {
        ServerConfiguration server =
                configuration("one", "--join", "127.0.0.1:1", "--join-token", "hj_");
        Files.createDirectories(server.data().resolve("store"));
        Files.createFile(server.data().resolve("store/CURRENT"));
        assertThatThrownBy(() -> ClusterStart.join(server, environment))
                .hasMessageContaining("already contains data, which would be lost");
    }

    @Test
    void memberDoesNotStartAloneWithoutItsClusterDirectory() {
        ServerConfiguration server = configuration("one");
        var _ = ClusterStart.found(server, environment);
        ClusterStart.member(server, environment).orElseThrow().open(StoreOptions.DEFAULT).close();
        DurableFiles.delete(server.data().resolve("cluster"));

        assertThatThrownBy(() -> ServerRuntime.start(server, "127.0.0.1:1", false, environment))
                .hasMessageContaining("hedgerow cluster recover");
    }

    @Test
    void addressOfAnotherMachineIsRefused() {
        var _ = ClusterStart.found(configuration("one"), environment);
        ServerConfiguration moved = configuration("one", "--cluster-address", "192.0.2.1:9");

        assertThatThrownBy(() -> ClusterStart.member(moved, environment))
                .hasMessageContaining("cannot reach this one at 192.0.2.1:9");
    }

    @Test
    void olderFormatIsRejectedBeforeMemberFilesAreRead() throws IOException {
        ServerConfiguration old = configuration("one");
        var _ = ClusterStart.found(old, environment);
        Files.writeString(old.data().resolve("store/FORMAT"), "hedgerow store 1\n");
        Files.delete(old.data().resolve("cluster/member.key"));

        assertThatThrownBy(() -> ClusterStart.member(old, environment))
                .hasMessageContaining("format 1,");
    }
}
