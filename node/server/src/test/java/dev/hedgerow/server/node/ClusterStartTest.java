package dev.hedgerow.server.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data folders that do not fit to the start of a node. */
final class ClusterStartTest {
    private final Environment environment = Environment.system();
    @TempDir private Path folder;

    private NodeConfiguration configuration(String data, String... flags) {
        var all = new ArrayList<>(List.of("--data", folder.resolve(data).toString()));
        all.addAll(List.of("--cluster-address", "127.0.0.1:0"));
        all.addAll(List.of(flags));
        return ConfigurationReader.read(all, Map.of());
    }

    @Test
    void filesOfTwoNodesAreRefused() throws IOException {
        NodeConfiguration one = configuration("one");
        NodeConfiguration other = configuration("other");
        var _ = ClusterStart.found(one, environment);
        var _ = ClusterStart.found(other, environment);
        assertThat(ClusterStart.member(one, environment)).isPresent();
        Path identity = one.data().resolve("identity");
        Files.delete(identity);
        Files.copy(other.data().resolve("identity"), identity);
        assertThatThrownBy(() -> ClusterStart.member(one, environment))
                .hasMessageContaining("restore the files of one node");
    }

    @Test
    void nodeWithDataDoesNotLoseItByJoining() throws IOException {
        NodeConfiguration node = configuration("one", "--join", "127.0.0.1:1", "--token", "hj_");
        Files.createDirectories(node.data().resolve("store"));
        Files.createFile(node.data().resolve("store/CURRENT"));
        assertThatThrownBy(() -> ClusterStart.join(node, environment))
                .hasMessageContaining("has own data, which it would lose");
    }
}
