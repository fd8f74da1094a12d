package dev.hedgerow.imports;

import dev.hedgerow.files.RowSource;
import dev.hedgerow.files.RowWriter;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;

/** The rows of a proposal as JSONL. */
final class ConvertedText {
    private ConvertedText() {}

    static String of(Proposal proposal) {
        var text = new ByteArrayOutputStream();
        try (var writer = new RowWriter(text, "rows")) {
            for (RowSource source : proposal.rows().get()) {
                try (source) {
                    Stream.generate(source::next)
                            .takeWhile(Optional::isPresent)
                            .map(Optional::get)
                            .forEach(writer::write);
                }
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }
}
