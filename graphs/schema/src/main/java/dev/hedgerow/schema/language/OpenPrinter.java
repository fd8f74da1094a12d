package dev.hedgerow.schema.language;

import dev.hedgerow.schema.LabelRule;
import dev.hedgerow.schema.LabelRule.Kind;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.Schemas;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Prints an open schema in a canonical form: labels, then relationship types, each sorted. Default
 * names are left out.
 */
final class OpenPrinter {
    private final StringBuilder out = new StringBuilder();

    private OpenPrinter() {}

    static String print(Schema schema) {
        return Schemas.OPEN + print(schema.labelRules().stream());
    }

    /** Only the rules that have the label and the properties of the given one. */
    static String print(Schema schema, LabelRule rule) {
        return print(
                schema.labelRules().stream()
                        .filter(each ->
                                each.isOfNodes() == rule.isOfNodes()
                                        && each.label().equals(rule.label())
                                        && each.properties().equals(rule.properties())
                                        && (rule.kind() != Kind.CARDINALITY
                                                || each.subject().equals(rule.subject()))));
    }

    private static String print(Stream<LabelRule> rules) {
        var printer = new OpenPrinter();
        var owners =
                new TreeMap<LabelRule, List<LabelRule>>(
                        Comparator.comparing((LabelRule rule) -> !rule.isOfNodes())
                                .thenComparing(LabelRule::label));
        rules.sorted(Comparator.comparing(LabelRule::kind).thenComparing(LabelRule::name))
                .forEach(rule -> owners.computeIfAbsent(rule, _ -> new ArrayList<>()).add(rule));
        owners.values().forEach(printer::declaration);
        return printer.out.toString();
    }

    private void declaration(List<LabelRule> rules) {
        out.append(rules.getFirst().isOfNodes() ? "\nnode " : "\nedge ")
                .append(Printer.typeName(rules.getFirst().label()))
                .append(" {\n");
        var single = new TreeMap<String, List<LabelRule>>();
        rules.stream()
                .filter(rule -> rule.properties().size() == 1)
                .forEach(rule ->
                        single.computeIfAbsent(rule.properties().getFirst(), _ -> new ArrayList<>())
                                .add(rule));
        single.forEach(this::property);
        rules.stream()
                .filter(rule -> rule.properties().size() != 1)
                .forEach(rule -> out.append("   ").append(mark(rule)).append('\n'));
        out.append("}\n");
    }

    /**
     * One line has at most one type and one existence constraint. A merge can bring a second one
     * with another name.
     */
    private void property(String name, List<LabelRule> rules) {
        Optional<LabelRule> type =
                rules.stream().filter(rule -> rule.kind() == Kind.PROPERTY_TYPE).findFirst();
        Optional<LabelRule> existence =
                rules.stream().filter(rule -> rule.kind() == Kind.EXISTENCE).findFirst();
        out.append("    ")
                .append(Printer.name(name))
                .append(": ")
                .append(type.map(LabelRule::argument).orElse("Any"))
                .append(existence.isPresent() ? "" : "?");
        var rest = new ArrayList<LabelRule>();
        for (LabelRule rule : rules) {
            boolean isImplicit = rule.kind() == Kind.PROPERTY_TYPE || rule.kind() == Kind.EXISTENCE;
            if (isImplicit
                    && !Optional.of(rule)
                            .equals(rule.kind() == Kind.EXISTENCE ? existence : type)) {
                rest.add(rule);
            } else if (!isImplicit || !hasDefaultName(rule)) {
                out.append(mark(rule));
            }
        }
        out.append('\n');
        if (!rest.isEmpty()) {
            property(name, rest);
        }
    }

    private static boolean hasDefaultName(LabelRule rule) {
        return rule.named("").equals(rule);
    }

    private static String mark(LabelRule rule) {
        var arguments = new ArrayList<String>();
        if (rule.properties().size() > 1) {
            rule.properties().forEach(name -> arguments.add(Printer.name(name)));
        }
        switch (rule.kind()) {
            case TEXT_INDEX -> arguments.add("kind: text");
            case POINT_INDEX -> arguments.add("kind: point");
            case FULLTEXT_INDEX -> arguments.add("kind: fulltext");
            case VECTOR_INDEX -> arguments.add("kind: vector");
            case CARDINALITY -> arguments.add(Printer.typeName(rule.argument()) + ", 0..1");
            case MERGE_POLICY ->
                    arguments.add(
                            rule.leader()
                                    .map(name -> OpenCompiler.WITH + ": " + Printer.quoted(name))
                                    .orElse(rule.argument()));

            default -> {}
        }
        if (!rule.options().settings().isEmpty()) {
            arguments.add(Printer.words(rule.options().settings()));
        }
        rule.options()
                .otherLabels()
                .forEach(each -> arguments.add(OpenCompiler.ALSO + ": " + Printer.quoted(each)));
        rule.options()
                .filters()
                .forEach(each -> arguments.add(OpenCompiler.WITH + ": " + Printer.quoted(each)));
        if (!hasDefaultName(rule)) {
            arguments.add("name: " + Printer.quoted(rule.name()));
        }
        String word =
                switch (rule.kind()) {
                    case RANGE_INDEX, TEXT_INDEX, POINT_INDEX, FULLTEXT_INDEX, VECTOR_INDEX ->
                            "index";
                    case UNIQUENESS -> "unique";
                    case KEY -> "key";
                    case EXISTENCE -> "required";
                    case PROPERTY_TYPE -> "typed";
                    case CARDINALITY -> "card";
                    case MERGE_POLICY -> "merge";
                };
        return " @" + word + (arguments.isEmpty() ? "" : "(" + String.join(", ", arguments) + ")");
    }
}
