package dev.hedgerow.acceptance;

import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.packagedserver.PackagedCommand;
import dev.hedgerow.packagedserver.PackagedServer;
import java.nio.file.Path;
import java.util.List;
import org.assertj.core.api.Assertions;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** The common fixture of acceptance tests: the packaged server and its data folder. */
final class AcceptanceFixture {
    static final Environment ENVIRONMENT = Environment.system();

    private AcceptanceFixture() {}

    /** A server that is not started yet, with its data in the folder. */
    static PackagedServer server(Path folder, String... flags) {
        return new PackagedServer(
                PackagedServer.distribution(), folder.resolve("data"), ENVIRONMENT, List.of(flags));
    }

    static PackagedCommand command(Path folder) {
        return new PackagedCommand(PackagedServer.distribution(), folder);
    }

    /** The exception of a call that must fail. */
    static ClientException failure(ThrowingCallable call) {
        return Assertions.catchThrowableOfType(ClientException.class, call);
    }
}
