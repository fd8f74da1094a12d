package dev.hedgerow.bench.cluster;

import dev.hedgerow.kernel.Environment;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The processes of {@link MemberMain} that form a group. */
final class MemberGroup implements AutoCloseable {
    /** The beginning of each answer, which tells it from other output. */
    static final String ANSWER = "answer: ";

    private static final long START_NANOS = 60_000_000_000L;
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final List<Member> members = new ArrayList<>();

    /** What a group runs. */
    enum Kind {
        /** The store on one server, with its own log and group commit. */
        ONE_MEMBER(1),
        /** The store on three servers. */
        CLUSTER(3),
        /** Apache Ratis on three servers, with an entry for each write. */
        RATIS(3),

        /** The same with Hedgerow's transport instead of gRPC. */
        LOG(3);

        private final int size;

        Kind(int size) {
            this.size = size;
        }
    }

    /** Throughput, and latencies in milliseconds. */
    record Result(double perSecond, double median, double worst) {
        @Override
        public String toString() {
            return String.format(
                    Locale.ROOT, "%.0f/s, p50 %.2f ms, p99 %.1f ms", perSecond, median, worst);
        }
    }

    private record Member(Process process, PrintWriter in, BufferedReader out) {
        String ask(String line) throws IOException {
            in.println(line);
            for (String answer = out.readLine(); answer != null; answer = out.readLine()) {
                if (answer.startsWith(ANSWER)) {
                    return answer.substring(ANSWER.length());
                }
            }
            throw new IOException("A process of the group has ended");
        }
    }

    MemberGroup(Kind kind, Path folder) throws IOException, GeneralSecurityException {
        var folders = new ArrayList<Path>();
        for (int i = 0; i < kind.size; i++) {
            folders.add(folder.resolve(kind + "-" + i));
        }
        MemberOptions.write(folders);
        for (int i = 0; i < kind.size; i++) {
            members.add(start(kind, folders.get(i), i));
        }
        var _ = leader();
    }

    private static Member start(Kind kind, Path folder, int number) throws IOException {
        var builder =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx512m",
                        "--enable-native-access=ALL-UNNAMED",
                        "--sun-misc-unsafe-memory-access=allow",
                        "-Djdk.trackAllThreads=false",
                        "-XX:+UseCompactObjectHeaders",
                        "-cp",
                        System.getProperty("java.class.path"),
                        MemberMain.class.getName(),
                        kind.name(),
                        folder.toString(),
                        Integer.toString(number));
        Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
        return new Member(
                process,
                new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true),
                process.inputReader(StandardCharsets.UTF_8));
    }

    private Member leader() throws IOException {
        long begin = System.nanoTime();
        while (System.nanoTime() - begin < START_NANOS) {
            for (Member member : members) {
                if (Boolean.parseBoolean(member.ask("leads"))) {
                    return member;
                }
            }
            Environment.system().clock().sleep(PAUSE);
        }
        throw new IOException("The group has no leader");
    }

    /** Writes through the leader. */
    Result write(int clients, long millis) throws IOException {
        return result(leader().ask("write %d %d".formatted(clients, millis)));
    }

    /**
     * Reads with one client.
     *
     * @param atLeader whether the leader is asked, or another member
     * @param pause microseconds before each read
     */
    Result read(boolean atLeader, int count, int pause) throws IOException {
        Member leader = leader();
        Member asked =
                members.stream()
                        .filter(member -> atLeader == member.equals(leader))
                        .findFirst()
                        .orElseThrow();
        return result(asked.ask("read %d %d".formatted(count, pause)));
    }

    private static Result result(String answer) {
        String[] numbers = answer.split(" ", -1);
        return new Result(
                Double.parseDouble(numbers[0]),
                Double.parseDouble(numbers[1]),
                Double.parseDouble(numbers[2]));
    }

    @Override
    public void close() {
        members.forEach(member -> member.in().close());
        members.forEach(member -> member.process().onExit().join());
    }
}
