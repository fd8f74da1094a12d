package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class JsonSizeTest {
    private static int values(String json) {
        return JsonSize.values(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void punctuationCountsOnlyOutsideOfStrings() {
        assertThat(values("{\"a\":[1,2]}")).isEqualTo(5);
        assertThat(values("[\"a,b\\\",c\",1]")).isEqualTo(3);
        assertThat(values("[\"\\\\\",1,2]")).isEqualTo(4);
    }

    @Test
    void stringWithoutAnEndIsOneValue() {
        assertThat(values("[\"a,b")).isEqualTo(2);
        assertThat(values("[\"a\\")).isEqualTo(2);
    }
}
