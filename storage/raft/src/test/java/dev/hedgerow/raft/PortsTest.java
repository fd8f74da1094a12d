package dev.hedgerow.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.ServerSocket;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

final class PortsTest {
    @Test
    @EnabledOnOs(OS.LINUX)
    void reservedPortIsNotChosenAgainAndCanBeBound() throws IOException {
        List<Integer> ports = Stream.generate(Ports::reserve).limit(400).toList();

        assertThat(ports).doesNotHaveDuplicates();
        new ServerSocket(ports.getFirst()).close();
    }
}
