package dev.hedgerow.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.raft.CertificateAuthority;
import dev.hedgerow.raft.LogListener;
import dev.hedgerow.raft.MemberCertificate;
import dev.hedgerow.raft.RatisLog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Members change their addresses and keys. */
@Timeout(300)
@SystemTier
class UpkeepTest extends ClusterFixture {
    private void await(BooleanSupplier condition) {
        while (!condition.getAsBoolean()) {
            environment.clock().sleep(Duration.ofMillis(20));
        }
    }

    private static boolean succeeds(Runnable request) {
        try {
            request.run();
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }

    private Member founder() throws IOException {
        found(folder.resolve("first"));
        return start(folder.resolve("first"));
    }

    private String move(String name) {
        String address = setup(folder.resolve(name)).address();
        ClusterSetup.move(folder.resolve(name), address, environment);
        return address;
    }

    @Test
    @LongTier
    void memberThatIsNeededForTheMajorityReturnsAtAnotherAddress() throws IOException {
        Member first = foundWithTwoGroups();
        Member second = join(first, "second");
        Member third = join(first, "third");
        await(() ->
                first.cluster().groups().stream()
                                .flatMap(group -> group.replicas().stream())
                                .filter(replica -> replica.member().votes())
                                .count()
                        == 6);
        third.store().close();
        first.store().close();

        String address = move("first");
        Member moved = start(folder.resolve("first"));
        await(() -> succeeds(() -> write(second.store(), 1, 101)));
        assertThat(second.cluster().members()).extracting(ClusterMember::address).contains(address);

        // it has missed the move, and now has no other member to ask
        second.store().close();
        Member late = start(folder.resolve("third"));
        await(() -> succeeds(() -> write(late.store(), 2, 102)));
        assertThat(has(late.store(), 101)).isTrue();
        assertThat(has(moved.store(), 102)).isTrue();
    }

    @Test
    @LongTier
    void memberJoinsALeaderThatHasMoved() throws IOException {
        Member first = founder();
        write(first.store(), 1);
        assertFailure(() -> move("first"), Failure.WRONG_STATE, "is already running");
        first.store().close();
        move("first");
        assertThat(has(join(start(folder.resolve("first")), "second").store(), 1)).isTrue();
    }

    @Test
    void replacedKeyIsRefusedAlsoOnItsOpenConnections() throws IOException {
        Member first = founder();
        Member second = join(first, "second");
        var files = new ClusterFolder(folder.resolve("second"));
        ClusterSettings settings = files.settings().orElseThrow();
        MemberCertificate stolen = files.certificate();
        try (var thief =
                new RatisLog(
                        settings.group(files, settings.addresses(), stolen, 0),
                        environment,
                        LogListener.NONE)) {
            Runnable theft = () -> MemberRequests.secret(thief.transport(), first.cluster().self());
            theft.run();
            assertThat(first.cluster().rotateKey(second.cluster().self())).isEqualTo(1);
            await(() -> !succeeds(theft));
            assertThat(succeeds(theft)).isFalse();
        }
        assertThat(files.certificate().key()).isNotEqualTo(stolen.key());
        await(() -> succeeds(() -> write(second.store(), 1)));

        second.store().close();
        assertThat(first.cluster().rotateKey(first.cluster().self())).isEqualTo(1);
        write(first.store(), 2);
        assertThat(has(start(folder.resolve("second")).store(), 2)).isTrue();
    }

    @Test
    void rotationSurvivesTheRefusalOfItsOwnConnection() throws IOException {
        Cluster cluster = founder().cluster();
        for (int generation = 1; generation <= 100; generation++) {
            assertThat(cluster.rotateKey(cluster.self())).isEqualTo(generation);
        }
    }

    @Test
    void keyIsReplacedAfterThirtyDays() throws IOException {
        Member first = founder();
        var files = new ClusterFolder(folder.resolve("first"));
        for (int days : List.of(29, 31)) {
            Files.setLastModifiedTime(
                    files.path().resolve("member.pem"),
                    FileTime.from(first.store().time().minus(Duration.ofDays(days))));
            first.cluster().upkeep().keys().rotateIfDue();
            assertThat(CertificateAuthority.generation(files.certificate().certificate()))
                    .isEqualTo(days / 30);
        }
        assertThat(first.cluster().keyAge()).isLessThan(Duration.ofDays(1));
    }

    @Test
    void releaseNeitherJoinsNorOpensANewerFormat() throws IOException {
        Member first = founder();
        Files.writeString(
                folder.resolve("first/cluster/format.json"),
                Integer.toString(Cluster.newestFormat() + 1));
        assertFailure(
                () -> join(first, "second"), Failure.INVALID_CONFIGURATION, "install the release");
        first.store().close();
        assertFailure(
                () -> start(folder.resolve("first")),
                Failure.INVALID_CONFIGURATION,
                "install the release");
    }
}
