package dev.hedgerow.cli.session;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.IVersionProvider;

/** The version of the command line, from its archive. */
public final class Versions implements IVersionProvider {
    public static String own() {
        return Optional.ofNullable(Versions.class.getPackage().getImplementationVersion())
                .orElse("development");
    }

    @Override
    public String[] getVersion() {
        return new String[] {"hedgerow " + own()};
    }

    /** The directory of the distribution that runs this command. */
    public static Path home() {
        return given("hedgerow.home");
    }

    /** The executable {@code hedgerow} of that distribution. */
    public static Path launcher() {
        return given("hedgerow.launcher");
    }

    private static Path given(String property) {
        String path = System.getProperty(property, "");
        if (path.isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "This command starts a server and must be run by bin/hedgerow, the launcher script: use that script instead of starting Java directly");
        }
        return Path.of(path);
    }
}
