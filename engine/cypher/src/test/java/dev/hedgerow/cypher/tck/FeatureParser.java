package dev.hedgerow.cypher.tck;

import dev.hedgerow.cypher.tck.Scenario.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Reads the files of the test suite, which are written in Gherkin. */
final class FeatureParser {
    private final String feature;
    private final List<String> lines;
    private final List<Scenario> scenarios = new ArrayList<>();
    private final List<Step> background = new ArrayList<>();
    private int at;

    private FeatureParser(String feature, List<String> lines) {
        this.feature = feature;
        this.lines = lines;
    }

    static List<Scenario> parse(String feature, List<String> lines) {
        var parser = new FeatureParser(feature, lines);
        while (parser.at < lines.size()) {
            String line = lines.get(parser.at++).strip();
            if (line.startsWith("Background:")) {
                parser.background.addAll(parser.steps());
            } else if (line.startsWith("Scenario")) {
                parser.scenario(line.substring(line.indexOf(':') + 1).strip());
            }
        }
        return parser.scenarios;
    }

    private List<Step> steps() {
        var steps = new ArrayList<Step>();
        while (at < lines.size()) {
            String line = lines.get(at).strip();
            if (line.startsWith("Scenario") || line.startsWith("Examples:")) {
                break;
            }
            at++;
            if (line.matches("(Given|When|Then|And|But) .*")) {
                String text = line.substring(line.indexOf(' ') + 1);
                String document = document();
                steps.add(new Step(text, document, document == null ? table() : List.of()));
            }
        }
        return steps;
    }

    private @Nullable String document() {
        if (at >= lines.size() || !lines.get(at).strip().equals("\"\"\"")) {
            return null;
        }
        int indent = lines.get(at++).indexOf('"');
        var text = new StringBuilder();
        for (; !lines.get(at).strip().equals("\"\"\""); at++) {
            String line = lines.get(at);
            text.append(line.length() > indent ? line.substring(indent) : line.strip());
            text.append('\n');
        }
        at++;
        return text.toString().stripTrailing();
    }

    private List<List<String>> table() {
        var table = new ArrayList<List<String>>();
        while (at < lines.size() && isRow(lines.get(at))) {
            String line = lines.get(at++).strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                table.add(cells(line));
            }
        }
        return table;
    }

    private static boolean isRow(String line) {
        String text = line.strip();
        return text.isEmpty() || text.startsWith("|") || text.startsWith("#");
    }

    private static List<String> cells(String line) {
        var cells = new ArrayList<String>();
        var cell = new StringBuilder();
        for (int i = 1; i < line.length(); i++) {
            char next = line.charAt(i);
            if (next == '\\' && i + 1 < line.length() && "|\\n".indexOf(line.charAt(i + 1)) >= 0) {
                char escaped = line.charAt(++i);
                cell.append(escaped == 'n' ? '\n' : escaped);
            } else if (next == '|') {
                cells.add(cell.toString().strip());
                cell.setLength(0);
            } else {
                cell.append(next);
            }
        }
        return cells;
    }

    private void scenario(String title) {
        var steps = new ArrayList<>(background);
        steps.addAll(steps());
        var examples = new ArrayList<List<List<String>>>();
        while (at < lines.size() && lines.get(at).strip().startsWith("Examples:")) {
            at++;
            examples.add(table());
        }
        String name = feature + " " + title;
        if (examples.isEmpty()) {
            scenarios.add(new Scenario(name, steps));
            return;
        }
        int number = 0;
        for (List<List<String>> table : examples) {
            for (List<String> row : table.subList(1, table.size())) {
                number++;
                scenarios.add(
                        new Scenario(
                                name + " #" + number,
                                steps.stream()
                                        .map(each -> filled(each, table.getFirst(), row))
                                        .toList()));
            }
        }
    }

    private static Step filled(Step step, List<String> names, List<String> values) {
        UnaryOperator<String> fill =
                text -> {
                    String filled = text;
                    for (int i = 0; i < names.size(); i++) {
                        filled = filled.replace("<" + names.get(i) + ">", values.get(i));
                    }
                    return filled;
                };
        return new Step(
                fill.apply(step.text()),
                step.document() == null ? null : fill.apply(step.document()),
                step.table().stream().map(row -> row.stream().map(fill).toList()).toList());
    }
}
