package dev.hedgerow.access;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.AccessPolicy;
import dev.hedgerow.core.access.Policies;
import dev.hedgerow.core.access.Policy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PolicyEditorTest {
    private static final String OLD =
            "{id: old, user: mia, graphs: [g], branches: [b], actions: [write, schema]}";
    private static final String NEW =
            "{ id: grant-1, user: 'mia', graphs: ['cust/*'], actions: ['read'] }";

    private static Policy parse(String text) {
        return PolicyParser.parse(text, "mia"::equals, "mia"::equals);
    }

    private static String granted(
            String text, String user, String action, String graph, String... branches) {
        var rule =
                new AccessPolicy.UserRule(
                        user,
                        List.of(action),
                        List.of(graph),
                        Optional.of(List.of(branches)).filter(all -> !all.isEmpty()));
        var old = new Policies.Stored(1, text, parse(text.isEmpty() ? "rules: []" : text));
        return PolicyEditor.withRule(old, rule, PolicyEditorTest::parse);
    }

    /** The insertion is between the angle brackets. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "<rules:\n  - NEW\n>",
                "rules: [<NEW>] # none",
                "rules: [OLD<, NEW>, ]",
                "# 🌳🌳 rules: []\nrules:\n    - OLD # why<\n    - NEW>\n# next\nnewGraphs: {protected: true}\n",
                "rules:\n- id: a\n  user: mia\n  graphs: [g]\n  actions:\n  - read<\n- NEW>\n\n# end",
                "rules:\n- user: mia\n  graphs: [g]\n  actions: [read]\n  id: >-\n    a<\n- NEW>\ngroups: {}",
                "rules:\r\n  - OLD\r<\n  - NEW>\n",
                "---\ngroups:\n  rules: [mia]<\nrules:\n  - NEW>\n...\n",
                "{\"groups\": {}<, rules: [NEW]>}",
                "{<rules: [NEW]>}"
            })
    void ruleIsInsertedInTheStyleOfTheText(String marked) {
        String before = marked.replaceAll("<[^>]*>", "").replace("OLD", OLD);
        String after = granted(before, "mia", "read", "cust/*");
        assertThat(after)
                .isEqualTo(
                        marked.replaceAll("<([^>]*)>", "$1")
                                .replace("OLD", OLD)
                                .replace("NEW", NEW));
        assertThat(granted(after, "mia", "read", "cust/*")).isEqualTo(after);
    }

    @Test
    void onlyACoveringRuleMakesTheGrantRedundant() {
        String text = "rules: [" + OLD + "]";
        assertThat(granted(text, "mia", "write", "g", "b")).isEqualTo(text);
        String more = granted(granted(text, "mia", "write", "g"), "mia", "approve", "g", "b");
        assertThat(parse(more).rules())
                .extracting(rule -> rule.grant().rule())
                .containsExactly("old", "grant-1", "grant-2");
        String onlyStored =
                "rules: [{id: a, user: mia, graphs: [g], actions: [run, write], queries: [order]}]";
        assertThat(granted(onlyStored, "mia", "write", "g")).isNotEqualTo(onlyStored);
    }

    @Test
    void invalidRuleIsRejectedWithoutALineNumber() {
        assertThatThrownBy(() -> granted("", "tom", "read", "g"))
                .hasMessageStartingWith("Cannot add the rule: there is no user 'tom'");
        assertThatThrownBy(() -> granted("", "mia", "edit", "g"))
                .hasMessageStartingWith("Cannot add the rule: unknown action 'edit'");
        assertThatThrownBy(() -> granted("", "mia", "read", "g', '*"))
                .hasMessageStartingWith("Cannot add the rule: a pattern must be");
    }
}
