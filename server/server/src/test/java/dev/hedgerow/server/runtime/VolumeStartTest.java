package dev.hedgerow.server.runtime;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.database.host.Identity;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.machines.Disk;
import dev.hedgerow.machines.VolumeHost;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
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
                .hasMessageContaining("does not contain the data of the volume");
        try (Store empty = Stores.open(data.resolve("store"), Environment.system())) {
            assertThatThrownBy(() -> VolumeStart.requireCell(empty, disk.id()))
                    .hasMessageContaining("does not belong to a cell");
        }
    }

    @Test
    @Timeout(60)
    void spareWithATakenPortDoesNotRegister(@TempDir Path folder) throws IOException {
        try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            var flags =
                    List.of(
                            "--data",
                            folder.toString(),
                            "--on-volume",
                            "--provider",
                            "local:" + folder.resolve("provider"),
                            "--port",
                            Integer.toString(taken.getLocalPort()));

            assertThatThrownBy(() ->
                            VolumeStart.await(
                                    ConfigurationReader.read(flags, Map.of()),
                                    flags,
                                    Environment.system(),
                                    Assertions::fail))
                    .hasMessageContaining("choose another --port");
        }
    }
}
