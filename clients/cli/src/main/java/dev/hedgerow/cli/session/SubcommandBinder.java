package dev.hedgerow.cli.session;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Creates subcommands from annotated methods. Picocli would call the methods on the object of the
 * parent command and count its options among their parameters. This class calls them on their own
 * object.
 */
public final class SubcommandBinder {
    private final CurrentGraph currentGraph;

    /**
     * @param currentGraph replaces {@code .} in arguments
     */
    public SubcommandBinder(CurrentGraph currentGraph) {
        this.currentGraph = currentGraph;
    }

    /** Adds each annotated method of the holder as a subcommand. */
    public void add(CommandLine line, Object holder) {
        new CommandLine(holder)
                .getSubcommands()
                .forEach((name, verb) -> line.addSubcommand(name, bound(holder, verb)));
    }

    /** Adds the holder's noun as a command, with each annotated method as a subcommand. */
    public void addNoun(CommandLine line, Object holder) {
        CommandSpec own = new CommandLine(holder).getCommandSpec();
        CommandSpec noun = CommandSpec.create();
        noun.usageMessage().description(own.usageMessage().description());
        CommandLine below = new CommandLine(noun);
        add(below, holder);
        line.addSubcommand(own.name(), below);
    }

    /** Adds {@code --help} to every subcommand. */
    public static void explain(CommandLine line) {
        for (CommandLine verb : line.getSubcommands().values()) {
            verb.getCommandSpec().mixinStandardHelpOptions(true);
            verb.getCommandSpec().versionProvider(new Versions());
            explain(verb);
        }
    }

    private @Nullable Object value(ArgSpec argument) {
        Object value = argument.getValue();
        return switch (value) {
            case GraphAddress graphAddress -> currentGraph.resolved(graphAddress);
            case Optional<?> some when some.orElse(null) instanceof GraphAddress graphAddress ->
                    Optional.of(currentGraph.resolved(graphAddress));
            case null, default -> value;
        };
    }

    private CommandSpec bound(Object holder, CommandLine verb) {
        CommandSpec own = verb.getCommandSpec();
        Method method = (Method) own.userObject();
        Callable<Object> call =
                () -> {
                    try {
                        Object[] values = own.args().stream().map(this::value).toArray();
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
        spec.usageMessage().description(own.usageMessage().description());
        spec.usageMessage().footer(own.usageMessage().footer());
        return spec;
    }
}
