package dev.hedgerow.files.text;

import static java.nio.charset.StandardCharsets.UTF_8;

import de.siegmar.fastcsv.reader.CsvCallbackHandler;
import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.RecordType;
import dev.hedgerow.files.Csv;
import dev.hedgerow.files.JsonTree;
import dev.hedgerow.files.RawVector;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** The fields of the record that was read last, in UTF-8 and without their quotes. */
final class CsvRecords extends CsvCallbackHandler<CsvRecords> {

    /** The messages for a record that is too long, including the library's own. */
    static final String TOO_LONG = "maximum buffer size";

    static final String TOO_MANY_FIELDS = "too many fields";

    /** The first three letters of labels such as Total, as {@link #letters} packs them. */
    private static final int[] TOTAL_LETTERS =
            Stream.of("tot", "gra", "sub", "sum", "zwi", "ges")
                    .mapToInt(word -> letters(word.getBytes(UTF_8)))
                    .toArray();

    private final int[] offsets = new int[Csv.MAX_COLUMNS + 1];
    private final boolean[] quoted = new boolean[Csv.MAX_COLUMNS];
    private byte[] bytes = new byte[1024];
    private int size;
    private int broken;
    private long characters;
    private long line = 1;
    private boolean stripsFields;
    private RecordType recordType = RecordType.DATA;

    /** The first line of the record. */
    long line() {
        return line;
    }

    int size() {
        return size;
    }

    int bytes() {
        return offsets[size];
    }

    /** The first field that is not valid in the file's encoding, or -1. */
    int broken() {
        return broken;
    }

    boolean isQuoted(int field) {
        return quoted[field];
    }

    /** A field beyond the last is empty too. */
    boolean isEmpty(int field) {
        return field >= size || offsets[field] == offsets[field + 1];
    }

    String text(int field) {
        return isEmpty(field)
                ? ""
                : new String(bytes, offsets[field], offsets[field + 1] - offsets[field], UTF_8);
    }

    List<String> texts() {
        var texts = new ArrayList<String>(size);
        for (int field = 0; field < size; field++) {
            texts.add(text(field));
        }
        return texts;
    }

    /** From now on, removes the spaces around unquoted fields. */
    void stripFields() {
        stripsFields = true;
    }

    boolean stripsFields() {
        return stripsFields;
    }

    /** Whether the record has no characters, or only spaces outside of quotes. */
    boolean isBlank() {
        for (int field = 0; field < size; field++) {
            for (int at = offsets[field]; at < offsets[field + 1]; at++) {
                if (quoted[field] || (bytes[at] != ' ' && bytes[at] != '\t')) {
                    return false;
                }
            }
        }
        return true;
    }

    /** All fields, each from its {@link #offset} to that of the next. */
    byte[] buffer() {
        return bytes;
    }

    int offset(int field) {
        return offsets[field];
    }

    /** A cheap test, so that {@link CsvTotals} need not run its patterns on most records. */
    boolean beginsLikeTotal() {
        int found = letters(bytes);
        for (int each : TOTAL_LETTERS) {
            if (each == found) {
                return true;
            }
        }
        return false;
    }

    private static int letters(byte[] text) {
        return (text[0] << 16 | text[1] << 8 | text[2]) | 0x202020;
    }

    /** Appends empty fields up to this number. */
    void pad(int fields) {
        for (; size < fields; size++) {
            offsets[size + 1] = offsets[size];
            quoted[size] = false;
        }
    }

    /** Appends a field to a vector: null if it is one of the words, and not quoted. */
    void copy(int field, byte[][] nullWords, RawVector target) {
        int from = offsets[field];
        int to = offsets[field + 1];
        for (byte[] word : nullWords) {
            if (word.length == to - from
                    && !quoted[field]
                    && Arrays.equals(bytes, from, to, word, 0, word.length)) {
                target.addNull();
                return;
            }
        }
        target.addText(bytes, from, to);
    }

    @Override
    protected RecordType getRecordType() {
        return recordType;
    }

    @Override
    protected int getFieldCount() {
        return size;
    }

    @Override
    protected void beginRecord(long startingLineNumber) {
        line = startingLineNumber;
        characters = 0;
        size = 0;
        broken = -1;
        recordType = RecordType.DATA;
    }

    @Override
    protected void addField(char[] buffer, int offset, int length, boolean isQuoted) {
        int from = offset;
        int to = offset + length;
        while (stripsFields && !isQuoted && from < to && buffer[from] == ' ') {
            from++;
        }
        while (stripsFields && !isQuoted && from < to && buffer[to - 1] == ' ') {
            to--;
        }
        add(buffer, from, to - from, isQuoted);
    }

    private void add(char[] buffer, int offset, int length, boolean isQuoted) {
        characters += length + 1L;
        if (characters > Csv.MAX_RECORD_CHARACTERS) {
            throw new CsvParseException(TOO_LONG);
        }
        if (size == Csv.MAX_COLUMNS) {
            throw new CsvParseException(TOO_MANY_FIELDS);
        }
        int from = offsets[size];
        byte[] target = room(from + length);
        int all = 0;
        for (int i = 0; i < length; i++) {
            all |= buffer[offset + i];
            target[from + i] = (byte) buffer[offset + i];
        }
        quoted[size] = isQuoted;
        offsets[size + 1] =
                from + (all < 0x80 ? length : encode(new String(buffer, offset, length)));
        size++;
    }

    /** Writes a field that is not ASCII, and returns its bytes. */
    private int encode(String text) {
        if (broken < 0 && !JsonTree.isWellFormed(text)) {
            broken = size;
        }
        byte[] utf8 = text.getBytes(UTF_8);
        System.arraycopy(utf8, 0, room(offsets[size] + utf8.length), offsets[size], utf8.length);
        return utf8.length;
    }

    private byte[] room(int end) {
        if (end > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(end, 2 * bytes.length));
        }
        return bytes;
    }

    @Override
    protected void setComment(char[] buffer, int offset, int length) {
        recordType = RecordType.COMMENT;
    }

    @Override
    protected void setEmpty() {
        recordType = RecordType.EMPTY;
    }

    @Override
    protected CsvRecords buildRecord() {
        return this;
    }
}
