package dev.hedgerow.access;

import dev.hedgerow.api.AccessPolicy;
import dev.hedgerow.core.access.Grant;
import dev.hedgerow.core.access.Policies;
import dev.hedgerow.core.access.Policy;
import dev.hedgerow.kernel.HedgerowException;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.CollectionNode;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** Adds a rule to the text of a policy. It only inserts, so comments and layout stay. */
final class PolicyEditor {
    private PolicyEditor() {}

    /**
     * Returns the text with the rule, or unchanged if a rule of the user has the same patterns and
     * all of the actions.
     *
     * @throws HedgerowException INVALID_REQUEST if the parser rejects the rule
     */
    static String withRule(
            Policies.Stored old, AccessPolicy.UserRule wanted, Function<String, Policy> parser) {
        List<Policy.Rule> rules = old.policy().rules();
        var ids = rules.stream().map(each -> each.grant().rule()).collect(Collectors.toSet());
        String id =
                Stream.iterate(1, n -> n + 1)
                        .map(n -> "grant-" + n)
                        .filter(each -> !ids.contains(each))
                        .findFirst()
                        .orElseThrow();
        String rule =
                "{ id: %s, user: %s, graphs: %s, %sactions: %s }"
                        .formatted(
                                id,
                                quoted(wanted.user()),
                                list(wanted.graphs()),
                                wanted.branches()
                                        .map(all -> "branches: " + list(all) + ", ")
                                        .orElse(""),
                                list(wanted.actions()));
        String alone = "rules:\n  - " + rule;
        Grant grant;
        try {
            grant = parser.apply(alone).rules().getFirst().grant();
        } catch (HedgerowException e) {
            // The line number would refer to a text that the caller has never seen.
            throw e.violations().isEmpty()
                    ? e
                    : HedgerowException.of(
                            e.failure(),
                            "Cannot add the rule: " + e.violations().getFirst().problem());
        }
        if (rules.stream()
                .anyMatch(
                        each -> each.user().equals(wanted.user()) && each.grant().covers(grant))) {
            return old.text();
        }
        if (old.text().isEmpty()) {
            return alone + "\n";
        }
        var root =
                (MappingNode)
                        new Compose(LoadSettings.builder().build())
                                .composeString(old.text())
                                .orElseThrow();
        return root.getValue().stream()
                .filter(field -> ((ScalarNode) field.getKeyNode()).getValue().equals("rules"))
                .findAny()
                .map(field ->
                        append(
                                old.text(),
                                (CollectionNode<?>) field.getValueNode(),
                                rule,
                                "- " + rule))
                .orElseGet(() -> append(old.text(), root, "rules: [" + rule + "]", alone));
    }

    /**
     * Appends an entry in the style of its collection: flow or block (YAML 1.2, chapters 7 and 8).
     */
    private static String append(String text, CollectionNode<?> to, String flow, String block) {
        var edited = new StringBuilder(text);
        if (to.getFlowStyle() == FlowStyle.FLOW) {
            return to.getValue().isEmpty()
                    ? edited.insert(end(text, to) - 1, flow).toString()
                    : edited.insert(end(text, last(to)), ", " + flow).toString();
        }
        int lineEnd = (text + "\n").indexOf('\n', end(text, to) - 1);
        String indent = " ".repeat(to.getStartMark().orElseThrow().getColumn());
        return edited.insert(lineEnd, ("\n" + block).replace("\n", "\n" + indent)).toString();
    }

    /** The end mark of a block collection would be after the comments that follow it. */
    private static int end(String text, Node node) {
        return node instanceof CollectionNode<?> all && all.getFlowStyle() == FlowStyle.BLOCK
                ? end(text, last(all))
                : text.offsetByCodePoints(0, node.getEndMark().orElseThrow().getIndex());
    }

    private static Node last(CollectionNode<?> all) {
        Object last = all.getValue().getLast();
        return last instanceof NodeTuple field ? field.getValueNode() : (Node) last;
    }

    private static String list(List<String> values) {
        return values.stream()
                .map(PolicyEditor::quoted)
                .collect(Collectors.joining(", ", "[", "]"));
    }

    private static String quoted(String value) {
        return "'" + value.replace("'", "''") + "'";
    }
}
