package dev.hedgerow.server.live.uploads;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Git's three-way merge of trees with one file per value.
 *
 * @param merged the files without a conflict
 */
public record GitMerge(Map<String, String> merged, Set<String> conflicts) {
    static GitMerge of(
            Path repository,
            Map<String, String> base,
            Map<String, String> ours,
            Map<String, String> theirs)
            throws IOException, InterruptedException {
        if (!Files.exists(repository.resolve("HEAD"))) {
            git(Files.createDirectories(repository), "", "init", "--bare", "-q");
        }
        var stream = new StringBuilder();
        Map.of("base", base, "ours", ours, "theirs", theirs)
                .forEach((name, tree) -> {
                    stream.append(
                            "commit refs/heads/"
                                    + name
                                    + "\ncommitter t <t@example.com> 0 +0000\ndata 0\n");
                    tree.forEach((file, value) ->
                            stream.append(
                                    "M 644 inline "
                                            + file
                                            + "\ndata "
                                            + (value.length() + 1)
                                            + "\n"
                                            + value
                                            + "\n"));
                });
        git(repository, stream.toString(), "fast-import", "--quiet", "--force");
        Files.deleteIfExists(repository.resolve("index"));
        git(repository, "", "read-tree", "-i", "-m", "--aggressive", "base", "ours", "theirs");
        var result = new GitMerge(new TreeMap<>(), new TreeSet<>());
        // mode, blob, stage and path
        List<String[]> entries =
                git(repository, "", "ls-files", "--stage").stream()
                        .map(line -> line.split("\\s", -1))
                        .toList();
        List<String> blobs =
                git(
                        repository,
                        entries.stream()
                                .map(entry -> entry[1] + "\n")
                                .collect(Collectors.joining()),
                        "cat-file",
                        "--batch");
        for (int i = 0; i < entries.size(); i++) {
            if (entries.get(i)[2].equals("0")) {
                result.merged.put(entries.get(i)[3], blobs.get(3 * i + 1));
            } else {
                result.conflicts.add(entries.get(i)[3]);
            }
        }
        return result;
    }

    /** Runs git on a bare repository, and returns the lines of its output. */
    public static List<String> git(Path repository, String input, String... arguments)
            throws IOException, InterruptedException {
        Process git =
                new ProcessBuilder(
                                Stream.concat(
                                                Stream.of("git", "--git-dir=" + repository),
                                                Stream.of(arguments))
                                        .toList())
                        .redirectInput(
                                Files.writeString(repository.resolve("input"), input).toFile())
                        .redirectErrorStream(true)
                        .start();
        String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(git.waitFor()).as(output).isZero();
        return output.lines().toList();
    }
}
