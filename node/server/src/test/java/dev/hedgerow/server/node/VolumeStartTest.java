package dev.hedgerow.server.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.machines.Disk;
import dev.hedgerow.machines.VolumeHost;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class VolumeStartTest {
    @Test
    void F8_lostStoreOfAVolumeIsNotMadeAnew(@TempDir Path data) {
        var ids = new Ids(Environment.system());
        var disk = new Disk(ids.volume(), "", "local", 1, 1, Optional.empty());
        new Identity(ids.instance(), disk.id(), 1).write(data);
        assertThatThrownBy(() ->
                        VolumeStart.adopt(
                                new VolumeHost.Mount(disk, data, false), ids.instance(), true))
                .hasMessageContaining("no empty store");
        try (Store empty = Stores.open(data.resolve("store"), Environment.system())) {
            assertThatThrownBy(() -> VolumeStart.requireCell(empty, disk.id()))
                    .hasMessageContaining("is no cell");
        }
    }
}
