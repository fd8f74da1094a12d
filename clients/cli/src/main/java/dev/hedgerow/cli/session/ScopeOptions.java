package dev.hedgerow.cli.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that name the project whose facts a command reads and writes in a memory. */
public final class ScopeOptions {
    private static final String GIT = ".git";

    @Option(names = "--scope", paramLabel = "NAME")
    Optional<String> name = Optional.empty();

    @Option(names = "--scope-from-git")
    boolean isFromGit;

    public boolean isGiven() {
        return isFromGit || name.isPresent();
    }

    /** One global entry of an agent also starts outside of repositories, so that is no error. */
    public Optional<String> scope(Session session) throws IOException {
        if (isFromGit && name.isPresent()) {
            throw UsageErrors.of("Specify either --scope or --scope-from-git");
        }
        if (name.filter(String::isBlank).isPresent()) {
            throw UsageErrors.of(
                    "--scope must not be empty: specify a project, or omit the option");
        }
        if (!isFromGit) {
            return name;
        }
        Path directory = Path.of("").toAbsolutePath();
        Optional<String> found = repository(directory);
        if (found.isEmpty()) {
            session.terminal()
                    .err()
                    .println(
                            "hedgerow: %s is not in a Git repository, so only the facts without a scope are used"
                                    .formatted(directory));
        }
        return found;
    }

    /**
     * The name of the main worktree, or of a bare repository. It reads the files of
     * gitrepository-layout(5), because an agent's environment need not have {@code git}.
     */
    static Optional<String> repository(Path directory) throws IOException {
        for (Path each = directory; each != null; each = each.getParent()) {
            Path git = each.resolve(GIT);
            if (Files.isRegularFile(git)) {
                git = each.resolve(Files.readString(git).replaceFirst("^gitdir:", "").strip());
                Path common = git.resolve("commondir");
                return name(
                        Files.exists(common) ? git.resolve(Files.readString(common).strip()) : git);
            }
            if (Files.exists(git.resolve("HEAD"))) {
                return name(git);
            }
        }
        return Optional.empty();
    }

    /** {@code shop/.git}, {@code shop/.bare} and {@code shop.git} are all {@code shop}. */
    private static Optional<String> name(Path gitDirectory) {
        Path git = gitDirectory.normalize();
        return Optional.ofNullable(
                        String.valueOf(git.getFileName()).startsWith(".") ? git.getParent() : git)
                .map(Path::getFileName)
                .map(name -> name.toString().replaceFirst("(?<=.)\\.git$", ""));
    }
}
