package dev.hedgerow.cli.access;

import dev.hedgerow.cli.session.UsageErrors;
import java.io.BufferedReader;
import java.io.Console;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Reads passwords from the terminal without an echo, or else as lines of standard input. An
 * argument would be in the list of processes.
 */
final class PasswordPrompt {
    private final Optional<Console> console =
            Optional.ofNullable(System.console()).filter(Console::isTerminal);
    private final BufferedReader lines =
            new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    private boolean hasRead;

    String read(String title) throws IOException {
        Optional<String> typed =
                console.isEmpty()
                        ? Optional.ofNullable(lines.readLine())
                        : Optional.ofNullable(console.get().readPassword("%s: ", title))
                                .map(String::new);
        if (typed.isEmpty()) {
            throw UsageErrors.of(
                    hasRead && console.isEmpty()
                            ? "Standard input must contain two lines: the current password, then the new one"
                            : "No password given: type it at the prompt, or pass it as a line on standard input");
        }
        hasRead = true;
        return typed.get();
    }

    String readNew() throws IOException {
        String first = read("New password");
        if (console.isPresent() && !read("Again").equals(first)) {
            throw UsageErrors.of("The passwords do not match; nothing was changed");
        }
        return first;
    }
}
