package dev.hedgerow.packagedserver;

import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.Environment;
import java.nio.file.Path;
import java.util.List;

/** A server of the built distribution on a free port, which tests can also pause. */
public final class PackagedServer extends ServerProcess {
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

    /** Stops the process with SIGSTOP. It does not know that time passes. */
    public void pause() {
        var _ = SystemCommand.run("kill", "-STOP", Long.toString(pid()));
    }

    /** Lets the process continue after {@link #pause}. */
    public void resume() {
        var _ = SystemCommand.run("kill", "-CONT", Long.toString(pid()));
    }
}
