package dev.hedgerow.cli;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.cli.access.AuditCommand;
import dev.hedgerow.cli.access.LoginCommands;
import dev.hedgerow.cli.access.OidcCommands;
import dev.hedgerow.cli.access.PolicyCommands;
import dev.hedgerow.cli.access.UserCommands;
import dev.hedgerow.cli.admin.BackupCommands;
import dev.hedgerow.cli.admin.CellCommands;
import dev.hedgerow.cli.admin.ClusterCommands;
import dev.hedgerow.cli.admin.FleetCommands;
import dev.hedgerow.cli.admin.InstanceCommands;
import dev.hedgerow.cli.admin.LauncherCommands;
import dev.hedgerow.cli.admin.PlacementCommands;
import dev.hedgerow.cli.admin.TenantCommands;
import dev.hedgerow.cli.admin.TierCommands;
import dev.hedgerow.cli.admin.VolumeCommands;
import dev.hedgerow.cli.agent.ConsoleCommand;
import dev.hedgerow.cli.agent.McpCommand;
import dev.hedgerow.cli.agent.MemoryCommands;
import dev.hedgerow.cli.analytics.AnalyzeCommand;
import dev.hedgerow.cli.automation.LockCommands;
import dev.hedgerow.cli.automation.ScheduleCommands;
import dev.hedgerow.cli.automation.WebhookCommands;
import dev.hedgerow.cli.command.ApplyCommand;
import dev.hedgerow.cli.command.BranchCommands;
import dev.hedgerow.cli.command.CheckCommands;
import dev.hedgerow.cli.command.CompletionCommands;
import dev.hedgerow.cli.command.DoctorCommands;
import dev.hedgerow.cli.command.EraseCommand;
import dev.hedgerow.cli.command.GraphCommands;
import dev.hedgerow.cli.command.HelpCommands;
import dev.hedgerow.cli.command.HideCommands;
import dev.hedgerow.cli.command.HistoryCommands;
import dev.hedgerow.cli.command.KeyCommands;
import dev.hedgerow.cli.command.MergeCommands;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.command.QueryCommands;
import dev.hedgerow.cli.command.ReleaseCommands;
import dev.hedgerow.cli.command.ReviewCommands;
import dev.hedgerow.cli.command.RowCommands;
import dev.hedgerow.cli.command.RuleCommands;
import dev.hedgerow.cli.command.RunningQueryCommands;
import dev.hedgerow.cli.command.SchemaCommands;
import dev.hedgerow.cli.command.ServerCommands;
import dev.hedgerow.cli.command.TableCommands;
import dev.hedgerow.cli.command.TagCommands;
import dev.hedgerow.cli.command.TokenCommands;
import dev.hedgerow.cli.command.UsageCommand;
import dev.hedgerow.cli.command.UseCommands;
import dev.hedgerow.cli.demo.DemoCommand;
import dev.hedgerow.cli.export.ExportCommand;
import dev.hedgerow.cli.imports.CloneCommands;
import dev.hedgerow.cli.imports.DatasetCommands;
import dev.hedgerow.cli.imports.ImportCommand;
import dev.hedgerow.cli.imports.PublicationCommands;
import dev.hedgerow.cli.imports.SourceCommands;
import dev.hedgerow.cli.query.SearchCommand;
import dev.hedgerow.cli.query.StoredCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.HelpLayout;
import dev.hedgerow.cli.session.Options;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.SubcommandBinder;
import dev.hedgerow.cli.terminal.Terminal;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;

/**
 * Builds picocli's model of the commands. Picocli reads annotations by reflection, which would
 * dominate the CPU time of a short command, so a run builds only the top-level command that it
 * names, and reads the arguments of only those commands whose names are among its words.
 */
final class CommandTree {
    private static final int DEFAULT_WIDTH = 100;

    private CommandTree() {}

    /** The smallest model that can execute the arguments. */
    static CommandLine forArguments(Options options, Session session, List<String> arguments) {
        // A completion script has every option, and an argument file can name any command.
        boolean needsAll =
                arguments.stream()
                        .anyMatch(word -> word.equals("completion") || word.startsWith("@"));
        var binder = new SubcommandBinder(session, name -> needsAll || arguments.contains(name));
        return build(options, session, binder, needed(arguments));
    }

    private static List<String> needed(List<String> arguments) {
        if (arguments.equals(List.of("--version")) || arguments.equals(List.of("-V"))) {
            return List.of();
        }
        List<String> all = HelpLayout.commandNames();
        // Help, completion and the suggestions for a misspelt name need every command. So does a
        // leading option, whose value could look like a command.
        String first = arguments.isEmpty() ? "help" : arguments.getFirst();
        boolean single = all.contains(first) && !List.of("help", "completion").contains(first);
        return single ? List.of(first) : all;
    }

    private static CommandLine build(
            Options options, Session session, SubcommandBinder binder, List<String> names) {
        Terminal terminal = session.terminal();
        CommandLine root = new CommandLine(options);
        for (String name : names) {
            CommandLine command = binder.add(root, name, holder(name, options, session, root));
            groupsBelow(name, session).forEach(group -> binder.addGroup(command, group));
        }
        root.registerConverter(GraphAddress.class, GraphAddress::parse);
        root.setCaseInsensitiveEnumValuesAllowed(true);
        root.setUsageHelpWidth(terminal.live() ? terminal.outWidth() : DEFAULT_WIDTH);
        root.setOut(new PrintWriter(terminal.out(), true, UTF_8));
        root.setErr(new PrintWriter(terminal.err(), true, UTF_8));
        HelpLayout.install(root);
        return root;
    }

    /** The object whose annotated methods implement a top-level command. */
    static Object holder(String name, Options options, Session session, CommandLine root) {
        return switch (name) {
            case "apply" -> new ApplyCommand(session);
            case "audit" -> new AuditCommand(session);
            case "auth" -> new LoginCommands(session);
            case "backup" -> new BackupCommands(session);
            case "branch" -> new BranchCommands(session);
            case "check" -> new CheckCommands(session);
            case "clone", "pull", "push", "publish" -> new CloneCommands(session);
            case "cluster" -> new ClusterCommands(session);
            case "completion" -> new CompletionCommands(session, root);
            case "config", "up" -> new LauncherCommands();
            case "console" -> new ConsoleCommand(session);
            case "demo" -> new DemoCommand(session.terminal(), session.environment(), options);
            case "export" -> new ExportCommand(session);
            case "diff", "load", "log" -> new RowCommands(session);
            case "doctor" -> new DoctorCommands(session);
            case "query", "shell" -> new QueryCommands(session);
            case "fleet" -> new FleetCommands(session);
            case "graph" -> new GraphCommands(session);
            case "help" -> new HelpCommands(session, root);
            case "hide", "unhide" -> new HideCommands(session);
            case "erase" -> new EraseCommand(session);
            case "blame", "cherry-pick", "history", "revert" -> new HistoryCommands(session);
            case "import" -> new ImportCommand(session);
            case "mcp" -> new McpCommand(session);
            case "memory" -> new MemoryCommands(session);
            case "merge" -> new MergeCommands(session);
            case "operation" -> new OperationCommands(session);
            case "release" -> new ReleaseCommands(session);
            case "review" -> new ReviewCommands(session);
            case "rule" -> new RuleCommands(session);
            case "running-query" -> new RunningQueryCommands(session);
            case "schedule" -> new ScheduleCommands(session);
            case "schema" -> new SchemaCommands(session);
            case "publication" -> new PublicationCommands(session);
            case "source" -> new SourceCommands(session);
            case "search" -> new SearchCommand(session);
            case "status" -> new ServerCommands(session);
            case "stored-query" -> new StoredCommands(session);
            case "table" -> new TableCommands(session);
            case "tag" -> new TagCommands(session);
            case "tenant" -> new TenantCommands(session);
            case "token" -> new TokenCommands(session);
            case "use" -> new UseCommands(session);
            case "webhook" -> new WebhookCommands(session);
            default ->
                    throw new IllegalArgumentException(
                            "Internal error, please report it: no class implements the command "
                                    + name);
        };
    }

    /** The classes that contribute further subcommands to a top-level command. */
    static List<Object> groupsBelow(String name, Session session) {
        return switch (name) {
            case "fleet" ->
                    List.of(
                            new CellCommands(session),
                            new InstanceCommands(session),
                            new PlacementCommands(session),
                            new TierCommands(session),
                            new VolumeCommands(session));
            case "auth" ->
                    List.of(
                            new OidcCommands(),
                            new PolicyCommands(session),
                            new UserCommands(session));
            case "graph" ->
                    List.of(
                            new AnalyzeCommand(session),
                            new DatasetCommands(session),
                            new UsageCommand(session));
            case "release" -> List.of(new LockCommands(session));
            case "table" -> List.of(new KeyCommands(session));
            default -> List.of();
        };
    }
}
