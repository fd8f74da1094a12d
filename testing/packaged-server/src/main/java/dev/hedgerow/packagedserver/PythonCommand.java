package dev.hedgerow.packagedserver;

import dev.hedgerow.harness.Repository;
import java.nio.file.Path;
import java.util.List;

/**
 * Runs the Python of a virtual environment. {@code testing/install-clients} compiles no modules,
 * because few are ever imported. So the first process that imports one caches its bytecode in
 * {@code target}, also where the machine forbids that beside the sources.
 */
public final class PythonCommand {
    private PythonCommand() {}

    /** A process whose standard error is part of its output. */
    public static ProcessBuilder of(Path python, String... arguments) {
        var builder = new ProcessBuilder(python.toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().remove("PYTHONDONTWRITEBYTECODE");
        builder.environment()
                .put("PYTHONPYCACHEPREFIX", Repository.file("target/pycache").toString());
        return builder;
    }
}
