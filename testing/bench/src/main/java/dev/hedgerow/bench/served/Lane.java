package dev.hedgerow.bench.served;

import dev.hedgerow.bench.served.Protocol.Request;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** One protocol of one server on this machine, with its open connections. Not thread-safe. */
final class Lane implements AutoCloseable {
    private final String name;
    private final int port;
    private final Protocol protocol;
    private final List<SocketChannel> channels = new ArrayList<>();

    Lane(String name, int port, Protocol protocol) {
        this.name = name;
        this.port = port;
        this.protocol = protocol;
    }

    String name() {
        return name;
    }

    Protocol protocol() {
        return protocol;
    }

    /** Replaces the connections with one for each client. */
    void connect(int clients) throws IOException {
        close();
        for (int client = 0; client < clients; client++) {
            var channel =
                    SocketChannel.open(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
            channels.add(channel);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            Optional<Request> greeting = protocol.greet(channel);
            channel.configureBlocking(false);
            if (greeting.isPresent()) {
                var _ = exchange(client, greeting.get());
            }
        }
    }

    /** Encodes the calls of a client, and keeps that many of their first responses. */
    Replay prepare(int client, List<Call> calls, int kept) {
        List<Request> requests = calls.stream().map(protocol::encode).toList();
        return new Replay(protocol, channels.get(client), requests, kept);
    }

    byte[] exchange(int client, Request request) throws IOException {
        var replay = new Replay(protocol, channels.get(client), List.of(request), 1);
        var _ = Replay.run(List.of(replay), Long.MAX_VALUE);
        return replay.firstResponses().getFirst();
    }

    List<?> query(Call call) throws IOException {
        return protocol.rows(exchange(0, protocol.encode(call)));
    }

    void execute(Call call) throws IOException {
        var _ = exchange(0, protocol.encode(call));
    }

    @Override
    public void close() throws IOException {
        for (SocketChannel channel : channels) {
            channel.close();
        }
        channels.clear();
    }
}
