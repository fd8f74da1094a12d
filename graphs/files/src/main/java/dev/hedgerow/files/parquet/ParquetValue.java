package dev.hedgerow.files.parquet;

import dev.hardwood.row.PqList;
import dev.hardwood.row.PqMap;
import dev.hardwood.row.PqStruct;
import java.math.BigDecimal;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/** Converts values of Parquet to the raw values of a row. */
final class ParquetValue {
    private ParquetValue() {}

    static @Nullable Object raw(@Nullable Object value) {
        return switch (value) {
            case null -> null;
            case Integer number -> number.longValue();
            case Short number -> number.longValue();
            case Byte number -> number.longValue();
            case Float number -> Float.isFinite(number) ? new BigDecimal(number.toString()) : null;
            case Double number ->
                    Double.isFinite(number) ? new BigDecimal(number.toString()) : null;
            case LocalDateTime time -> time.toInstant(ZoneOffset.UTC).toString();
            case byte[] bytes -> Base64.getEncoder().encodeToString(bytes);
            case PqList list -> {
                var values = new ArrayList<@Nullable Object>();
                list.values().forEach(element -> values.add(raw(element)));
                yield values;
            }
            case PqStruct struct -> {
                var members = new LinkedHashMap<String, @Nullable Object>();
                for (int i = 0; i < struct.getFieldCount(); i++) {
                    members.put(
                            struct.getFieldName(i),
                            struct.isNull(i) ? null : raw(struct.getValue(i)));
                }
                yield members;
            }
            case PqMap map -> {
                var members = new LinkedHashMap<String, @Nullable Object>();
                for (PqMap.Entry entry : map.getEntries()) {
                    members.put(String.valueOf(entry.getKey()), raw(entry.getValue()));
                }
                yield members;
            }
            case String _, Boolean _, Long _, BigDecimal _ -> value;
            case Object other -> other.toString();
        };
    }
}
