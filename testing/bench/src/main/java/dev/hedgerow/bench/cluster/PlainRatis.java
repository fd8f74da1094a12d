package dev.hedgerow.bench.cluster;

import dev.hedgerow.raft.RaftGroupOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.apache.ratis.util.TimeDuration;
import org.rocksdb.RocksDBException;

/**
 * Apache Ratis as it is released, on gRPC, with an entry for each write. It has two advantages over
 * the store: no TLS, and no versions. As in the store, clients call the leader in its process, and
 * an entry needs one sync.
 */
final class PlainRatis implements WriteTarget {
    private final BaselineRows rows;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final ClientId client = ClientId.randomId();

    PlainRatis(Path folder, RaftGroupOptions options) throws IOException, RocksDBException {
        rows = new BaselineRows(folder);
        var properties = new RaftProperties();
        RaftServerConfigKeys.setStorageDir(properties, List.of(options.folder().toFile()));
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        RaftServerConfigKeys.RetryCache.setExpiryTime(
                properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
        // the other groups of the benchmark take the processors for seconds
        RaftServerConfigKeys.Rpc.setTimeoutMin(
                properties, TimeDuration.valueOf(3, TimeUnit.SECONDS));
        RaftServerConfigKeys.Rpc.setTimeoutMax(
                properties, TimeDuration.valueOf(5, TimeUnit.SECONDS));
        GrpcConfigKeys.Server.setPort(properties, options.port());
        var group =
                RaftGroup.valueOf(
                        RaftGroupId.valueOf(options.group()),
                        options.addresses().entrySet().stream()
                                .map(peer ->
                                        RaftPeer.newBuilder()
                                                .setId(peer.getKey().value())
                                                .setAddress(peer.getValue())
                                                .build())
                                .toList());
        server =
                RaftServer.newBuilder()
                        .setServerId(RaftPeerId.valueOf(options.self().value()))
                        .setGroup(group)
                        .setProperties(properties)
                        .setStateMachine(new RowMachine())
                        .build();
        server.start();
        division = server.getDivision(group.getGroupId());
    }

    private final class RowMachine extends BaseStateMachine {
        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            LogEntryProto entry = transaction.getLogEntry();
            rows.apply(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer());
            updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
            return CompletableFuture.completedFuture(Message.EMPTY);
        }
    }

    @Override
    public boolean leads() {
        return division.getInfo().isLeaderReady();
    }

    @Override
    public void write(long row) {
        var request =
                RaftClientRequest.newBuilder()
                        .setClientId(client)
                        .setServerId(server.getId())
                        .setGroupId(division.getMemberId().getGroupId())
                        .setCallId(row)
                        .setMessage(
                                Message.valueOf(
                                        UnsafeByteOperations.unsafeWrap(BaselineRows.entry(row))))
                        .setType(RaftClientRequest.writeRequestType())
                        .build();
        try {
            RaftClientReply reply =
                    ((RaftClientAsynchronousProtocol) division)
                            .submitClientRequestAsync(request)
                            .join();
            if (!reply.isSuccess()) {
                throw reply.getException();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void close() {
        try (rows) {
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
