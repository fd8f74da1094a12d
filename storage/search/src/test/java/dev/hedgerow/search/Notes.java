package dev.hedgerow.search;

import static java.util.Objects.requireNonNull;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** One version of numbered notes. Versions share the blocks that have not changed. */
final class Notes implements Documents {
    static final List<String> PROPERTIES = List.of("title", "body");
    static final String ANALYZER = IndexOptions.NONE.text().analyzer();
    static final IndexDefinition TEXTS = texts(ANALYZER);

    private static final int BLOCK = 64;

    record Note(String title, String body, float @Nullable [] vector) {
        static Note of(String title) {
            return new Note(title, "", null);
        }

        static Note at(float... vector) {
            return new Note("", "", vector);
        }
    }

    private final Map<Long, Map<Long, Note>> blocks;

    private Notes(Map<Long, Map<Long, Note>> blocks) {
        this.blocks = blocks;
    }

    static IndexDefinition texts(String analyzer) {
        return new IndexDefinition(
                true, List.of("Note"), PROPERTIES, new IndexDefinition.Text(analyzer), true);
    }

    static TextQuery lucene(String text) {
        return new TextQuery(text, new TextQuery.Lucene(), PROPERTIES, ANALYZER);
    }

    static Notes of(Note... notes) {
        return of(notes.length, i -> notes[i]);
    }

    static Notes of(int count, IntFunction<Note> notes) {
        var blocks = new TreeMap<Long, Map<Long, Note>>();
        for (int i = 0; i < count; i++) {
            blocks.computeIfAbsent((long) i / BLOCK, _ -> new TreeMap<>())
                    .put((long) i, notes.apply(i));
        }
        return new Notes(blocks);
    }

    /** The next version; null deletes the note. */
    Notes with(long entity, @Nullable Note note) {
        var block = new TreeMap<>(block(entity / BLOCK));
        block.compute(entity, (_, _) -> note);
        var next = new TreeMap<>(blocks);
        next.put(entity / BLOCK, block);
        return new Notes(next);
    }

    private Map<Long, Note> block(long number) {
        return blocks.getOrDefault(number, Map.of());
    }

    private Note note(long entity) {
        return requireNonNull(block(entity / BLOCK).get(entity));
    }

    @Override
    public Object version() {
        return this;
    }

    @Override
    public long[] blocks() {
        return blocks.keySet().stream().mapToLong(each -> each).toArray();
    }

    @Override
    public List<Object> sources(long block) {
        return List.of(block(block));
    }

    @Override
    public long[] entities(long block) {
        return block(block).keySet().stream().mapToLong(each -> each).toArray();
    }

    @Override
    public boolean contains(long entity) {
        return block(entity / BLOCK).containsKey(entity);
    }

    @Override
    public String id(long entity) {
        return "note " + entity;
    }

    @Override
    public int compare(long entity, long other) {
        return Long.compare(entity, other);
    }

    @Override
    public List<String> texts(long entity, int property) {
        String text = property == 0 ? note(entity).title() : note(entity).body();
        return text.isEmpty() ? List.of() : List.of(text);
    }

    @Override
    public float @Nullable [] vector(long entity) {
        float[] vector = note(entity).vector();
        return vector == null ? null : vector.clone();
    }
}
