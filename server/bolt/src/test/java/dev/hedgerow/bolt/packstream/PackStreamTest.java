package dev.hedgerow.bolt.packstream;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.harness.Scale;
import dev.hedgerow.harness.Seeds;
import dev.hedgerow.kernel.Blob;
import dev.hedgerow.kernel.DurationValue;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.PointValue;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.kernel.VectorValue;
import java.io.ByteArrayOutputStream;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetTime;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The encoding alone. The tests of {@code server} compare it with Neo4j's driver. */
final class PackStreamTest {
    private static final List<@Nullable Object> VALUES =
            Arrays.asList(
                    null,
                    true,
                    -17L,
                    128L,
                    32_768L,
                    Long.MIN_VALUE,
                    Double.NaN,
                    "é🙂\uFFFD",
                    List.of(List.of()),
                    Map.of("a", Map.of()),
                    new Blob(new byte[300]),
                    LocalDate.MIN,
                    LocalTime.MAX,
                    OffsetTime.MIN,
                    LocalDateTime.of(1, 2, 3, 4, 5, 6, 7),
                    ZonedDateTime.parse("2026-10-25T02:30+01:00[Europe/Oslo]"),
                    ZonedDateTime.parse("1900-01-01T00:00-03:30"),
                    new DurationValue(-1, 2, -3, 4),
                    new PointValue(4979, List.of(1.0, 2.0, 3.0)));

    /** A message with one field, without the headers of its chunks. */
    private static byte[] encoded(Object value) {
        var message = new ByteArrayOutputStream();
        var writer =
                new PackStreamWriter(bytes -> {
                    ByteBuffer chunks = ByteBuffer.wrap(bytes);
                    while (chunks.hasRemaining()) {
                        var chunk = new byte[chunks.getShort() & 0xFFFF];
                        chunks.get(chunk);
                        assertThat(chunk.length > 0 || !chunks.hasRemaining())
                                .as("only the last chunk is empty")
                                .isTrue();
                        message.writeBytes(chunk);
                    }
                });
        writer.message(1, value);
        writer.flush();
        return message.toByteArray();
    }

    private static @Nullable Object decoded(byte[] message) {
        return PackStreamReader.read(message, _ -> {}).fields().getFirst();
    }

    @Test
    void valuesSurviveAtEveryPlaceAroundTheEndOfTheBuffer() {
        for (int padding = 32_200; padding < 32_800; padding++) {
            List<Object> value = List.of("x".repeat(padding), VALUES);

            assertThat(decoded(encoded(value))).isEqualTo(value);
        }
    }

    @Test
    void decimalsAreStringsAndVectorsLists() {
        assertThat(
                        decoded(
                                encoded(
                                        List.of(
                                                new BigDecimal("1.10"),
                                                new VectorValue(new float[] {0.5f})))))
                .isEqualTo(List.of("1.10", List.of(0.5)));
    }

    @ParameterizedTest
    @CsvSource({
        "B101D67FFFFFFF, is truncated",
        "B101D2FFFFFFFF, is truncated",
        "B10181FF, not UTF-8",
        "B101A10101, map keys must be strings",
        "B101C7, unknown marker",
        "B1010101, trailing bytes",
        "B101B144CB7FFFFFFFFFFFFFFF, out of range",
        "B101B04E, cannot be a parameter",
        "B101B044, is missing",
        "01, expected a structure"
    })
    void invalidMessageIsRefused(String hex, String problem) {
        assertThatThrownBy(() -> decoded(HexFormat.of().parseHex(hex)))
                .hasMessageContaining(problem);
    }

    @Test
    void deepValueIsRefused() {
        assertThatThrownBy(() -> decoded(HexFormat.of().parseHex("B101" + "91".repeat(100_000))))
                .hasMessageContaining("nested");
    }

    @Test
    void memoryIsAskedForBeforeItIsAllocated() {
        // lists inside each other, each of which claims the rest of the message
        byte[] message =
                Arrays.copyOf(HexFormat.of().parseHex("B101" + "D6000F0000".repeat(60)), 1 << 20);
        ResourceAccount account = ResourceAccount.upTo(16 << 20);

        assertThatThrownBy(() -> PackStreamReader.read(message, account::reserve))
                .hasMessageContaining("more than 16 MiB");
    }

    @Test
    void mutatedMessagesAreDecodedOrRefused() {
        var random = new SplittableRandom(Seeds.next());
        byte[] valid = encoded(VALUES.stream().filter(each -> !(each instanceof Blob)).toList());
        int refused = 0;
        int cases = Scale.of(200_000);
        for (int i = 0; i < cases; i++) {
            byte[] message =
                    Arrays.copyOf(
                            valid,
                            random.nextInt(8) == 0
                                    ? random.nextInt(valid.length) + 1
                                    : valid.length);
            random.ints(random.nextInt(1, 4), 0, message.length)
                    .forEach(at -> message[at] = (byte) random.nextInt());
            try {
                var _ = PackStreamReader.read(message, _ -> {});
            } catch (HedgerowException e) {
                assertThat(e.failure()).isEqualTo(Failure.INVALID_REQUEST);
                refused++;
            }
        }
        assertThat(refused).isBetween(cases / 4, cases - cases / 100);
    }

    @Test
    void messageThatIsPartlySentIsCompletedAtOnce() {
        var sent = new ArrayList<Boolean>();

        new PackStreamWriter(chunks -> sent.add(PackStreamWriter.endsInMessage(chunks)))
                .message(0x71, "x".repeat(40_000));

        assertThat(sent).containsExactly(true, false);
    }
}
