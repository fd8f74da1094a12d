package dev.hedgerow.cli;

import dev.hedgerow.cli.session.Failures;
import dev.hedgerow.cli.session.Options;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Entry point of the command line. */
public final class Main {
    private Main() {}

    public static void main(String[] arguments) {
        var environment = System.getenv();
        var terminal = Terminal.system(System.getProperties(), environment);
        System.exit(run(List.of(arguments), terminal, Environment.system(), environment));
    }

    /** Runs one command and returns its exit code. */
    public static int run(
            List<String> arguments,
            Terminal terminal,
            Environment world,
            Map<String, String> environment) {
        Options options = new Options();
        Session session = new Session(options, terminal, world, environment);
        CommandLine line = CommandTree.forArguments(options, session, arguments);
        Failures failures = new Failures(options, session);
        line.setExecutionExceptionHandler((exception, command, _) ->
                failures.failed(session.explained(exception), command.getCommandSpec()));
        line.setParameterExceptionHandler(failures::misused);
        if (arguments.isEmpty()) {
            line.usage(line.getOut());
            return 0;
        }
        int code = line.execute(arguments.toArray(String[]::new));
        session.release();
        try {
            terminal.check();
            return code;
        } catch (IOException e) {
            return code == 0 ? failures.failed(e, line.getCommandSpec()) : code;
        }
    }
}
