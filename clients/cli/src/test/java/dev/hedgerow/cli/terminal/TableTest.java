package dev.hedgerow.cli.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.api.Counts;
import dev.hedgerow.api.History;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class TableTest {
    @Test
    void numbersStandToTheRight() {
        Table table = Table.of("NAME", ">N").row("a", "1").row("bcdefg", "1,000");

        assertThat(printed(table, 0))
                .containsExactly("NAME        N", "a           1", "bcdefg  1,000");
    }

    @Test
    void widestColumnIsShortenedOnATerminal() {
        Table table = Table.of("A", "B").row("short", "x".repeat(100));

        assertThat(printed(table, 40)).allMatch(line -> line.length() <= 40);
        assertThat(printed(table, 40).get(1)).endsWith("…");
        assertThat(printed(table, 0).get(1)).endsWith("x".repeat(100));
    }

    @Test
    void wideCharactersTakeTwoColumns() {
        Table table = Table.of("A", "B").row("東京", "x").row("abcd", "y");

        assertThat(printed(table, 0)).containsExactly("A     B", "東京  x", "abcd  y");
    }

    @Test
    void controlCharactersInACellAreEscaped() {
        Table table = Table.of("A").row("a\u001b[2Jb\nc");

        assertThat(printed(table, 0)).containsExactly("A", "a\\u001b[2Jb\\nc");
    }

    @Test
    void vectorInACellShowsItsDimensions() {
        assertThat(CellFormat.text(Map.of("e", Collections.nCopies(33, 0.5))))
                .isEqualTo("{e: vector(33)}");
        assertThat(CellFormat.text(Map.of("$vector", List.of(0.5, 1.0)))).isEqualTo("vector(2)");
        assertThat(CellFormat.text(Collections.nCopies(32, 1))).startsWith("[1, 1");
        assertThat(CellFormat.text(Collections.nCopies(33, "a"))).startsWith("[a, a");
    }

    @Test
    void logFoldsARunOfEqualCommitsAndReadsOnToFillItsLines() {
        var counts = Map.of("Node", new Counts(1, 0, 0));
        Function<String, History.Commit> commit =
                message ->
                        new History.Commit(
                                "co_1",
                                "main",
                                Optional.empty(),
                                Instant.EPOCH,
                                "app",
                                message,
                                counts,
                                true,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                Optional.empty(),
                                false);
        var first =
                new History.Log(
                        "g",
                        "main",
                        Collections.nCopies(5, commit.apply("MERGE")),
                        Optional.of("next"));
        var second =
                new History.Log(
                        "g",
                        "main",
                        List.of(commit.apply("MERGE"), commit.apply("by hand")),
                        Optional.empty());

        assertThat(printed(CommitTable.of(first, Optional.of(_ -> second), 5), 0))
                .hasSize(3)
                .anyMatch(line -> line.contains("6 commits: 6 Node"))
                .anyMatch(line -> line.endsWith("by hand"));
        assertThat(printed(CommitTable.of(first, Optional.empty(), 5), 0)).hasSize(6);
    }

    private static List<String> printed(Table table, int width) {
        var bytes = new ByteArrayOutputStream();
        var out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        table.print(new Terminal(System.in, Output.to(out), Output.to(out), width, 0, false));
        return bytes.toString(StandardCharsets.UTF_8).lines().toList();
    }
}
