package dev.hedgerow.cli.automation;

import dev.hedgerow.api.Release;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.GraphLock;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code lock}. */
@Command(name = "lock")
public final class LockCommands {
    private final Session session;

    public LockCommands(Session session) {
        this.session = session;
    }

    @Command(name = "show")
    int show(@Parameters(paramLabel = "GRAPH") GraphAddress address) {
        return answer(lock(address).show());
    }

    @Command(name = "acquire")
    int acquire(
            @Parameters(paramLabel = "GRAPH") GraphAddress address,
            @Parameters(paramLabel = "HOLDER") String holder,
            @Option(names = "--lease", paramLabel = "DURATION", defaultValue = "5m") String lease) {
        return session.answer(
                lock(address).acquire(holder, OptionUnits.duration(lease)),
                lock -> session.print(lock.token().orElseThrow()));
    }

    @Command(name = "renew")
    int renew(
            @Parameters(paramLabel = "GRAPH") GraphAddress address,
            @Parameters(paramLabel = "TOKEN") String token,
            @Option(names = "--lease", paramLabel = "DURATION", defaultValue = "5m") String lease) {
        return answer(lock(address).renew(token, OptionUnits.duration(lease)));
    }

    @Command(name = "release")
    int release(
            @Parameters(paramLabel = "GRAPH") GraphAddress address,
            @Parameters(paramLabel = "TOKEN") String token) {
        return answer(lock(address).release(token));
    }

    @Command(name = "break")
    int breakLock(@Parameters(paramLabel = "GRAPH") GraphAddress address) {
        return answer(lock(address).breakLock());
    }

    private GraphLock lock(GraphAddress address) {
        return session.server().graph(address.graph()).lock();
    }

    private int answer(Release.Lock lock) {
        String state =
                lock.held()
                        .map(held ->
                                "held by %s until %s"
                                        .formatted(held.holder(), TextFormat.moment(held.until())))
                        .orElse("free");
        return session.answer(
                lock, _ -> session.print("The lock of %s is %s".formatted(lock.graph(), state)));
    }
}
