package dev.hedgerow.server.mcp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.http.LocalRequests;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The failures of tools. */
class ToolSetTest {
    private final ToolSet tools =
            ToolSet.general(
                    new LocalRequests(List.of(), Environment.system().clock()),
                    Environment.system().clock());
    private final ToolSet.Caller caller =
            new ToolSet.Caller(
                    "token",
                    Optional.empty(),
                    "",
                    Principal.ofServer("a", "a", "t", Privilege.WRITE),
                    Optional.of(Path.of("/ann's notes")),
                    Optional.empty(),
                    Optional.empty());

    @Test
    void failureNamesTheDirectoryForCommands() {
        String message = "See 'hedgerow operation watch op_1'.";

        assertThat(tools.failure(HedgerowException.of(Failure.WRONG_STATE, message), caller))
                .containsEntry("message", message)
                .containsEntry(
                        "command_line", "Add --open \"/ann's notes\" to any hedgerow command.");
    }

    @ParameterizedTest
    @CsvSource({"list_stored_queries, UNAVAILABLE", "run_stored_query, OUTCOME_UNKNOWN"})
    void onlyAToolThatWritesHasAnUnknownOutcome(String name, Failure expected) {

        var lost =
                new ToolSet.Tool(
                        tools.find(name, caller).orElseThrow().description(),
                        _ -> {
                            throw HedgerowException.of(Failure.OUTCOME_UNKNOWN);
                        });

        assertThat(
                        catchThrowableOfType(
                                        HedgerowException.class,
                                        () -> tools.call(lost, Map.of(), Map.of(), caller))
                                .failure())
                .isEqualTo(expected);
    }
}
