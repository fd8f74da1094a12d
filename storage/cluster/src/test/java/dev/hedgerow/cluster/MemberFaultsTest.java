package dev.hedgerow.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Members whose files are old or damaged, that were removed, or that are the last one. */
@SystemTier
@Timeout(120)
class MemberFaultsTest extends ClusterFixture {

    private Member founder(String name) throws IOException {
        found(folder.resolve(name));
        return start(folder.resolve(name));
    }

    private static void copyTree(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)));
            }
        }
    }

    private static List<Path> segments(Path data) throws IOException {
        try (Stream<Path> files = Files.walk(data.resolve("cluster"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("log_"))
                    .sorted()
                    .toList();
        }
    }

    /**
     * Stops a member, and gives it the store that a crash leaves: one without the newest entries.
     */
    private void crashAfter(Member member, Path data, Runnable writes) {
        var _ = member.store().backup(folder.resolve("flushed"));
        writes.run();
        member.store().close();
        DurableFiles.delete(data.resolve("store"));
        var _ = Backups.restoreReplica(folder.resolve("flushed"), data.resolve("store"));
    }

    @Test
    void directoryThatWentBackIsRefusedAlsoAfterTheOthersHaveStopped() throws IOException {
        Member founder = founder("first");
        Path second = folder.resolve("second");
        join(founder, "second").store().close();
        copyTree(second, folder.resolve("copy"));
        Member later = start(second);
        for (long row = 0; row < 10; row++) {
            write(later.store(), row);
        }
        later.store().close();
        DurableFiles.delete(second);
        Files.move(folder.resolve("copy"), second);

        assertFailure(() -> start(second), Failure.CORRUPT, "went back to an older copy");
        founder.store().close();
        assertFailure(() -> start(second), Failure.CORRUPT, "hedgerow cluster remove");
    }

    @Test
    void memberWithoutItsLogFilesIsRefused() throws IOException {
        Path first = folder.resolve("first");
        Member founder = founder("first");
        crashAfter(founder, first, () -> write(founder.store(), 1));
        segments(first).forEach(DurableFiles::delete);

        assertFailure(() -> start(first), Failure.CORRUPT, "has lost files");
    }

    @Test
    void memberWithoutItsVoteIsRefused() throws IOException {
        Path first = folder.resolve("first");
        Member founder = founder("first");
        write(founder.store(), 1);
        founder.store().close();
        DurableFiles.delete(new ClusterFolder(first).log());

        assertFailure(() -> start(first), Failure.CORRUPT, "raft-meta is missing");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    @LongTier
    void damagedLogFileIsNamed(int number) throws IOException {
        Path first = folder.resolve("first");
        founder("first").store().close();
        Member again = start(first);
        write(again.store(), 1);
        again.store().close();
        Path damaged = segments(first).get(number);
        byte[] bytes = Files.readAllBytes(damaged);
        bytes[30] ^= 1;
        Files.write(damaged, bytes);

        assertFailure(() -> start(first), Failure.CORRUPT, damaged + " is damaged");
    }

    @Test
    void removedMemberGetsNoAnswers() throws IOException {
        Member founder = founder("first");
        Member removed = join(founder, "second");
        PeerTransport transport = removed.cluster().requests().log().transport();
        InstanceId target = founder.cluster().self();
        assertThat(MemberRequests.secret(transport, target)).isNotEmpty();
        founder.cluster().remove(removed.cluster().self());

        assertFailure(
                () -> MemberRequests.secret(transport, target), Failure.WRONG_STATE, "was removed");
        removed.store().close();
        assertFailure(() -> start(folder.resolve("second")), Failure.WRONG_STATE, "was removed");
    }

    @Test
    @LongTier
    void joinWithAnUnusableAddressCanBeRepeated() throws IOException {
        Member founder = founder("first");
        Path second = folder.resolve("second");
        InstanceId member = new Ids(environment).instance();
        String token = founder.cluster().createToken();
        try (var other = new ServerSocket(0)) {
            for (String address :
                    List.of(
                            "192.0.2.1:7421",
                            "0.0.0.0:7421",
                            "127.0.0.1:" + other.getLocalPort())) {
                assertFailure(
                        () ->
                                new ClusterSetup(second, member, address, environment)
                                        .join(founder.url(), token),
                        Failure.INVALID_CONFIGURATION,
                        address);
            }
        }

        new ClusterSetup(second, member, LOCAL, environment).join(founder.url(), token);
        assertThat(start(second).cluster().members()).hasSize(2);
    }

    @Test
    void memberRejectsTheTokenOfAnotherCluster() throws IOException {
        Cluster member = founder("first").cluster();
        Optional<String> foreign = Optional.of(founder("other").cluster().createToken());

        member.checkToken(Optional.of(member.createToken()));

        assertFailure(
                () -> member.checkToken(foreign),
                Failure.INVALID_CONFIGURATION,
                "belongs to another cluster");
    }

    @Test
    void membersCompareTheirSettings() throws IOException {
        Member founder = founder("first");
        assertThat(founder.cluster().compareSettings(Map.of("a", "1", "b", "2"))).isEmpty();

        assertThat(join(founder, "second").cluster().compareSettings(Map.of("a", "1", "b", "3")))
                .singleElement()
                .asString()
                .startsWith("b is 3 here and 2 on the member");
    }

    @Test
    void recoveryHasTheWritesThatAreOnlyInTheLogsOfAllGroups() throws IOException {
        Member founder = foundWithTwoGroups();
        Member survivor = join(founder, "second");
        Path data = folder.resolve("second");
        write(survivor.store(), 1, 101);
        crashAfter(
                survivor,
                data,
                () -> {
                    write(founder.store(), 2, 102);
                    write(founder.store(), 103);
                    write(founder.store(), 3);
                    survivor.store().catchUp();
                });
        founder.store().close();

        var result =
                ClusterRecovery.backUp(
                        data, folder.resolve("work"), folder.resolve("backup"), environment);
        var _ = Backups.restore(folder.resolve("backup"), folder.resolve("alone"));

        assertThat(result.groups()).isEqualTo(2);
        try (Store alone = Stores.open(folder.resolve("alone"), environment)) {
            assertThat(LongStream.of(1, 101, 2, 102, 103, 3)).allMatch(row -> has(alone, row));
            write(alone, 4, 104);
        }
    }
}
