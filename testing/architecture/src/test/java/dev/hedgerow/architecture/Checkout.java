package dev.hedgerow.architecture;

import dev.hedgerow.harness.Repository;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Lists the files of the checkout, without entering what builds and tools have created. */
final class Checkout {
    private static final Pattern NOT_OURS = Pattern.compile("target|node_modules|\\.(?!github).+");

    private Checkout() {}

    /** The files whose names end with the suffix, sorted. */
    static List<Path> files(String suffix) throws IOException {
        Path root = Repository.root();
        var found = new ArrayList<Path>();
        Files.walkFileTree(
                root,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(
                            Path directory, BasicFileAttributes attributes) {
                        boolean skipped =
                                !directory.equals(root)
                                        && NOT_OURS.matcher(String.valueOf(directory.getFileName()))
                                                .matches();
                        return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                        if (file.toString().endsWith(suffix)) {
                            found.add(file);
                        }
                        return FileVisitResult.CONTINUE;
                    }
                });
        return found.stream().sorted().toList();
    }
}
