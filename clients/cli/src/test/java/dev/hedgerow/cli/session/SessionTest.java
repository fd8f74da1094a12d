package dev.hedgerow.cli.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.kernel.Environment;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SessionTest {
    private static final String URL = "https://db.example";

    @TempDir Path home;
    private String series = "before the logout";

    private void signIn(String user, String token) {
        var _ =
                new SavedLogin(
                                URL,
                                Optional.of("default/" + user),
                                Optional.of(series),
                                token,
                                Long.MAX_VALUE,
                                Optional.empty())
                        .save(home.resolve(".hedgerow/login.json"));
    }

    @Test
    void runningCommandKeepsItsUserUntilALogout() throws IOException {
        var nowhere =
                new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);
        var session =
                new Session(
                        new Options(),
                        Terminal.plain(nowhere, nowhere),
                        Environment.system(),
                        Map.of("HOME", home.toString()));
        Supplier<String> token =
                () -> session.credentialFor(URL + "/shop", Optional.empty()).orElseThrow();
        signIn("ada", "first");
        assertThat(token.get()).isEqualTo("first");

        signIn("ada", "renewed");
        assertThat(token.get()).isEqualTo("renewed");
        signIn("ben", "other");
        assertThat(token.get()).isEqualTo("renewed");

        Files.delete(home.resolve(".hedgerow/login.json"));
        assertThat(session.isSignedIn()).isFalse();
        assertThatThrownBy(token::get).hasMessageContaining("sign-in has expired");
        series = "after it";
        signIn("ben", "other");
        assertThatThrownBy(token::get).hasMessageContaining("sign-in has expired");
    }
}
