package dev.hedgerow.embeddings;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ModelSettingsTest {
    @ParameterizedTest
    @ValueSource(strings = {"owner/name", "."})
    void localModelNamesTheAbsentModule(String description) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> ModelSettings.parse(List.of(description)))
                .withMessageContaining("needs the module 'onnx'");
    }
}
