package dev.hedgerow.packagedserver;

import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A server of the built distribution on a free port, which tests can also pause. */
public final class PackagedServer extends ServerProcess {
    private static final String ONLY_HASHES =
            """
            [{match: ["sun/security/provider/*.*", "com/sun/crypto/provider/*.*"],
              c2: {Exclude: false, Enable: true}},
             {match: "*.*", c2: {Exclude: true}}]
            """;
    private static final String WITH_DIRECTIVES =
            "-XX:TieredStopAtLevel=4 -XX:+UnlockDiagnosticVMOptions -XX:CompilerDirectivesFile=";

    /**
     * @param distribution the folder that holds {@code bin/hedgerow}
     * @param data folder, created at the first start
     */
    public PackagedServer(Path distribution, Path data, Environment world) {
        this(distribution, data, world, List.of());
    }

    /**
     * @param distribution the folder that holds {@code bin/hedgerow}
     * @param data folder, created at the first start
     * @param flags of {@code hedgerow up}, in addition to port and data folder
     */
    public PackagedServer(Path distribution, Path data, Environment world, List<String> flags) {
        super(distribution.resolve("bin/hedgerow"), data, 0, world);
        addFlags(flags);
    }

    /** A server that keeps its address when it restarts, as the cells of a fleet need. */
    public PackagedServer(Path data, int port) {
        super(distribution().resolve("bin/hedgerow"), data, port, Environment.system());
    }

    /** The folder of the packaged server from the build. */
    public static Path distribution() {
        return Repository.file("dist/target/hedgerow");
    }

    /** A value for {@code HEDGEROW_JAVA_OPTS}: the options of the test run, and then these. */
    public static String javaOptions(String more) {
        return System.getenv().getOrDefault("HEDGEROW_JAVA_OPTS", "") + " " + more;
    }

    /**
     * Lets C2 compile the hash functions of the next starts, and nothing else. Only C2 has the
     * intrinsic for SHA-256, without which the hash of a password takes seconds.
     *
     * @param folder gets a file of compiler directives; its path must have no space
     */
    public void expectPasswords(Path folder) throws IOException {
        Path directives = Files.writeString(folder.resolve("hashes.directives"), ONLY_HASHES);
        set("HEDGEROW_JAVA_OPTS", javaOptions(WITH_DIRECTIVES + directives));
    }

    /** Stops the process with SIGSTOP. It does not know that time passes. */
    public void pause() {
        var _ = SystemCommand.run("kill", "-STOP", Long.toString(pid()));
    }

    /** Lets the process continue after {@link #pause}. */
    public void resume() {
        var _ = SystemCommand.run("kill", "-CONT", Long.toString(pid()));
    }
}
