package dev.hedgerow.kernel;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class ShellWordsTest {
    @Test
    @Timeout(60)
    void shellReadsEachArgumentAsOneUnchangedWord() throws IOException {
        var words = new ArrayList<>(List.of("", "O'Neil $(echo x)", "`echo x`", "{a,b}", "$HOME"));
        for (char c = '\t'; c <= '~'; c++) {
            words.addAll(List.of("" + c, "a" + c + "b", "it's" + c, "--a=" + c));
        }
        String command = ShellWords.of("printf '%s\\0'", words, "end");

        Process shell = new ProcessBuilder("bash", "-c", command).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(String.join("\0", words) + "\0end\0");
    }

    @Test
    void citedCommandHasOtherQuotesThanItsWords() {
        assertThat(ShellWords.cited("hedgerow pull", "a/b@c", "--reset"))
                .isEqualTo("'hedgerow pull a/b@c --reset'");
        assertThat(ShellWords.cited("hedgerow up --data", "my data"))
                .isEqualTo("`hedgerow up --data 'my data'`");
    }
}
