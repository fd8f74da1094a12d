package dev.hedgerow.fleet;

import static dev.hedgerow.fleet.Refusals.refused;
import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.AlsoReplicated;
import dev.hedgerow.kernel.Failure;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

@AlsoReplicated
class TransitionsTest {
    @Test
    void diagramsOfTheStatesAreAsDrawn() throws IOException {
        String drawn =
                "instance\n"
                        + InstanceState.TRANSITIONS.diagram()
                        + "\nvolume\n"
                        + VolumeState.TRANSITIONS.diagram();
        try (var file = TransitionsTest.class.getResourceAsStream("/states.txt")) {
            assertThat(file).isNotNull();
            assertThat(drawn).isEqualTo(new String(file.readAllBytes(), StandardCharsets.UTF_8));
        }
    }

    @Test
    void invalidTransitionIsRefusedWithThePossibleOnes() {
        String sentence =
                refused(
                        Failure.WRONG_STATE,
                        () ->
                                InstanceState.TRANSITIONS.checked(
                                        "in_x", InstanceState.LOST, InstanceState.JOINING));

        assertThat(sentence).contains("in_x is lost", "joining", "ready, retired");
    }
}
