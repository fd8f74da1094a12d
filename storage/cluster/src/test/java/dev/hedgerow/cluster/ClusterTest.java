package dev.hedgerow.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.consensus.PeerTransport;
import dev.hedgerow.harness.Eventually;
import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.DurableFiles;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Task;
import dev.hedgerow.raft.GroupMember;
import dev.hedgerow.raft.LogListener;
import dev.hedgerow.raft.RaftGroupOptions;
import dev.hedgerow.raft.RatisLog;
import dev.hedgerow.store.Backups;
import dev.hedgerow.store.Backups.Backup;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import dev.hedgerow.store.StoreOptions;
import dev.hedgerow.store.Stores;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Servers in one process that found and join a cluster. */
@SystemTier
class ClusterTest extends ClusterFixture {
    @Test
    void memberWithDataBecomesAClusterThatOthersJoinWithTokens() throws IOException {
        Path first = folder.resolve("first");
        try (Store alone = Stores.open(first.resolve("store"), environment)) {
            write(alone, 1);
        }
        found(first);
        // until the first start, a wrong address can be corrected
        found(first);
        Member founder = start(first);
        assertFailure(
                () -> ClusterSetup.requireNoMember(first),
                Failure.ALREADY_EXISTS,
                "member of a cluster");
        assertThat(has(founder.store(), 1)).isTrue();

        String token = founder.cluster().createToken();
        Path second = folder.resolve("second");
        setup(second).join(founder.url(), token);
        Member joined = start(second);
        assertThat(has(joined.store(), 1)).isTrue();
        write(joined.store(), 2);
        assertThat(has(founder.store(), 2)).isTrue();

        ClusterSetup third = setup(folder.resolve("third"));
        assertFailure(
                () -> third.join(founder.url(), token), Failure.UNAUTHENTICATED, "was used by");
        // any member can admit a server
        third.join(joined.url(), joined.cluster().createToken());
        Member last = start(folder.resolve("third"));
        awaitVoters(founder, 3);
        assertThat(last.cluster().members()).hasSize(3).allMatch(ClusterMember::votes);
        founder.cluster().stepDown();
        write(founder.store(), 4);
        assertThat(last.cluster().members())
                .filteredOn(ClusterMember::leads)
                .extracting(ClusterMember::memberId)
                .isNotEmpty()
                .doesNotContain(founder.cluster().self().value());
        last.cluster().remove(joined.cluster().self());
        assertThat(founder.cluster().members()).hasSize(2);
        write(last.store(), 3);
        assertThat(has(founder.store(), 3)).isTrue();
    }

    @Test
    @LongTier
    void membersJoinAndLeaveAllGroups() throws IOException {
        Member founder = foundWithTwoGroups();
        write(founder.store(), 100);
        Member second = join(founder, "second");
        Member third = join(founder, "third");
        awaitVoters(founder, 3);
        assertThat(third.cluster().groups())
                .hasSize(2)
                .allSatisfy(group ->
                        assertThat(group.replicas())
                                .hasSize(3)
                                .allMatch(replica -> replica.member().votes()));

        third.cluster().remove(founder.cluster().self());
        founder.store().close();
        assertFailure(
                () -> third.store().move(List.of(KeyRange.all(ROWS)), 2),
                Failure.WRONG_STATE,
                "two voting members");
        // as if a leader had failed in the middle of this removal
        third.cluster().transfer(0, third.cluster().self());
        new ClusterRecords(third.store(), new byte[32], new Ids(environment))
                .remove(second.cluster().self());
        third.cluster().requests().reconcile();
        second.store().close();
        write(third.store(), 101);
        third.store().close();
        assertFailure(
                () -> found(folder.resolve("third")),
                Failure.WRONG_STATE,
                "store of a cluster member");

        Member alone = start(folder.resolve("third"));
        assertThat(has(alone.store(), 100) && has(alone.store(), 101)).isTrue();
        assertThat(alone.cluster().groups())
                .allSatisfy(group -> assertThat(group.replicas()).hasSize(1));
    }

    @Test
    @LongTier
    void replacementOfALostMemberVotesInAllGroups() throws IOException {
        Member founder = foundWithTwoGroups();
        join(founder, "second");
        Member lost = join(founder, "third");
        awaitVoters(founder, 3);
        lost.store().close();

        Member replacement = join(founder, "fourth");
        founder.cluster().remove(lost.cluster().self());

        for (int group = 0; group < 2; group++) {
            int number = group;
            Eventually.holds(() ->
                    assertThat(members(founder, number)).hasSize(3).allMatch(GroupMember::isVoter));
        }
        founder.store().close();
        write(replacement.store(), 1, 101);
    }

    @Test
    @Timeout(60)
    @LongTier
    void learnerFollowsANewGroupWithoutAnotherCopy() throws IOException {
        found(folder.resolve("first"));
        Member founder = start(folder.resolve("first"));
        Member learner = join(founder, "second");

        founder.store().move(List.of(KeyRange.all(ROWS)), 1);
        write(founder.store(), 1);
        founder.cluster().requests().reconcile();

        assertThat(has(learner.store(), 1)).isTrue();
    }

    private static List<GroupMember> members(Member member, int group) {
        return member.cluster().requests().groups().log(group).members().all();
    }

    @Test
    @LongTier
    void copyOfTheStoreBringsTheMembersOfAllGroups() throws IOException {
        Member founder = foundWithTwoGroups();
        join(founder, "second");
        Member stopped = join(founder, "third");
        awaitVoters(founder, 3);
        stopped.store().close();
        founder.store().move(List.of(new KeyRange(ROWS.key(200), ROWS.key(300))), 2);
        join(founder, "fourth");
        write(founder.store(), 1, 101, 201);

        new ClusterFolder(folder.resolve("third")).setCopied(false);
        Member third = start(folder.resolve("third"));
        for (int group = 0; group < 3; group++) {
            assertThat(members(third, group))
                    .hasSize(4)
                    .filteredOn(GroupMember::isVoter)
                    .hasSize(3);
        }
    }

    @Test
    void K15_backupHasAllOfATransactionOrNothing() throws IOException {
        Member founder = foundWithTwoGroups();
        Member second = join(founder, "second");
        write(founder.store(), 1, 101);
        second.store().catchUp();
        second.cluster()
                .requests()
                .groups()
                .log(1)
                .transport()
                .serve(
                        "raft-append",
                        (_, _) -> {
                            throw HedgerowException.of(Failure.UNAVAILABLE, "The entries are lost");
                        });
        write(founder.store(), 2, 102);
        assertThat(has(second.store(), 2)).isTrue();

        Backup backup = second.store().backup(folder.resolve("backup"));
        Path restored = folder.resolve("restored");
        Backups.restore(folder.resolve("backup"), restored.resolve("store"));
        found(restored);
        Member first = start(restored);
        Store store = first.store();
        assertThat(LongStream.of(1, 101, 2, 102).filter(row -> has(store, row)))
                .containsExactly(1L, 101L);
        assertThat(store.lastCommitted()).isGreaterThan(backup.stamp());
        assertThat(store.ranges()).hasSize(1);
        assertThat(has(join(first, "joins the restored one").store(), 101)).isTrue();
    }

    @Test
    @Timeout(180)
    @LongTier
    void fiveMembersGoOnWithoutTheirLeaderAndAnotherOne() throws IOException {
        Member founder = foundWithTwoGroups();
        var others = new ArrayList<Member>();
        for (int i = 0; i < 4; i++) {
            others.add(join(founder, "member" + i));
        }
        awaitVoters(founder, 5);
        write(founder.store(), 1, 101);
        assertThat(founder.cluster().groups())
                .hasSize(2)
                .allSatisfy(group -> assertThat(group.replicas()).hasSize(5));
        assertThat(founder.cluster().status().voters()).isEqualTo(5);

        others.removeFirst().store().close();
        founder.store().close();
        write(others.getFirst().store(), 2, 102);

        for (Member member : others) {
            assertThat(LongStream.of(1, 101, 2, 102)).allMatch(row -> has(member.store(), row));
        }
    }

    @Test
    void storeThatIsOlderThanTheReplacedOneContinuesWithTheOwnLog() throws IOException {
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first);
        write(founder.store(), 1);
        var _ = founder.store().backup(folder.resolve("older"));
        write(founder.store(), 2);
        founder.store().close();
        DurableFiles.delete(first.resolve("store"));
        var _ = Backups.restoreReplica(folder.resolve("older"), first.resolve("store"));

        assertThat(has(start(first).store(), 2)).isTrue();
    }

    @Test
    void tokenOfAnotherClusterIsRefused() throws IOException {
        Path one = folder.resolve("one");
        Path other = folder.resolve("other");
        found(one);
        found(other);
        Member founder = start(one);
        String foreign = start(other).cluster().createToken();
        ClusterSetup joins = setup(folder.resolve("joins"));
        assertFailure(
                () -> joins.join(founder.url(), foreign), Failure.UNAUTHENTICATED, "is unknown");
        assertFailure(
                () -> joins.join(founder.url(), "hedgerow"),
                Failure.INVALID_CONFIGURATION,
                "Invalid join token");
        assertThat(Files.exists(folder.resolve("joins"))).isFalse();
    }

    @Test
    @LongTier
    void memberThatWasStoppedForTooLongGetsACopyOfTheStore() throws IOException {
        var options = StoreOptions.DEFAULT.withStorageBytes(16L << 20);
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first, options, 0);
        Path second = folder.resolve("second");
        setup(second).join(founder.url(), founder.cluster().createToken());
        Member stopped = start(second, options, 0);
        write(stopped.store(), 1);
        stopped.store().close();
        long applied = Backups.logIndexesOfStore(second.resolve("store")).getFirst();
        writeMoreThanTheLogKeeps(founder.store());
        write(founder.store(), 2);
        Member again = start(second, options, 0);
        assertThat(has(again.store(), 1)).isTrue();
        assertThat(has(again.store(), 2)).isTrue();
        write(founder.store(), 3);
        assertThat(has(again.store(), 3)).as("an entry after the copy").isTrue();
        assertThat(Files.exists(second.resolve("scratch").resolve("store-image"))).isFalse();
        assertThat(new ClusterFolder(second).replaced().orElseThrow().logIndexes().getFirst())
                .as("a copy need not have the entries that the log still has")
                .isBetween(1L, applied - 1);
    }

    @Test
    @LongTier
    void founderWithAnInterruptedCopyAsksTheMembersThatJoinedLater() throws IOException {
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first);
        Member second = join(founder, "second");
        Member _ = join(founder, "third");
        awaitVoters(founder, 3);
        founder.store().close();
        write(second.store(), 1);
        new ClusterFolder(first).setCopied(false);

        assertThat(has(start(first).store(), 1)).isTrue();
    }

    @Test
    void copyThatIsOlderThanTheReplacedStoreIsRefused() throws IOException {
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first);
        Path second = folder.resolve("second");
        setup(second).join(founder.url(), founder.cluster().createToken());
        // as after a crash in the middle of a copy from a member that is down now
        new ClusterFolder(second).write(new StoreDownload.Replaced(List.of(0L, 900L)));

        assertFailure(
                () -> start(second),
                Failure.UNAVAILABLE,
                "Cannot copy the store from any cluster member");
    }

    @Test
    @Timeout(180)
    @LongTier
    void founderThatIsTooFarBehindCopiesTheStoreOfALeaderThatNeedsItsVote() throws IOException {
        var options = StoreOptions.DEFAULT.withStorageBytes(16L << 20);
        Path first = folder.resolve("first");
        Path second = folder.resolve("second");
        found(first);
        Member founder = start(first, options, 0);
        setup(second).join(founder.url(), founder.cluster().createToken());
        Member leader = start(second, options, 0);
        Member lost = join(founder, "third");
        awaitVoters(founder, 3);
        founder.cluster().transfer(0, leader.cluster().self());
        founder.store().close();
        writeMoreThanTheLogKeeps(leader.store());
        write(leader.store(), 1);
        lost.store().close();
        leader.store().close();

        Cluster again = Cluster.of(second, environment, 0).orElseThrow();
        Task<Store> started = Task.call(environment.threads(), "second", () -> again.open(options));
        Store copied = start(first, options, 0).store();
        open.push(started.await());

        assertThat(new ClusterFolder(first).source()).isPresent();
        assertThat(has(copied, 1)).isTrue();
    }

    private static void writeMoreThanTheLogKeeps(Store store) {
        var value = new byte[500_000];
        for (int i = 0; i < 100; i++) {
            int row = i;
            store.transact(
                            PATIENT,
                            tx -> {
                                tx.put(ROWS.key("large", row), value);
                                return row;
                            })
                    .committed();
        }
    }

    @Test
    @Timeout(120)
    @LongTier
    void runningMemberThatIsTooFarBehindEnds() throws IOException {
        var options = StoreOptions.DEFAULT.withStorageBytes(16L << 20);
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first, options, 0);
        Path second = folder.resolve("second");
        setup(second).join(founder.url(), founder.cluster().createToken());
        Cluster behind = start(second, options, 0).cluster();
        var failure = new CompletableFuture<HedgerowException>();
        behind.whenFailed(failure::complete);

        behind.requests()
                .log()
                .transport()
                .serve(
                        "raft-append",
                        (_, _) -> {
                            throw HedgerowException.of(Failure.UNAVAILABLE, "The entries are lost");
                        });
        writeMoreThanTheLogKeeps(founder.store());

        assertThat(failure)
                .succeedsWithin(Duration.ofMinutes(1))
                .asString()
                .contains("restart it, and it will copy the store");
    }

    @Test
    void expiredTokenIsRefused() throws IOException {
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first);
        var records = new ClusterRecords(founder.store(), new byte[32], new Ids(environment));
        JoinToken expired =
                records.createToken(
                        new ClusterFolder(first).certificate().authority(), Duration.ofSeconds(-1));
        Path second = folder.resolve("second");
        assertFailure(
                () -> setup(second).join(founder.url(), expired.text()),
                Failure.UNAUTHENTICATED,
                "has expired");
        // nothing is left of the attempt
        setup(second).join(founder.url(), founder.cluster().createToken());
        assertThat(start(second).cluster().members()).hasSize(2);
    }

    @Test
    void secondMemberWithTheSameIdIsRefused() throws IOException {
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first);
        var same =
                new ClusterSetup(
                        folder.resolve("same"), founder.cluster().self(), LOCAL, environment);
        assertFailure(
                () -> same.join(founder.url(), founder.cluster().createToken()),
                Failure.UNAUTHENTICATED,
                "has a member " + founder.cluster().self());

        Path copy = folder.resolve("copy");
        copy(first.resolve("cluster"), copy.resolve("cluster"));
        Cluster copied = Cluster.of(copy, environment).orElseThrow();
        assertFailure(
                () -> copied.open(StoreOptions.DEFAULT),
                Failure.WRONG_STATE,
                "is a copy of its data directory");
        write(founder.store(), 1);
        assertThat(has(founder.store(), 1)).isTrue();
    }

    private static void copy(Path from, Path to) throws IOException {
        Files.createDirectories(to);
        for (String name : DurableFiles.names(from)) {
            if (Files.isRegularFile(from.resolve(name))) {
                Files.copy(from.resolve(name), to.resolve(name));
            }
        }
    }

    @Test
    void portThatIsInUseIsNamed() throws IOException {
        Path first = folder.resolve("first");
        found(first);
        String address = new ClusterFolder(first).settings().orElseThrow().address();
        int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
        Cluster cluster = Cluster.of(first, environment).orElseThrow();
        try (var _ = new ServerSocket(port)) {
            assertFailure(
                    () -> cluster.open(StoreOptions.DEFAULT),
                    Failure.INVALID_CONFIGURATION,
                    "Cannot listen on " + address);
        }
        assertThat(start(first).cluster().members()).hasSize(1);
    }

    @Test
    void memberOfAnotherClusterIsNamed() throws IOException {
        Path one = folder.resolve("one");
        Path other = folder.resolve("other");
        found(one);
        found(other);
        Member member = start(one);
        ClusterSettings settings = new ClusterFolder(one).settings().orElseThrow();
        var stranger = new Ids(environment).instance();
        var addresses = Map.of(member.cluster().self(), settings.address(), stranger, LOCAL);
        try (var log =
                new RatisLog(
                        new RaftGroupOptions(
                                folder.resolve("log"),
                                UUID.fromString(settings.cluster()),
                                stranger,
                                addresses,
                                false,
                                new ClusterFolder(other).certificate(),
                                0),
                        environment,
                        LogListener.NONE)) {
            assertFailure(
                    () -> MemberRequests.secret(log.transport(), member.cluster().self()),
                    Failure.UNAVAILABLE,
                    "belongs to another cluster");
        }
    }

    @Test
    void memberWhoseDiskIsFullContinuesToJoinLater() throws IOException {
        Path first = folder.resolve("first");
        found(first);
        Member founder = start(first);
        write(founder.store(), 1);
        Path second = folder.resolve("second");
        setup(second).join(founder.url(), founder.cluster().createToken());
        Path scratch = Files.createFile(second.resolve("scratch"));
        Cluster joined = Cluster.of(second, environment).orElseThrow();
        assertFailure(
                () -> joined.open(StoreOptions.DEFAULT),
                Failure.INPUT_OUTPUT,
                "it continues to join");
        Files.delete(scratch);
        assertThat(has(start(second).store(), 1)).isTrue();
    }

    @Test
    void fullDiskIsReportedByTheCopy() throws IOException {
        Path copy = Files.createDirectories(folder.resolve("copy"));
        Files.createSymbolicLink(copy.resolve("a.sst"), Path.of("/dev/full"));
        var content = new StoreCopies.Content(Map.of("a.sst", 3L));
        PeerTransport source =
                new PeerTransport() {
                    @Override
                    public void serve(String service, Handler handler) {
                        throw new UnsupportedOperationException();
                    }

                    @Override
                    public byte[] request(
                            InstanceId member, String service, byte[] request, Duration timeout) {
                        var kind = Json.read(request, StoreCopies.Request.class).kind();
                        return kind == StoreCopies.Kind.CONTENT ? Json.write(content) : new byte[3];
                    }
                };
        assertFailure(
                () ->
                        StoreCopies.fetch(
                                source, new Ids(environment).instance(), copy, environment.clock()),
                Failure.DISK_FULL,
                "a.sst could not be written");
    }
}
