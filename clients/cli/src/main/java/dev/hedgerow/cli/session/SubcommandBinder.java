package dev.hedgerow.cli.session;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Creates subcommands from annotated methods and from {@link PlainCommand}s. Picocli would call the
 * methods on the object of the parent command and count its options among their parameters. This
 * class calls them on their own object.
 */
public final class SubcommandBinder {
    private final Session session;
    private final CurrentGraph currentGraph;
    private final Predicate<String> needsArguments;

    /**
     * @param needsArguments by the last word of a command. The others are only names, for lists of
     *     commands and for suggestions.
     */
    public SubcommandBinder(Session session, Predicate<String> needsArguments) {
        this.session = session;
        this.needsArguments = needsArguments;
        this.currentGraph = session.current();
    }

    /**
     * Adds a top-level command. If the holder's class has this name, its annotated methods are the
     * subcommands; otherwise its method of this name is the command.
     */
    public CommandLine add(CommandLine root, String name, Object holder) {
        Command noun = holder.getClass().getAnnotation(Command.class);
        if (noun != null && noun.name().equals(name)) {
            addGroup(root, holder);
        } else {
            Method method =
                    CommandLine.getCommandMethods(holder.getClass(), null).stream()
                            .filter(each -> nameOf(each).equals(name))
                            .findFirst()
                            .orElseThrow();
            root.addSubcommand(name, bound(holder, method));
        }
        return Objects.requireNonNull(root.getSubcommands().get(name));
    }

    /**
     * Adds the holder's commands: below the name of its class if it has one, otherwise directly.
     */
    public void addGroup(CommandLine parent, Object holder) {
        Command noun = holder.getClass().getAnnotation(Command.class);

        var commands = new TreeMap<String, CommandSpec>();
        for (Method method : CommandLine.getCommandMethods(holder.getClass(), null)) {
            commands.put(nameOf(method), bound(holder, method));
        }
        if (holder instanceof PlainCommand.Group group) {
            group.plainCommands().forEach(plain -> commands.put(plain.name(), bound(plain)));
        }
        if (noun == null || noun.name().equals(CommandSpec.DEFAULT_COMMAND_NAME)) {
            commands.forEach(parent::addSubcommand);
            return;
        }
        CommandSpec spec = withHelp(CommandSpec.create());
        commands.forEach(spec::addSubcommand);
        parent.addSubcommand(noun.name(), spec);
    }

    private static String nameOf(Method method) {
        return method.getAnnotation(Command.class).name();
    }

    private static CommandSpec withHelp(CommandSpec spec) {
        return spec.addOption(OptionSpec.builder("-h", "--help").usageHelp(true).build());
    }

    private @Nullable Object value(ArgSpec argument) {
        Object value = argument.getValue();
        return switch (value) {
            // the label is the contract: such a command would ignore the view, and use main
            case GraphAddress address
                    when address.at().isPresent() && argument.paramLabel().equals("GRAPH") ->
                    throw UsageErrors.of(
                            "The graph must be given without '@%s' here: this command takes any branch as a separate argument or option; see its --help"
                                    .formatted(address.branch()));
            case String number when argument.paramLabel().equals("REVIEW") ->
                    number.replaceFirst("^#", "");
            case GraphAddress graphAddress -> {
                if (argument.paramLabel().contains("[@") && !session.json()) {
                    currentGraph.bypassedBy(graphAddress).ifPresent(this::warnOfMain);
                }
                yield currentGraph.resolved(graphAddress);
            }
            case Optional<?> some when some.orElse(null) instanceof GraphAddress graphAddress ->
                    Optional.of(currentGraph.resolved(graphAddress));
            case null, default -> value;
        };
    }

    /** After Git's checkout, a user expects the current branch in every command. */
    private void warnOfMain(GraphAddress current) {
        session.terminal()
                .err()
                .println(
                        "hedgerow: %1$s means %1$s@main. For the current branch, write . or %2$s"
                                .formatted(current.graph(), current));
    }

    /** A mixin is one argument for all its options. Mixins are the last parameters of a method. */
    private Object[] arguments(CommandSpec method) {
        Collection<CommandSpec> mixins = method.mixins().values();
        return Stream.<@Nullable Object>concat(
                        method.args().stream()
                                .filter(each ->
                                        mixins.stream()
                                                .noneMatch(mixin -> mixin.args().contains(each)))
                                .map(this::value),
                        mixins.stream().map(CommandSpec::userObject))
                .toArray();
    }

    private CommandSpec bound(PlainCommand command) {
        if (!needsArguments.test(command.name())) {
            return CommandSpec.create();
        }
        var arguments = new RequestArguments(command.endpoint(), this::value);
        Callable<Integer> call = () -> command.action().run(session, arguments);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(call);
        arguments.specs().forEach(spec::add);
        return withHelp(spec);
    }

    private CommandSpec bound(Object holder, Method method) {
        if (!needsArguments.test(nameOf(method))) {
            return CommandSpec.create();
        }
        CommandSpec own = CommandSpec.forAnnotatedObject(method);
        Callable<Object> call =
                () -> {
                    try {
                        Object[] values = arguments(own);
                        return method.invoke(holder, values);
                    } catch (InvocationTargetException e) {
                        if (e.getCause() instanceof Exception cause) {
                            throw cause;
                        }
                        throw e;
                    }
                };
        method.setAccessible(true);
        CommandSpec spec = CommandSpec.wrapWithoutInspection(call);
        own.args().forEach(spec::add);
        return withHelp(spec);
    }
}
