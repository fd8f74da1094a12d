package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HashKeyTest {
    private static final long LOW = 0x0706050403020100L;
    private static final long HIGH = 0x0f0e0d0c0b0a0908L;
    private final HashKey key = new HashKey(LOW, HIGH);

    /** The vectors are those of the reference implementation. */
    @Test
    void hashIsSipHash24() {
        byte[] message = HexFormat.of().parseHex("ff000102030405060708090a0b0c0d0e0f");

        assertThat(key.hash(message, 1, 1)).isEqualTo(0x726fdb47dd0e0e31L);
        assertThat(key.hash(message, 1, 16)).isEqualTo(0xa129ca6149be45e5L);
        assertThat(key.hash(message, 1, 9)).isEqualTo(key.hash(LOW)).isEqualTo(0x93f5f5799a932462L);
        assertThat(key.hash(message, 1, 17))
                .isEqualTo(key.hash(LOW, HIGH))
                .isEqualTo(0x3f2acc7f57c29bdbL);
    }

    @Test
    void textOmitsTheKey() {
        assertThat(key.toString()).doesNotContainPattern("[0-9]");
    }
}
