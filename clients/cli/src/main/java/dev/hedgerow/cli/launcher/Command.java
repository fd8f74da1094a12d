package dev.hedgerow.cli.launcher;

import java.util.ArrayList;
import java.util.List;

/** The arguments of {@code hedgerow}, as far as they decide which program gets them. */
record Command(List<String> words) {
    private static final List<String> WITH_VALUE =
            List.of("--url", "--token", "--data", "--open", "-o", "--output");

    /** The server's entry point expects the command first, so options before it move behind it. */
    static Command of(List<String> arguments) {
        int first = 0;
        while (first < arguments.size() && arguments.get(first).startsWith("-")) {
            first += WITH_VALUE.contains(arguments.get(first)) ? 2 : 1;
        }
        first = Math.min(first, arguments.size());
        var words = new ArrayList<>(arguments.subList(first, arguments.size()));
        var bare = new Command(List.copyOf(words));
        if (bare.is("help", "up")) {
            return new Command(List.of("up", "--help"));
        } else if (bare.writesData()) {
            words.addAll(arguments.subList(0, first));
        } else if (bare.is("config")) {
            words.addAll(Math.min(2, words.size()), arguments.subList(0, first));
        } else if (!bare.checksDirectory()) {
            return new Command(arguments);
        }
        return new Command(words);
    }

    boolean is(String... name) {
        return words.size() >= name.length && words.subList(0, name.length).equals(List.of(name));
    }

    boolean has(String option) {
        for (String word : words) {
            if (word.equals(option) || word.startsWith(option + "=")) {
                return true;
            }
        }
        return false;
    }

    /** Whether it writes a data directory. The restore of one graph is a request to a server. */
    boolean writesData() {
        return is("up")
                || is("cluster", "init")
                || is("cluster", "recover")
                || (is("backup", "restore") && !has("--graph"));
    }

    /** The check of an archived backup is a request to a server. */
    private boolean checksDirectory() {
        return is("backup", "check") && !has("--graph") && !has("--cell");
    }

    /** Whether it needs the server's code. The command line has the help of these. */
    boolean isOffline() {
        return (writesData() || checksDirectory() || is("config") || is("backup", "fetch"))
                && !has("-h")
                && !has("--help");
    }

    /** Whether it is one of {@link ClientCommands}. */
    boolean isClientOnly() {
        return !words.isEmpty() && ClientCommands.NAMES.contains(words.getFirst()) && !isOffline();
    }

    /** Whether it only prints a fixed text. */
    boolean isHelp() {
        return words.isEmpty()
                || is("help")
                || is("completion")
                || has("-h")
                || has("--help")
                || has("-V")
                || has("--version");
    }
}
