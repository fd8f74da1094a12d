package dev.hedgerow.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.cli.agent.McpCommand;
import dev.hedgerow.cli.command.BranchCommands;
import dev.hedgerow.cli.command.ClusterCommands;
import dev.hedgerow.cli.command.CompletionCommands;
import dev.hedgerow.cli.command.DoctorCommands;
import dev.hedgerow.cli.command.FreshnessCommands;
import dev.hedgerow.cli.command.GraphCommands;
import dev.hedgerow.cli.command.HelpCommands;
import dev.hedgerow.cli.command.HistoryCommands;
import dev.hedgerow.cli.command.InstanceCommands;
import dev.hedgerow.cli.command.KeyCommands;
import dev.hedgerow.cli.command.NodeCommands;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.command.PlacementCommands;
import dev.hedgerow.cli.command.QueryCommands;
import dev.hedgerow.cli.command.ReleaseCommands;
import dev.hedgerow.cli.command.ReviewCommands;
import dev.hedgerow.cli.command.RowCommands;
import dev.hedgerow.cli.command.SchemaCommands;
import dev.hedgerow.cli.command.TableCommands;
import dev.hedgerow.cli.command.TokenCommands;
import dev.hedgerow.cli.command.UseCommands;
import dev.hedgerow.cli.command.VolumeCommands;
import dev.hedgerow.cli.demo.DemoCommand;
import dev.hedgerow.cli.imports.ImportCommand;
import dev.hedgerow.cli.session.Failures;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.HelpOverview;
import dev.hedgerow.cli.session.Options;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.SubcommandBinder;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;

/** Entry point of the command line. */
public final class Main {
    private static final int WIDTH_UNKNOWN = 100;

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
        CommandLine line = line(options, session);
        Failures failures = new Failures(options, terminal);
        line.setExecutionExceptionHandler((exception, _, _) -> failures.failed(exception));
        line.setParameterExceptionHandler(failures::misused);
        if (arguments.isEmpty()) {
            line.usage(line.getOut());
            return 0;
        }
        int code = line.execute(arguments.toArray(String[]::new));
        try {
            terminal.check();
            return code;
        } catch (IOException e) {
            return code == 0 ? failures.failed(e) : code;
        }
    }

    private static CommandLine line(Options options, Session session) {
        Terminal terminal = session.terminal();
        CommandLine line = new CommandLine(options);
        var subcommandBinder = new SubcommandBinder(session.current());
        subcommandBinder.addNoun(line, new GraphCommands(session));
        subcommandBinder.addNoun(line, new SchemaCommands(session));
        subcommandBinder.addNoun(line, new BranchCommands(session));
        subcommandBinder.addNoun(line, new ReviewCommands(session));
        subcommandBinder.addNoun(line, new ReleaseCommands(session));
        subcommandBinder.addNoun(line, new OperationCommands(session));
        subcommandBinder.addNoun(line, new InstanceCommands(session));
        subcommandBinder.addNoun(line, new VolumeCommands(session));
        subcommandBinder.addNoun(line, new PlacementCommands(session));
        subcommandBinder.addNoun(line, new ClusterCommands(session));
        subcommandBinder.addNoun(line, new TokenCommands(session));
        subcommandBinder.addNoun(line, new TableCommands(session));
        subcommandBinder.addNoun(line, new KeyCommands(session));
        List<Object> holders =
                List.of(
                        new ImportCommand(session),
                        new RowCommands(session),
                        new HistoryCommands(session),
                        new QueryCommands(session),
                        new McpCommand(session),
                        new FreshnessCommands(session),
                        new NodeCommands(session),
                        new UseCommands(session),
                        new DoctorCommands(session),
                        new HelpCommands(session, line),
                        new CompletionCommands(session, line),
                        new DemoCommand(terminal, session.environment(), () -> options.data));
        for (Object holder : holders) {
            subcommandBinder.add(line, holder);
        }
        SubcommandBinder.explain(line);
        line.registerConverter(GraphAddress.class, GraphAddress::parse);
        line.setCaseInsensitiveEnumValuesAllowed(true);
        line.setUsageHelpWidth(terminal.live() ? terminal.outWidth() : WIDTH_UNKNOWN);
        line.setOut(new PrintWriter(terminal.out(), true, UTF_8));
        line.setErr(new PrintWriter(terminal.err(), true, UTF_8));
        line.getHelpSectionMap()
                .put(
                        CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
                        HelpOverview::commands);
        return line;
    }
}
