package dev.hedgerow.cli.demo;

import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.ShellWords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;

/** Runs commands against the demo's server, and prints them with their output. */
record DemoShell(
        DemoOutput out,
        Path launcher,
        Path directory,
        ServerProcess server,
        Optional<String> token) {
    /** The same shell with the token of another actor. */
    DemoShell as(String secret) {
        return new DemoShell(out, launcher, directory, server, Optional.of(secret));
    }

    /** Runs a command that must succeed, and returns its output. */
    String run(String... words) {
        return run(true, Integer.MAX_VALUE, words);
    }

    /** The same, but prints only the first lines. */
    void runBriefly(int linesMax, String... words) {
        var _ = run(true, linesMax, words);
    }

    /** Runs a command that must fail. */
    void refused(String... words) {
        var _ = run(false, Integer.MAX_VALUE, words);
    }

    private String run(boolean succeeds, int linesMax, String... words) {
        out.command(ShellWords.of("hedgerow", List.of(words)));
        var builder =
                new ProcessBuilder(launcher.toString())
                        .directory(directory.toFile())
                        .redirectErrorStream(true);
        builder.command().addAll(List.of(words));
        builder.environment().put("HEDGEROW_URL", server.url());
        builder.environment().put("HEDGEROW_TOKEN", token.or(server::token).orElseThrow());
        try {
            Process process = builder.start();
            process.getOutputStream().close();
            String output =
                    new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            boolean isExpected = (process.onExit().join().exitValue() == 0) == succeeds;
            List<String> lines = output.lines().toList();
            lines.stream().limit(isExpected ? linesMax : Integer.MAX_VALUE).forEach(out::line);
            if (isExpected && lines.size() > linesMax) {
                out.line("…");
            }
            DemoOutput.require(
                    isExpected, "the last command must " + (succeeds ? "succeed" : "fail"));
            return output.strip();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Replaces a file of the working directory atomically, because a source may read it. */
    void write(String file, String text) {
        try {
            Path target = directory.resolve(file);
            Files.createDirectories(target.resolveSibling(""));
            Files.move(
                    Files.writeString(directory.resolve(".next"), text),
                    target,
                    StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
