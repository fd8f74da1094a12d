package dev.hedgerow.raft;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.Map;
import org.apache.ratis.conf.RaftProperties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RatisSettingsTest {
    private static final Map<String, String> HARMFUL =
            Map.of(
                    "raft.server.log.unsafe-flush.enabled", "true",
                    "raft.server.log.async-flush.enabled", "true",
                    "raft.server.log.log-metadata.enabled", "true",
                    "raft.server.log.appender.install.snapshot.enabled", "true",
                    "raft.server.log.purge.upto.snapshot.index", "false",
                    "raft.server.log.purge.gap", "1024",
                    "raft.server.log.appender.buffer.byte-limit", "1MB",
                    "raft.server.log.write.buffer.size", "1MB");

    @Test
    void eachHarmfulSettingIsRefused(@TempDir Path folder) {
        try (var cluster = new TestCluster(folder)) {
            cluster.found(1);
            RaftProperties used = cluster.ratis(0).server().getProperties();

            HARMFUL.forEach((key, value) -> {
                var changed = new RaftProperties(used);
                changed.set(key, value);
                assertThatThrownBy(() -> RatisSettings.check(changed), key)
                        .hasMessageContaining("Apache Ratis must");
            });
        }
    }
}
