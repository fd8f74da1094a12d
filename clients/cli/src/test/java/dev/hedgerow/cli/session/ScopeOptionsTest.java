package dev.hedgerow.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The files are those that {@code git worktree add} and {@code git submodule add} write. */
final class ScopeOptionsTest {
    @TempDir Path folder;

    private void write(String file, String line) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), line + "\n");
    }

    @Test
    void repositoryHasOneNameInAllWorktreesAndSubdirectories() throws IOException {
        write("shop/.git/HEAD", "ref: refs/heads/main");
        write("shop/.git/worktrees/fix/commondir", "../..");
        write("fix/.git", "gitdir: " + folder.resolve("shop/.git/worktrees/fix"));

        for (String directory : new String[] {"shop", "shop/src/main", "fix", "fix/src"}) {
            assertThat(ScopeOptions.repository(folder.resolve(directory)))
                    .as(directory)
                    .contains("shop");
        }
    }

    @Test
    void submodulesAndWorktreesOfBareRepositoriesHaveTheirOwnNames() throws IOException {
        write("shop/.git/HEAD", "ref: refs/heads/main");
        write("shop/lib/.git", "gitdir: ../.git/modules/lib");
        write("api.git/worktrees/main/commondir", "../..");
        write("main/.git", "gitdir: ../api.git/worktrees/main");

        assertThat(ScopeOptions.repository(folder.resolve("shop/lib"))).contains("lib");
        assertThat(ScopeOptions.repository(folder.resolve("main"))).contains("api");
    }

    @Test
    void directoryOutsideOfRepositoriesHasNoName() throws IOException {
        assertThat(ScopeOptions.repository(folder.getRoot())).isEmpty();
    }
}
