package dev.hedgerow.cli.session;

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
}
