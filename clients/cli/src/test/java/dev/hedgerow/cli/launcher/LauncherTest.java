package dev.hedgerow.cli.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LauncherTest {
    @ParameterizedTest
    @CsvSource({"100, 64", "512, 256", "2048, 1024", "3072, 1024", "24576, 6144", "262144, 31744"})
    void defaultHeapFollowsTheMemory(long memory, int heap) {
        assertThat(Launcher.defaultHeap(memory / 4, 31 << 10)).isEqualTo(heap);
    }

    @ParameterizedTest
    @CsvSource({"256, 128", "24576, 256"})
    void clientKeepsASmallHeap(long memory, int heap) {
        assertThat(Launcher.defaultHeap(memory / 4, 256)).isEqualTo(heap);
    }

    @ParameterizedTest
    @CsvSource({"cluster status, true", "cluster init, false", "cluster recover, false"})
    void commandThatOpensAStoreIsNoMereClient(String words, boolean isClientOnly) {
        assertThat(new Command(List.of(words.split(" "))).isClientOnly()).isEqualTo(isClientOnly);
    }
}
