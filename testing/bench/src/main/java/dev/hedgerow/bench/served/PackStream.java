package dev.hedgerow.bench.served;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The part of PackStream 1, the value format of Bolt, that parameters and rows use. */
final class PackStream {
    private PackStream() {}

    static byte[] structure(int tag, Object... fields) {
        var out = new ByteArrayOutputStream();
        out.write(0xB0 + fields.length);
        out.write(tag);
        for (Object field : fields) {
            write(out, field);
        }
        return out.toByteArray();
    }

    private static void write(ByteArrayOutputStream out, @Nullable Object value) {
        switch (value) {
            case Long n when n >= -16 && n < 128 -> out.write(n.intValue());
            case Long n when n.longValue() == n.intValue() -> number(out, 0xCA, n, 4);
            case Long n -> number(out, 0xCB, n, 8);
            case Double n -> number(out, 0xC1, Double.doubleToLongBits(n), 8);
            case String text -> {
                byte[] bytes = text.getBytes(UTF_8);
                size(out, 0x80, 0xD0, bytes.length);
                out.writeBytes(bytes);
            }
            case List<?> list -> {
                size(out, 0x90, 0xD4, list.size());
                list.forEach(each -> write(out, each));
            }
            case Map<?, ?> map -> {
                size(out, 0xA0, 0xD8, map.size());
                map.forEach((name, each) -> {
                    write(out, name);
                    write(out, each);
                });
            }
            case null, default -> throw new IllegalArgumentException("Cannot encode " + value);
        }
    }

    private static void size(ByteArrayOutputStream out, int tiny, int wide, int size) {
        if (size < 16) {
            out.write(tiny + size);
        } else if (size < 256) {
            number(out, wide, size, 1);
        } else {
            number(out, wide + 2, size, 4);
        }
    }

    private static void number(ByteArrayOutputStream out, int marker, long value, int bytes) {
        out.write(marker);
        for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
            out.write((int) (value >> shift));
        }
    }

    /** Reads null, a number, a string or a list. */
    static @Nullable Object read(ByteBuffer in) {
        byte first = in.get();
        if (first >= -16) {
            return (long) first;
        }
        int marker = Byte.toUnsignedInt(first);
        return switch (marker < 0xC0 ? marker & 0xF0 : marker) {
            case 0x80 -> string(in, marker & 0x0F);
            case 0x90 -> list(in, marker & 0x0F);
            case 0xC0 -> null;
            case 0xC1 -> in.getDouble();
            case 0xC8 -> (long) in.get();
            case 0xC9 -> (long) in.getShort();
            case 0xCA -> (long) in.getInt();
            case 0xCB -> in.getLong();
            case 0xD0 -> string(in, Byte.toUnsignedInt(in.get()));
            case 0xD4 -> list(in, Byte.toUnsignedInt(in.get()));
            default ->
                    throw new IllegalArgumentException(
                            "Cannot decode the marker %X: no workload returns it"
                                    .formatted(marker));
        };
    }

    private static String string(ByteBuffer in, int size) {
        byte[] bytes = new byte[size];
        in.get(bytes);
        return new String(bytes, UTF_8);
    }

    private static List<?> list(ByteBuffer in, int size) {
        var list = new ArrayList<@Nullable Object>();
        for (int i = 0; i < size; i++) {
            list.add(read(in));
        }
        return list;
    }
}
