package dev.hedgerow.search.index;

import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.search.IndexDefinition;
import dev.hedgerow.search.segment.Segment;
import dev.hedgerow.search.segment.SegmentWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.lucene.util.IOUtils;
import org.apache.lucene.util.Version;

/** The files of all indexes. A failure to delete or to read one is logged: all are derived. */
record IndexFolders(Path root, Clock clock) {
    private static final System.Logger LOG = System.getLogger(IndexFolders.class.getName());

    /** Changes with the content of segments. Analyzers can also change with Lucene. */
    private static final int FORMAT = 1;

    /** Lucene writes this file last, at the only commit of a segment. */
    private static final String COMMIT = "segments_1";

    /**
     * Old commits and other branches can have an index that a head has dropped, so only time tells.
     */
    private static final Duration UNUSED_MAX = Duration.ofDays(7);

    Path of(Indexes.Key key) {
        IndexDefinition definition = key.definition();
        String text =
                String.join(
                        "\0\0",
                        FORMAT
                                + " "
                                + Version.LATEST
                                + " "
                                + definition.isOfNodes()
                                + " "
                                + definition.content(),
                        String.join("\0", definition.labels()),
                        String.join("\0", definition.properties())
                                + String.join("\1", definition.hidden()));
        return root.resolve(key.graph())
                .resolve(
                        key.epoch()
                                + "-"
                                + UUID.nameUUIDFromBytes(text.getBytes(StandardCharsets.UTF_8)));
    }

    /** An empty folder for a segment. */
    Path create(Indexes.Key key) throws IOException {
        sweep(root.resolve(key.graph()));
        return Files.createTempDirectory(Files.createDirectories(of(key)), "");
    }

    /** Opens the segments of an index, and deletes those that are damaged or incomplete. */
    List<Segment> load(Indexes.Key key, ResourceAccount account) {
        var segments = new ArrayList<Segment>();
        for (Path folder : list(of(key))) {
            try {
                segments.add(
                        Segment.open(
                                SegmentWriter.directory(folder),
                                folder,
                                key.definition(),
                                account));
            } catch (HedgerowException e) {
                segments.forEach(Segment::release);
                throw e;
            } catch (IOException | RuntimeException e) {
                LOG.log(Level.WARNING, "The segment %s will be rebuilt: %s".formatted(folder, e));
                var _ = delete(folder);
            }
        }
        return segments;
    }

    /** The folders of all indexes, the least recently used first. */
    List<Path> all() {
        record Used(Path folder, long at) {}
        return list(root).stream()
                .flatMap(graph -> list(graph).stream())
                .map(index -> new Used(index, index.toFile().lastModified()))
                .sorted(Comparator.comparingLong(Used::at))
                .map(Used::folder)
                .toList();
    }

    /** Deletes the segments that an earlier process has not committed. */
    void deleteUnfinished() {
        for (Path index : all()) {
            for (Path segment : list(index)) {
                if (Files.notExists(segment.resolve(COMMIT))) {
                    var _ = delete(segment);
                }
            }
        }
    }

    /** Records that an index is in use. */
    void touch(Indexes.Key key) {
        try {
            Files.setLastModifiedTime(of(key), FileTime.from(clock.instant()));
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "Could not update the modification time of an index directory", e);
        }
    }

    /** Returns whether it is gone. */
    boolean delete(String graph) {
        return delete(root.resolve(graph));
    }

    static boolean delete(Path folder) {
        try {
            IOUtils.rm(folder);
        } catch (IOException e) {
            LOG.log(Level.WARNING, "Could not delete index files in " + folder, e);
        }
        return Files.notExists(folder);
    }

    void sweep(Predicate<String> exists) {
        for (Path graph : list(root)) {
            if (exists.test(String.valueOf(graph.getFileName()))) {
                sweep(graph);
            } else {
                var _ = delete(graph);
            }
        }
    }

    private void sweep(Path graph) {
        long oldest = clock.instant().minus(UNUSED_MAX).toEpochMilli();
        for (Path index : list(graph)) {
            if (index.toFile().lastModified() < oldest) {
                var _ = delete(index);
            }
        }
    }

    private static List<Path> list(Path folder) {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.filter(Files::isDirectory).sorted().toList();
        } catch (NoSuchFileException _) {
            return List.of();
        } catch (IOException | UncheckedIOException e) {
            LOG.log(Level.WARNING, "The directory %s cannot be read".formatted(folder), e);
            return List.of();
        }
    }
}
