package dev.hedgerow.server.mcp;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Cuts lists so that an answer fits into the context of a model. */
final class AnswerSize {
    /** Most characters of the values in one list. */
    private static final int CHARACTERS_MAX = 20_000;

    private static final int SIDE_MAX = 600;

    private AnswerSize() {}

    /** The first elements that fit, at least one if there is any. */
    static List<Object> fitting(List<?> elements) {
        var fitting = new ArrayList<Object>();
        long left = CHARACTERS_MAX;
        for (Object element : elements) {
            left -= characters(element);
            if (left < 0 && !fitting.isEmpty()) {
                break;
            }
            fitting.add(element);
        }
        return fitting;
    }

    /** The conflicts of a response that fit. A long value is replaced by its short text. */
    static List<Object> conflicts(Map<?, ?> response) {
        return fitting(
                ReadTools.list(response, "conflicts").stream()
                        .map(each -> {
                            var conflict = new LinkedHashMap<Object, Object>((Map<?, ?>) each);
                            conflict.replaceAll((_, value) -> {
                                if (!(value instanceof Map<?, ?> side)) {
                                    return value;
                                }
                                var shown = new LinkedHashMap<Object, Object>(side);
                                shown.remove(characters(side) > SIDE_MAX ? "value" : "text");
                                return shown;
                            });
                            return conflict;
                        })
                        .toList());
    }

    /** About how many characters a value has as JSON. */
    private static long characters(Object value) {
        return switch (value) {
            case Map<?, ?> map -> {
                long sum = 2;
                for (Map.Entry<?, ?> entry : map.entrySet()) {
                    sum += String.valueOf(entry.getKey()).length() + 4L;
                    sum += entry.getValue() == null ? 4 : characters(entry.getValue());
                }
                yield sum;
            }
            case List<?> list -> {
                long sum = 2;
                for (Object each : list) {
                    sum += 1 + (each == null ? 4 : characters(each));
                }
                yield sum;
            }
            default -> String.valueOf(value).length() + 2L;
        };
    }
}
