package dev.hedgerow.imports.graph;

import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.imports.ConvertedBytes;
import dev.hedgerow.imports.GraphRows;
import dev.hedgerow.imports.InputFile;
import dev.hedgerow.imports.column.Hash;
import dev.hedgerow.imports.column.ImportResources;
import dev.hedgerow.imports.column.LongSet;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.ValueMap;
import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.OpenRow;
import dev.hedgerow.schema.OpenValues;
import dev.hedgerow.schema.Schemas;
import dev.hedgerow.schema.Values;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes nodes and relationships as the rows of an open graph. An entity's id is a function of its
 * id in the files.
 *
 * <p>To find repeated and missing nodes, and to join their attributes, it partitions nodes,
 * attributes and the ends of relationships by that id into temporary files, as a Grace hash join
 * does (Kitsuregawa et al., 1983). Memory holds the ids and attributes of one partition. Its
 * methods throw {@link IllegalArgumentException} for what a graph cannot store.
 */
public final class GraphSink implements AutoCloseable {
    private static final List<Kind> KINDS = List.of(Kind.values());

    /** For formats without labels and types. */
    static final String NODE = "Node";

    static final String EDGE = "EDGE";

    private static final int PARTITIONS = 128;
    private static final int BUFFER_BYTES = 16 << 10;
    private static final int NAMES_MAX = 10_000;
    private static final int ID_MAX = 10_000;
    private static final int ENTRY_BYTES = 160;
    private static final int RECENT_ENTRIES = 1 << 16;
    private static final byte[] NONE = {};

    /** As many hashes as fit into 16 MiB. */
    private static final int PARTITIONED_MAX = 1_390_000;

    /** What a graph stores for an entity, less its labels and ids. */
    private static final int PROPERTY_BYTES_MAX = 980_000;

    private final Path folder;
    private final ResourceAccount account = ImportResources.account();
    private final RowSpool nodeRows;
    private final RowSpool relationshipRows;
    private final EntityIds ids = new EntityIds();

    /** Hashes of ids that are in a partition already, so that most ends need no entry. */
    private final LongSet partitioned = new LongSet();

    private int partitionedMax = PARTITIONED_MAX;

    /**
     * A direct-mapped cache before {@link #partitioned}, where each lookup misses the CPU's caches.
     * An entry is a tag and a bitmap for 64 consecutive hashes, as numbered nodes have them.
     */
    private final long[] recent = new long[2 * RECENT_ENTRIES];

    private final @Nullable DataOutputStream[] partitions = new DataOutputStream[PARTITIONS];
    private final List<GraphFile> files = new ArrayList<>();
    private final Map<String, Long> labels = new TreeMap<>();
    private final Map<String, Long> types = new TreeMap<>();
    private final Set<String> notes = new LinkedHashSet<>();
    private final List<LabelRule> rules = new ArrayList<>();
    private Optional<String> key = Optional.empty();
    private long nodes;
    private long relationships;
    private Function<String, Optional<Implied>> implied = _ -> Optional.empty();

    /** A node that the files mention, and do not declare. */
    record Implied(String label, Map<String, Object> properties) {}

    private enum Kind {
        NODE,
        ATTRIBUTE,
        END,
        TRIPLE
    }

    /**
     * @param names labels; for a triple, its type and its target
     */
    private record Entry(
            Kind kind, int file, long line, String id, List<String> names, byte[] properties) {}

    public GraphSink(Path folder) throws IOException {
        this.folder = folder;
        account.reserve(
                (long) PARTITIONS * BUFFER_BYTES
                        + (long) NAMES_MAX * ENTRY_BYTES
                        + (long) Long.BYTES * recent.length);
        nodeRows = new RowSpool(folder.resolve("nodes"), true);
        relationshipRows = new RowSpool(folder.resolve("relationships"), false);
    }

    /** Begins a file, whose current line is the place of what follows. */
    GraphFile begin(GraphFile file) {
        files.add(file);
        return file;
    }

    /** Without this, a node that no file declares is an error. */
    void imply(Function<String, Optional<Implied>> byId) {
        implied = byId;
    }

    /** Names the property that identifies a node in later files too. The first call counts. */
    void key(String property) {
        key = key.or(() -> Optional.of(property));
    }

    /** Tells the user of a decision. */
    void note(String sentence) {
        notes.add(sentence);
    }

    void unique(String label, String property) {
        rules.add(new LabelRule("", LabelRule.Kind.UNIQUENESS, true, label, List.of(property), ""));
    }

    /**
     * @param properties raw values, as {@link Row} describes them, or stored ones
     */
    void node(
            String id,
            List<String> nodeLabels,
            Map<String, ? extends @Nullable Object> properties) {
        List<String> distinct = nodeLabels.stream().distinct().toList();
        add(Kind.NODE, id, distinct, stored(distinct, properties));
        var _ = isNew(ids.node(id));
    }

    /** Adds a value to a property of a node. Several make a list, and so does a list of one. */
    void attribute(String id, String name, Object value) {
        add(Kind.ATTRIBUTE, id, List.of(), stored(List.of(), Map.of(name, value)));
    }

    void relationship(
            String from,
            String type,
            String to,
            Map<String, ? extends @Nullable Object> properties) {
        write(
                files.size() - 1,
                files.getLast().line(),
                end(from),
                type,
                end(to),
                stored(List.of(type), properties));
    }

    private UUID end(String id) {
        // An id with an unpaired surrogate has the UUID of another one.
        requireValid(id);
        UUID uuid = ids.node(id);
        if (isNew(uuid)) {
            add(Kind.END, id, List.of(), NONE);
        }
        return uuid;
    }

    /** Whether the id may be in no partition yet. The caller adds it to one. */
    private boolean isNew(UUID id) {
        long hash = id.getMostSignificantBits() ^ id.getLeastSignificantBits();
        long tag = hash >>> 6;
        long bit = 1L << (hash & 63);
        int entry = 2 * (int) (tag % RECENT_ENTRIES);
        long bitmap = recent[entry] == tag ? recent[entry + 1] : 0;
        if ((bitmap & bit) != 0) {
            return false;
        }
        recent[entry] = tag;
        recent[entry + 1] = bitmap | bit;
        if (partitioned.size() >= partitionedMax) {
            return !partitioned.contains(hash);
        }
        try {
            return partitioned.add(hash);
        } catch (HedgerowException _) {
            // The account has no room for a larger set, which only saves work.
            partitionedMax = 0;
            return true;
        }
    }

    /** A relationship that counts once, however often the files have it. */
    void triple(String from, String type, String to) {
        var _ = stored(List.of(type), Map.of());
        var _ = end(to);
        add(Kind.TRIPLE, from, List.of(type, to), NONE);
    }

    /** The stored form of properties; no bytes for none. */
    private byte[] stored(List<String> names, Map<String, ? extends @Nullable Object> properties) {
        OpenRow.problemOfNames(names, properties.keySet())
                .ifPresent(problem -> {
                    throw new IllegalArgumentException(problem);
                });
        if (properties.isEmpty()) {
            return NONE;
        }
        var values = new HashMap<String, Object>();
        properties.forEach((name, value) -> {
            if (value != null) {
                values.put(name, PropertyValues.stored(value, this::note));
            }
        });
        byte[] stored = values.isEmpty() ? NONE : Values.encode(OpenValues.ByName.of(values));
        if (stored.length > PROPERTY_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "the properties of one entity exceed %,d bytes".formatted(PROPERTY_BYTES_MAX));
        }
        return stored;
    }

    private Path partition(int number) {
        return folder.resolve("partition-" + number);
    }

    private static void requireValid(String id) {
        if (id.length() > ID_MAX || !JsonTree.isWellFormed(id)) {
            throw new IllegalArgumentException(
                    "an id must be a valid string of at most %,d characters".formatted(ID_MAX));
        }
    }

    private void add(Kind kind, String id, List<String> names, byte[] properties) {
        requireValid(id);
        ConvertedBytes.check();
        int number = Math.floorMod(Hash.of(id), PARTITIONS);
        try {
            DataOutputStream out = partitions[number];
            if (out == null) {
                out =
                        new DataOutputStream(
                                new BufferedOutputStream(
                                        ConvertedBytes.create(partition(number)), BUFFER_BYTES));
                partitions[number] = out;
            }
            out.writeByte(KINDS.indexOf(kind));
            out.writeShort(files.size() - 1);
            out.writeLong(files.getLast().line());
            out.writeUTF(id);
            out.writeByte(names.size());
            for (String name : names) {
                out.writeUTF(name);
            }
            out.writeInt(properties.length);
            out.write(properties);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void read(int number, Consumer<Entry> consumer) throws IOException {
        try (var in =
                new DataInputStream(
                        new BufferedInputStream(
                                Files.newInputStream(partition(number)), BUFFER_BYTES))) {
            for (int kind = in.read(); kind >= 0; kind = in.read()) {
                int file = in.readUnsignedShort();
                long line = in.readLong();
                String id = in.readUTF();
                var names = new ArrayList<String>();
                for (int left = in.readByte(); left > 0; left--) {
                    names.add(in.readUTF());
                }
                account.checkpoint();
                ConvertedBytes.check();
                try {
                    consumer.accept(
                            new Entry(
                                    KINDS.get(kind),
                                    file,
                                    line,
                                    id,
                                    names,
                                    in.readNBytes(in.readInt())));
                } catch (IllegalArgumentException e) {
                    throw files.get(file).invalid(line, String.valueOf(e.getMessage()));
                }
            }
        }
    }

    private static HedgerowException failed(IOException e) {
        return HedgerowException.ofFile(e, "Cannot write the converted rows");
    }

    /** Writes the nodes. */
    public GraphRows finish(String format, InputFile.Progress progress) {
        partitioned.discard();
        try {
            for (int number = 0; number < PARTITIONS; number++) {
                DataOutputStream out = partitions[number];
                if (out != null) {
                    progress.read("nodes", number, PARTITIONS);
                    out.close();
                    var partition = new Partition();
                    read(number, partition::collect);
                    read(number, partition::write);
                    account.release(partition.bytes);
                    Files.delete(partition(number));
                }
            }
        } catch (IOException e) {
            throw failed(e);
        }
        List<String> names = files.stream().map(GraphFile::name).toList();
        List<Supplier<RowSource>> spools =
                List.of(nodeRows.rows(names), relationshipRows.rows(names));
        return new GraphRows(
                format,
                nodes,
                relationships,
                labels,
                types,
                List.copyOf(notes),
                key,
                Schemas.open(rules),
                () -> spools.stream().map(Supplier::get).toList());
    }

    /** The two passes over a partition. */
    private final class Partition {
        private final Set<String> known = new HashSet<>();
        private final Set<List<String>> triples = ValueMap.newSet();
        private final Map<String, Map<String, Set<Object>>> attributes = new HashMap<>();
        private long bytes;

        private void reserve(Entry entry) {
            long more =
                    ENTRY_BYTES
                            + 2L
                                    * (entry.id().length()
                                            + entry.properties().length
                                            + entry.names().toString().length());
            account.reserve(more);
            bytes += more;
        }

        void collect(Entry entry) {
            if (entry.kind() == Kind.NODE) {
                reserve(entry);
                if (!known.add(entry.id())) {
                    throw new IllegalArgumentException(
                            "duplicate node id '%.100s'".formatted(shown(entry)));
                }
            } else if (entry.kind() == Kind.ATTRIBUTE) {
                reserve(entry);
                RowSpool.properties(entry.properties())
                        .forEach((name, value) ->
                                attributes
                                        .computeIfAbsent(entry.id(), _ -> new HashMap<>())
                                        .computeIfAbsent(name, _ -> ValueMap.newSet())
                                        .add(value));
            }
        }

        void write(Entry entry) {
            if (entry.kind() == Kind.NODE) {
                writeNode(entry, entry.names(), entry.properties());
            } else if (known.add(entry.id())) {
                reserve(entry);
                Implied node =
                        implied.apply(entry.id())
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                "no file has a node with the id '%.100s'"
                                                        .formatted(shown(entry))));
                writeNode(
                        entry,
                        List.of(node.label()),
                        stored(List.of(node.label()), node.properties()));
            }
            if (entry.kind() == Kind.TRIPLE
                    && triples.add(
                            List.of(
                                    entry.id(),
                                    entry.names().getFirst(),
                                    entry.names().getLast()))) {
                reserve(entry);
                GraphSink.this.write(
                        entry.file(),
                        entry.line(),
                        ids.node(entry.id()),
                        entry.names().getFirst(),
                        ids.node(entry.names().getLast()),
                        NONE);
            }
        }

        private static String shown(Entry entry) {
            return entry.id().substring(entry.id().indexOf('\0') + 1);
        }

        private void writeNode(Entry entry, List<String> names, byte[] declared) {
            byte[] properties = declared;
            Map<String, Set<Object>> more = attributes.get(entry.id());
            if (more != null) {
                var all = new HashMap<>(RowSpool.properties(declared));
                more.forEach((name, values) -> all.put(name, PropertyValues.joined(values)));
                properties = stored(names, all);
            }
            names.forEach(name -> count(labels, name));
            nodes++;
            try {
                nodeRows.add(
                        entry.file(),
                        entry.line(),
                        List.of(ids.node(entry.id())),
                        names,
                        properties);
            } catch (IOException e) {
                throw failed(e);
            }
        }
    }

    /** An id that is unique only in its file or table. */
    static String scoped(String scope, Object id) {
        return scope + "\0" + id;
    }

    private void write(int file, long line, UUID from, String type, UUID to, byte[] properties) {
        count(types, type);
        ConvertedBytes.check();
        UUID id = ids.relationship(relationships++);
        try {
            relationshipRows.add(file, line, List.of(id, from, to), List.of(type), properties);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private void count(Map<String, Long> counts, String name) {
        if (counts.merge(name, 1L, Long::sum) == 1 && labels.size() + types.size() > NAMES_MAX) {
            throw new IllegalArgumentException(
                    "the files have more than %,d labels and types".formatted(NAMES_MAX));
        }
    }

    @Override
    public void close() throws IOException {
        try (nodeRows;
                relationshipRows) {
            for (DataOutputStream out : partitions) {
                if (out != null) {
                    out.close();
                }
            }
        }
    }
}
