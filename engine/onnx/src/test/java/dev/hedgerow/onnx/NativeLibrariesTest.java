package dev.hedgerow.onnx;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The libraries of local models must not report their use to anyone. */
final class NativeLibrariesTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "linux-x64/libonnxruntime.so",
                "linux-aarch64/libonnxruntime.so",
                "osx-aarch64/libonnxruntime.dylib"
            })
    void onnxRuntimeHasNoTelemetryEndpoint(String library) throws IOException {
        try (InputStream content =
                getClass().getResourceAsStream("/ai/onnxruntime/native/" + library)) {
            String bytes =
                    new String(
                            Objects.requireNonNull(content).readAllBytes(),
                            StandardCharsets.ISO_8859_1);
            assertThat(bytes.indexOf("events.data.microsoft.com")).isNegative();
        }
    }

    @Test
    void classOfDjlThatCallsHomeIsAbsent() {
        assertThat(getClass().getResource("/ai/djl/util/Ec2Utils.class")).isNull();
    }
}
