package dev.hedgerow.columns;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.queryparser.classic.MultiFieldQueryParser;
import org.apache.lucene.queryparser.classic.ParseException;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.jspecify.annotations.Nullable;

/** The oracle of text search: plain Lucene on the rows of one version, without any code of ours. */
final class FreshIndex implements AutoCloseable {
    private final Analyzer analyzer = new StandardAnalyzer();
    private final List<String> fields;
    private final List<List<@Nullable Object>> rows;
    private final DirectoryReader reader;

    /**
     * @param rows a key and then the fields, in the order of the keys; Lucene breaks ties by it
     */
    FreshIndex(List<String> fields, List<List<@Nullable Object>> rows) throws IOException {
        this.fields = fields;
        this.rows = rows;
        var directory = new ByteBuffersDirectory();
        try (var writer = new IndexWriter(directory, new IndexWriterConfig(analyzer))) {
            for (List<@Nullable Object> row : rows) {
                var document = new ArrayList<Field>();
                for (String field : fields) {
                    Object value = row.get(1 + fields.indexOf(field));
                    // An empty value has no terms, and makes the norms dense and the flush fast.
                    document.add(new TextField(field, "", Field.Store.NO));
                    (value instanceof List<?> list ? list.stream() : Stream.ofNullable(value))
                            .filter(String.class::isInstance)
                            .forEach(text ->
                                    document.add(
                                            new TextField(field, (String) text, Field.Store.NO)));
                }
                writer.addDocument(document);
            }
        }
        reader = DirectoryReader.open(directory);
    }

    /** Keys and scores. */
    List<List<@Nullable Object>> search(String text, int limit) throws IOException {
        var parser = new MultiFieldQueryParser(fields.toArray(String[]::new), analyzer);
        parser.setAllowLeadingWildcard(true);
        try {
            return Stream.of(new IndexSearcher(reader).search(parser.parse(text), limit).scoreDocs)
                    .map(hit ->
                            Arrays.<@Nullable Object>asList(
                                    rows.get(hit.doc).getFirst(), (double) hit.score))
                    .toList();
        } catch (ParseException e) {
            throw new IllegalArgumentException(e);
        }
    }

    @Override
    public void close() throws IOException {
        reader.close();
    }
}
