package dev.hedgerow.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.VolumeId;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
class LocalProviderTest {
    private final Environment environment = Environment.system();
    private final Ids ids = new Ids(environment);
    private final VolumeId volume = ids.volume();
    @TempDir Path folder;

    private Provider provider() {
        return Provider.of("local:" + folder.resolve("pool"));
    }

    private VolumeHost host(boolean hasToken) {
        return new VolumeHost(provider(), folder, Optional.empty(), hasToken, environment);
    }

    private void give(VolumeId id, InstanceId machine, long epoch) {
        provider().create(id, "local", 1);
        provider().attach(id, machine, epoch);
    }

    @Test
    void F7_volumeStaysWithAMachineThatRuns() {
        InstanceId running = host(true).id();
        give(volume, running, 1);
        assertThatThrownBy(() -> provider().detach(volume, running))
                .hasMessageContaining("still uses");
        assertThatThrownBy(() -> give(volume, ids.instance(), 2))
                .hasMessageContaining("is attached to " + running);
    }

    @Test
    void lateRequestsOfAnEarlierReplacementChangeNothing() {
        InstanceId first = ids.instance();
        InstanceId second = ids.instance();
        give(volume, second, 2);
        provider().detach(volume, first);
        assertThat(provider().disksOf(second)).hasSize(1);
        provider().detach(volume, second);
        assertThatThrownBy(() -> give(volume, first, 1))
                .hasMessageContaining("(attachment number 2)");
    }

    @Test
    void F8_onlyTheFirstUseOfAVolumeMayFindItEmpty() {
        VolumeHost first = host(true);
        give(volume, first.id(), 1);
        assertThat(host(false).await().isNew()).isFalse();
        assertThat(first.await().isNew()).isTrue();
        first.markUsed();
        assertThat(host(true).id()).isEqualTo(first.id());
        assertThat(host(true).await().isNew()).isFalse();
    }

    @Test
    void severalVolumesOnOneInstanceAreReportedAndNoneIsChosen() {
        VolumeHost host = host(false);
        VolumeId other = ids.volume();
        give(volume, host.id(), 1);
        give(other, host.id(), 1);
        var all =
                new Inventory(
                        "",
                        provider().machines(),
                        provider().disks(),
                        List.of(),
                        List.of(),
                        Instant.EPOCH);
        assertThat(all.problems())
                .singleElement()
                .asString()
                .contains(volume.value(), other.value());
        assertThatThrownBy(host::await).hasMessage(all.problems().getFirst());
        assertThatThrownBy(() -> all.diskOf(host.id())).hasMessage(all.problems().getFirst());
    }

    @Test
    void providerAwsNamesTheAbsentModule() {
        assertThatThrownBy(() -> Provider.of("aws:fleet"))
                .hasMessageContaining("needs the module 'ec2'");
    }

    @Test
    void machineIsNoSpareUntilItsIdIsFinal() {
        VolumeHost first = host(false);
        first.markUsed();
        Supplier<List<String>> spares =
                () -> {
                    var all =
                            new Inventory(
                                    "",
                                    provider().machines(),
                                    List.of(),
                                    List.of(),
                                    List.of(),
                                    environment.clock().instant());
                    return all.machines().stream()
                            .filter(each -> all.state(each).equals("spare"))
                            .map(each -> each.id().value())
                            .toList();
                };
        assertThat(spares.get()).containsExactly(first.id().value());

        provider().register(first.id(), Optional.empty(), false);
        assertThat(spares.get()).isEmpty();

        InstanceId returned = host(false).id();
        assertThat(spares.get())
                .containsExactly(returned.value())
                .doesNotContain(first.id().value());
    }
}
