package dev.hedgerow.core.route;

import java.io.InputStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A multipart form with its fields and files. The files are on disk until the form is closed. */
public final class Form implements AutoCloseable {
    private final Runnable release;
    private final Map<String, List<String>> fields = new LinkedHashMap<>();
    private final Map<String, File> files = new LinkedHashMap<>();

    /**
     * A file of the form.
     *
     * @param content opens it from the beginning
     * @param onDisk for random access; the file is deleted with the form
     */
    public record File(
            String name, long bytes, Supplier<InputStream> content, Supplier<Path> onDisk) {

        public InputStream open() {
            return content.get();
        }
    }

    /**
     * Creates an empty form.
     *
     * @param release deletes the files
     */
    public Form(Runnable release) {
        this.release = release;
    }

    public void add(String field, String value) {
        fields.computeIfAbsent(field, _ -> new ArrayList<>()).add(value);
    }

    public void add(File file) {
        if (files.put(file.name(), file) != null) {
            throw Call.invalid("The form has two files named '%s'".formatted(file.name()));
        }
    }

    /** The names of all fields. */
    public Set<String> names() {
        return new LinkedHashSet<>(fields.keySet());
    }

    /** All values of a field, in order. */
    public List<String> fields(String name) {
        return fields.getOrDefault(name, List.of());
    }

    /** The value of a field that can occur once. */
    public Optional<String> field(String name) {
        List<String> all = fields(name);
        if (all.size() > 1) {
            throw Call.invalid(
                    "The field '%s' of the form is given more than once".formatted(name));
        }
        return all.stream().findFirst();
    }

    /** The files, by the name that the client sent. */
    public Map<String, File> files() {
        return new LinkedHashMap<>(files);
    }

    @Override
    public void close() {
        release.run();
    }
}
