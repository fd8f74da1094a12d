package dev.hedgerow.imports.graph;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class EntityIdsTest {
    private static final List<String> IDS =
            List.of(
                    "",
                    "0",
                    "00",
                    "1",
                    "01",
                    "-1",
                    "1.0",
                    "64",
                    "a1",
                    "999999999999999999",
                    "9999999999999999999");

    private static Stream<String> scoped() {
        return Stream.concat(
                IDS.stream(),
                Stream.of("", "a", "b", "ab", "a\0", "1")
                        .flatMap(scope -> IDS.stream().map(id -> GraphSink.scoped(scope, id))));
    }

    @Test
    void differentIdsGetDifferentUuidsWhateverCameBefore() {
        var ids = new EntityIds();

        List<UUID> all = scoped().map(ids::node).toList();

        assertThat(all)
                .doesNotHaveDuplicates()
                .doesNotContain(ids.relationship(0), ids.relationship(1))
                .isEqualTo(scoped().map(id -> new EntityIds().node(id)).toList())
                .allMatch(id -> id.variant() == 2 && id.version() == 3);
    }
}
