package dev.hedgerow.cli.command;

import dev.hedgerow.api.ReviewEndpoints;
import dev.hedgerow.api.Rules;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code rule list|merge|lifetime|caption}. */
@Command(name = "rule")
public final class RuleCommands implements PlainCommand.Group {
    private static final int DAY = 86_400;

    private final Session session;

    public RuleCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(PlainCommand.of("list", ReviewEndpoints.SHOW_RULES).then(this::print));
    }

    private int print(Rules.GraphRules rules) {
        Table table = Table.of("RULE", "FOR", "SAYS");
        rules.merges()
                .forEach((branch, rule) ->
                        table.row(
                                "merge",
                                branch,
                                "%d rows, %d deletions; in an hour %d and %d; %s; %s"
                                        .formatted(
                                                rule.rows(),
                                                rule.deletions().orElseThrow(),
                                                rule.rowsPerHour().orElseThrow(),
                                                rule.deletionsPerHour().orElseThrow(),
                                                rule.labels()
                                                        .map(labels ->
                                                                "only " + String.join(", ", labels))
                                                        .orElse("any label"),
                                                rule.allowances())));
        rules.lifetimes()
                .forEach((prefix, lifetime) ->
                        table.row(
                                "lifetime",
                                prefix + "…",
                                lifetime.ttlSeconds()
                                                .map(ttl ->
                                                        (ttl % DAY == 0
                                                                        ? ttl / DAY + "d"
                                                                        : Duration.ofSeconds(ttl)
                                                                                .toString()
                                                                                .substring(2)
                                                                                .toLowerCase(
                                                                                        Locale
                                                                                                .ROOT))
                                                                + " after the last commit")
                                                .orElse("no time to live")
                                        + (lifetime.deleteOnMerge().orElse(false)
                                                ? "; deleted when merged"
                                                : "")));
        rules.captions().forEach((label, property) -> table.row("caption", label, property));
        return session.answer(rules, _ -> session.table(table, "There are no rules."));
    }

    private int change(GraphAddress graphAddress, Rules.ChangeRules change) {
        return print(
                session.server()
                        .call(
                                ReviewEndpoints.CHANGE_RULES,
                                new ReviewEndpoints.ChangeRulesRequest(
                                        graphAddress.graph(), change)));
    }

    /** The entry that sets a rule, or with {@code --off} removes it. */
    private static <T> Optional<Map<String, @Nullable T>> entry(
            String name, Optional<T> rule, boolean off, String needed) {
        if (rule.isPresent() == off) {
            throw UsageErrors.of("Specify either %s, or --off".formatted(needed));
        }
        return Optional.of(Collections.<String, @Nullable T>singletonMap(name, rule.orElse(null)));
    }

    @Command(name = "merge")
    int merge(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "BRANCH") String branch,
            @Option(names = "--rows", paramLabel = "N") Optional<Integer> rows,
            @Option(names = "--deletions", paramLabel = "N") Optional<Integer> deletions,
            @Option(names = "--rows-per-hour", paramLabel = "N") Optional<Integer> rowsPerHour,
            @Option(names = "--deletions-per-hour", paramLabel = "N")
                    Optional<Integer> deletionsPerHour,
            @Option(names = "--label", paramLabel = "LABEL") @Nullable List<String> labels,
            @Option(names = "--off") boolean off,
            @Mixin ExistingRows existing) {
        Optional<List<String>> allowed = Optional.ofNullable(labels);
        var properties = Optional.ofNullable(existing.updates).map(RuleCommands::byLabel);
        Optional<List<String>> types = Optional.ofNullable(existing.attach);
        if (off
                && Stream.of(deletions, rowsPerHour, deletionsPerHour, allowed, properties, types)
                        .anyMatch(Optional::isPresent)) {
            throw UsageErrors.of("Cannot combine --off with limits");
        }
        var rule =
                rows.map(most ->
                        new Rules.MergeRule(
                                most,
                                deletions,
                                rowsPerHour,
                                deletionsPerHour,
                                allowed,
                                properties,
                                types));
        return change(
                graphAddress,
                new Rules.ChangeRules(
                        entry(branch, rule, off, "--rows"), Optional.empty(), Optional.empty()));
    }

    /** What a rule allows besides new nodes and the relationships among them. */
    static final class ExistingRows {
        @Option(names = "--update", paramLabel = "LABEL.PROPERTY", split = ",")
        @Nullable List<String> updates;

        @Option(names = "--attach", paramLabel = "TYPE", split = ",")
        @Nullable List<String> attach;
    }

    private static Map<String, List<String>> byLabel(List<String> updates) {
        var properties = new TreeMap<String, List<String>>();
        for (String each : updates) {
            String[] parts = each.split("\\.", 2);
            if (parts.length < 2) {
                throw UsageErrors.of(
                        "--update must be LABEL.PROPERTY, such as Person.email, got '%s'"
                                .formatted(each));
            }
            properties.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(parts[1]);
        }
        return properties;
    }

    @Command(name = "lifetime")
    int lifetime(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "PREFIX") String prefix,
            @Option(names = "--ttl", paramLabel = "DURATION") Optional<String> ttl,
            @Option(names = "--delete-on-merge") boolean onMerge,
            @Option(names = "--off") boolean off) {
        return change(
                graphAddress,
                new Rules.ChangeRules(
                        Optional.empty(),
                        entry(prefix, lifetime(ttl, onMerge), off, "--ttl or --delete-on-merge"),
                        Optional.empty()));
    }

    static Optional<Rules.Lifetime> lifetime(Optional<String> ttl, boolean onMerge) {
        Optional<Integer> seconds =
                ttl.map(text ->
                        Math.clamp(OptionUnits.duration(text).toSeconds(), 0, Integer.MAX_VALUE));
        return Optional.of(
                        new Rules.Lifetime(seconds, onMerge ? Optional.of(true) : Optional.empty()))
                .filter(_ -> ttl.isPresent() || onMerge);
    }

    @Command(name = "caption")
    int caption(
            @Parameters(paramLabel = "GRAPH") GraphAddress graphAddress,
            @Parameters(paramLabel = "LABEL") String label,
            @Parameters(paramLabel = "PROPERTY", arity = "0..1") Optional<String> property,
            @Option(names = "--off") boolean off) {
        return change(
                graphAddress,
                new Rules.ChangeRules(
                        Optional.empty(),
                        Optional.empty(),
                        entry(label, property, off, "a PROPERTY")));
    }
}
