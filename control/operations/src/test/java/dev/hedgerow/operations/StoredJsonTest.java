package dev.hedgerow.operations;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.operations.record.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class StoredJsonTest {
    record Limits(int rows) {}

    record Settings(Limits limits, Map<String, Integer> counts) {}

    @Test
    void rewritePreservesUnknownFieldsButNotRemovedEntries() {
        String stored = "{'limits':{'rows':1,'bytes':7},'counts':{'a':1},'future':[true]}";

        byte[] next =
                StoredJson.rewrite(
                        stored.replace('\'', '"').getBytes(UTF_8),
                        Json.bytes(new Settings(new Limits(2), Map.of("b", 2))),
                        row -> Json.bytes(Json.read("settings", row, Settings.class)));

        assertThat(new String(next, UTF_8).replace('"', '\''))
                .isEqualTo("{'limits':{'rows':2,'bytes':7},'counts':{'b':2},'future':[true]}");
    }
}
