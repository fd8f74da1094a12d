package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Timeout.ThreadMode.SEPARATE_THREAD;

import dev.hedgerow.columns.chunk.Dictionary;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class DictionaryTest {
    @Test
    @Timeout(value = 20, threadMode = SEPARATE_THREAD)
    void stringsWithOneHashCodeTakeLinearTime() {
        int count = 1 << 17;
        var dictionary = new Dictionary();
        for (int i = 0; i < count; i++) {
            String text = Integer.toBinaryString(count + i).replace("0", "Aa").replace("1", "BB");
            var _ = dictionary.code(text);
        }
        assertThat(dictionary.size()).isEqualTo(count);
    }
}
