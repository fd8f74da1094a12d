package dev.hedgerow.graph.archive;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.DataFormat;
import dev.hedgerow.store.Tuple;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** The lines of a dump, as the package page specifies them. */
final class DumpLines {

    private static final int PAGE_BYTES = 512 << 10;

    /** A page ends with the record that fills it, which can be as large as a value of the store. */
    private static final int LINE_MAX = 24 << 20;

    private static final int HEADER_MAX = 1 << 10;
    private static final Pattern HEADER =
            Pattern.compile(
                    "\\{\"hedgerowDump\":(\\d{1,9}),\"graph\":\"[^\"]*\",\"at\":\"(\\w+)\"}");
    private static final Pattern PAGE =
            Pattern.compile(
                    "\\{\"page\":(\\d{1,18}),\"crc32c\":(\\d{1,10}),\"data\":\"([^\"]*)\"}");
    private static final Pattern TRAILER =
            Pattern.compile("\\{\"pages\":(\\d{1,18}),\"crc32c\":(\\d{1,10})}");

    private DumpLines() {}

    /** Collects records into pages. */
    static final class Output {
        private final Consumer<byte[]> lines;
        private final CRC32C crc = new CRC32C();
        private final ByteArrayOutputStream page = new ByteArrayOutputStream();
        private long pages;

        Output(Consumer<byte[]> lines, String graph, CommitTimestamp at) {
            this.lines = lines;
            byte[] header =
                    ascii(
                            "{\"hedgerowDump\":%d,\"graph\":\"%s\",\"at\":\"%s\"}"
                                    .formatted(DataFormat.CURRENT, graph, at));
            crc.update(header);
            lines.accept(header);
        }

        void add(Tuple record) {
            // the concatenation of encoded tuples is the encoding of their elements
            byte[] encoded = Tuple.of(record).encode();
            page.writeBytes(encoded);
            // content-defined ends (Muthitacharoen et al., LBFS, SOSP 2001), so backups share
            // unchanged pages
            var hash = new CRC32C();
            hash.update(encoded);
            boolean mayEnd = hash.getValue() % (PAGE_BYTES / 4) < encoded.length;
            if (page.size() >= (mayEnd ? PAGE_BYTES / 4 : PAGE_BYTES)) {
                flush();
            }
        }

        private void flush() {
            byte[] records = page.toByteArray();
            page.reset();
            crc.update(records);
            var deflated = new ByteArrayOutputStream();
            try (var deflater = new Deflater(Deflater.BEST_SPEED);
                    var out = new DeflaterOutputStream(deflated, deflater, PAGE_BYTES / 4)) {
                out.write(records);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            lines.accept(
                    ascii(
                            "{\"page\":%d,\"crc32c\":%d,\"data\":\"%s\"}"
                                    .formatted(
                                            ++pages,
                                            crc.getValue(),
                                            Base64.getEncoder()
                                                    .encodeToString(deflated.toByteArray()))));
        }

        void end() {
            flush();
            lines.accept(ascii("{\"pages\":%d,\"crc32c\":%d}".formatted(pages, crc.getValue())));
        }

        private static byte[] ascii(String line) {
            return line.getBytes(StandardCharsets.US_ASCII);
        }
    }

    /** Reads and verifies the lines. Every failure is INVALID_REQUEST with the position. */
    static final class Input {
        private final InputStream in;
        private final byte[] buffer = new byte[64 << 10];
        private final CRC32C crc = new CRC32C();
        private int used;
        private int filled;
        private long line;
        private long lineOffset;
        private long offset;

        Input(InputStream in) {
            this.in = in;
        }

        /** Reads the header, and returns the timestamp of the dump. */
        CommitTimestamp header() {
            String text = line(HEADER_MAX);
            Matcher header = HEADER.matcher(text);
            if (!header.matches()) {
                throw refusal("expected a dump header");
            }
            DataFormat.mismatch(Integer.parseInt(header.group(1)), "it")
                    .ifPresent(reason -> {
                        throw HedgerowException.of(
                                Failure.INVALID_REQUEST, "Cannot load the dump: " + reason);
                    });
            crc.update(text.getBytes(StandardCharsets.US_ASCII));
            return CommitTimestamp.parse(header.group(2))
                    .orElseThrow(() -> refusal("its timestamp is damaged"));
        }

        /** The encoded records of the next page; empty after the trailer. */
        Optional<byte[]> page() {
            String text = line(LINE_MAX);
            Matcher trailer = TRAILER.matcher(text);
            if (trailer.matches()) {
                verify(trailer, line - 2);
                if (hasMore()) {
                    throw refusal("unexpected data after the trailer");
                }
                return Optional.empty();
            }
            Matcher page = PAGE.matcher(text);
            if (!page.matches()) {
                throw refusal("expected a page or the trailer");
            }
            byte[] records;
            try (var inflated =
                    new InflaterInputStream(
                            new ByteArrayInputStream(Base64.getDecoder().decode(page.group(3))))) {
                records = inflated.readNBytes(LINE_MAX);
            } catch (IOException | IllegalArgumentException _) {
                throw refusal("its data is damaged");
            }
            crc.update(records);
            verify(page, line - 1);
            return Optional.of(records);
        }

        private void verify(Matcher found, long page) {
            if (Long.parseLong(found.group(1)) != page) {
                throw refusal("found page %s instead of page %d".formatted(found.group(1), page));
            }
            if (Long.parseLong(found.group(2)) != crc.getValue()) {
                throw refusal("the checksum is wrong");
            }
        }

        private String line(int max) {
            line++;
            lineOffset = offset;
            var text = new ByteArrayOutputStream();
            while (hasMore()) {
                int end = used;
                while (end < filled && buffer[end] != '\n') {
                    end++;
                }
                text.write(buffer, used, end - used);
                int next = Math.min(filled, end + 1);
                offset += next - used;
                used = next;
                if (text.size() > max) {
                    throw refusal("the line is too long");
                }
                if (end < filled) {
                    return text.toString(StandardCharsets.US_ASCII).stripTrailing();
                }
            }
            throw refusal("the file is truncated after %,d bytes".formatted(offset));
        }

        private boolean hasMore() {
            if (used == filled) {
                try {
                    filled = Math.max(0, in.read(buffer));
                } catch (IOException e) {
                    throw HedgerowException.causedBy(
                            e,
                            Failure.INPUT_OUTPUT,
                            "The dump could not be read after %,d bytes: send it again"
                                    .formatted(offset));
                }
                used = 0;
            }
            return used < filled;
        }

        HedgerowException refusal(String problem) {
            return HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "Invalid dump at line %,d (byte %,d): %s. No graph was created; use a complete file written by 'graph dump'"
                            .formatted(line, lineOffset, problem));
        }
    }
}
