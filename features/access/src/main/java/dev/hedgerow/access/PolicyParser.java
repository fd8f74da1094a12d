package dev.hedgerow.access;

import dev.hedgerow.core.access.Grant;
import dev.hedgerow.core.access.Policy;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.ResponseFormats;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.MemoryReservation;
import dev.hedgerow.kernel.Violation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** Reads a policy from YAML 1.2, and reports each problem with its line. */
final class PolicyParser {
    private static final int BYTES_MAX = 400_000;
    private static final int RULES_MAX = 1_000;
    private static final int PATTERNS_MAX = 100;
    private static final int PROBLEMS_MAX = 20;

    /** Each YAML node follows one of these characters, and has two marks with its position. */
    private static final String INDICATORS = "[{,:-?";

    private static final int NODE_BYTES = 400;

    private static final Pattern WORD = Pattern.compile("[\\w.-]{1,64}");
    private static final Pattern NAMES = Pattern.compile("[\\w./*-]{1,100}");

    /** What YAML takes for an alias or a mapping. */
    private static final Pattern UNQUOTED = Pattern.compile("[\\[, ]\\*|\\{user}");

    private final Predicate<String> isUser;
    private final Predicate<String> isTaken;
    private final List<Violation> problems = new ArrayList<>();
    private final Map<String, List<String>> groups = new TreeMap<>();
    private final Set<String> ids = new HashSet<>();
    private Optional<Policy.Protection> newGraphs = Optional.empty();

    private PolicyParser(Predicate<String> isUser, Predicate<String> isTaken) {
        this.isTaken = isTaken;
        this.isUser = isUser;
    }

    /**
     * @param isUser whether a user has a name. So nobody gains a right by signing in under one.
     * @param isTaken whether a user has or had it
     * @throws HedgerowException INVALID_REQUEST with the problems
     */
    static Policy parse(String text, Predicate<String> isUser, Predicate<String> isTaken) {
        if (text.getBytes(StandardCharsets.UTF_8).length > BYTES_MAX) {
            throw Call.invalid(
                    ("The policy exceeds the limit of %,d bytes: use an identity provider's groups instead"
                                    + " of listing users")
                            .formatted(BYTES_MAX));
        }
        var parser = new PolicyParser(isUser, isTaken);
        List<Policy.Rule> rules = List.of();
        try (var memory = new MemoryReservation()) {
            memory.accept(
                    NODE_BYTES * text.chars().filter(c -> INDICATORS.indexOf(c) >= 0).count());
            rules =
                    new Compose(LoadSettings.builder().setMaxAliasesForCollections(0).build())
                            .composeString(text)
                            .map(parser::policy)
                            .orElseThrow(() ->
                                    Call.invalid(
                                            "Cannot apply an empty policy; nothing was changed. To remove all rules, apply 'rules: []'"));
        } catch (MarkedYamlEngineException e) {
            String line =
                    e.getProblemMark()
                            .flatMap(mark -> text.lines().skip(mark.getLine()).findFirst())
                            .orElse("");
            parser.report(
                    e.getProblemMark(),
                    UNQUOTED.matcher(line.replaceAll("\"[^\"]*\"|'[^']*'", "")).find()
                            ? "YAML misreads a pattern with * or {user}: put it in quotes"
                            : e.getProblem());
        } catch (YamlEngineException | StackOverflowError _) {
            parser.report(
                    Optional.empty(),
                    "the YAML contains an alias or a control character, or is nested too deeply");
        }
        if (!parser.problems.isEmpty()) {
            throw HedgerowException.refused(
                    Failure.INVALID_REQUEST,
                    "Invalid policy; nothing was changed: " + parser.problems.getFirst(),
                    parser.problems);
        }
        return new Policy(parser.groups, rules, parser.newGraphs);
    }

    private void report(Optional<Mark> at, String problem) {
        if (problems.size() < PROBLEMS_MAX) {
            problems.add(
                    new Violation(
                            "line " + at.map(mark -> mark.getLine() + 1).orElse(1),
                            "%.300s".formatted(problem)));
        }
    }

    private boolean expect(boolean holds, Node at, String otherwise) {
        if (!holds) {
            report(at.getStartMark(), otherwise);
        }
        return holds;
    }

    private List<Policy.Rule> policy(Node root) {
        Map<String, Node> fields = fields(root, List.of("groups", "rules", "newGraphs"));
        newGraphs = Optional.ofNullable(fields.get("newGraphs")).flatMap(this::protection);
        Optional.ofNullable(fields.get("groups"))
                .ifPresent(all ->
                        fields(all, List.of())
                                .forEach((name, members) -> {
                                    expect(
                                            WORD.matcher(name).matches(),
                                            members,
                                            "a group name must be 1 to 64 letters, digits, '.', '_' or '-'");
                                    groups.put(
                                            name,
                                            elements(members).stream()
                                                    .map(this::user)
                                                    .distinct()
                                                    .toList());
                                }));
        List<Node> rules =
                Optional.ofNullable(fields.get("rules")).map(this::elements).orElse(List.of());
        return expect(rules.size() <= RULES_MAX, root, "a policy must have at most 1,000 rules")
                ? rules.stream().flatMap(each -> rule(each).stream()).toList()
                : List.of();
    }

    private Optional<Policy.Protection> protection(Node node) {
        Map<String, Node> fields =
                fields(node, List.of("protected", "approvals", "allowSelfMerge"));
        boolean isProtected = flag(fields, "protected");
        expect(
                isProtected || (fields.size() == 1 && fields.containsKey("protected")),
                node,
                "newGraphs must have either 'protected: true', or 'protected: false' and no other field");
        String approvals = Optional.ofNullable(fields.get("approvals")).map(this::text).orElse("0");
        int max = Policy.Protection.APPROVALS_MAX;
        boolean isValid =
                expect(
                        approvals.matches("[0-9]{1,2}") && Integer.parseInt(approvals) <= max,
                        fields.getOrDefault("approvals", node),
                        "expected 0 to %d approvals".formatted(max));
        return isProtected && isValid
                ? Optional.of(
                        new Policy.Protection(
                                Integer.parseInt(approvals), flag(fields, "allowSelfMerge")))
                : Optional.empty();
    }

    private boolean flag(Map<String, Node> fields, String name) {
        Node node = fields.get(name);
        return node != null
                && expect(text(node).matches("true|false"), node, "expected true or false")
                && text(node).equals("true");
    }

    private Optional<Policy.Rule> rule(Node node) {
        Map<String, Node> fields =
                fields(
                        node,
                        List.of("id", "user", "group", "graphs", "branches", "actions", "queries"));
        if (!expect(
                fields.keySet().containsAll(List.of("id", "graphs", "actions"))
                        && fields.containsKey("user") != fields.containsKey("group"),
                node,
                "a rule needs an id, graphs, actions, and either a user or a group")) {
            return Optional.empty();
        }
        Function<String, Node> field = name -> fields.getOrDefault(name, node);
        String id = text(field.apply("id"));
        expect(
                WORD.matcher(id).matches() && ids.add(id),
                field.apply("id"),
                "a rule id must be unique, and be 1 to 64 letters, digits, '.', '_' or '-'");
        String group = fields.containsKey("group") ? text(field.apply("group")) : "";
        expect(
                !fields.containsKey("group")
                        || groups.containsKey(group)
                        || (group.startsWith(Policy.OF_PROVIDER)
                                && !group.equals(Policy.OF_PROVIDER)),
                field.apply("group"),
                "there is no group '%s': add it to groups, or write oidc:NAME".formatted(group));
        Set<Privilege> actions =
                some(field.apply("actions")).stream()
                        .flatMap(each -> action(each).stream())
                        .collect(Collectors.toSet());
        checkActions(node, fields, actions);
        return Optional.of(
                new Policy.Rule(
                        fields.containsKey("user") ? user(field.apply("user")) : "",
                        group,
                        new Grant(
                                id,
                                actions,
                                Set.of(),
                                patterns(field.apply("graphs"), true),
                                fields.containsKey("branches")
                                        ? patterns(field.apply("branches"), false)
                                        : Grant.ALL,
                                fields.containsKey("queries")
                                        ? some(field.apply("queries")).stream()
                                                .map(this::text)
                                                .collect(Collectors.toSet())
                                        : Set.of())));
    }

    static Optional<Privilege> action(String word) {
        return Stream.of(Privilege.values())
                .filter(each -> ResponseFormats.word(each).equals(word))
                .findAny();
    }

    static String noAction(String word) {
        return ("unknown action '%.40s': expected run, read, write, schema, release, approve,"
                        + " create, unmask or administer")
                .formatted(word);
    }

    private Optional<Privilege> action(Node node) {
        Optional<Privilege> found = action(text(node));
        expect(found.isPresent(), node, noAction(text(node)));
        return found;
    }

    private String user(Node node) {
        String name = text(node);
        expect(
                Accounts.isName(name) && isUser.test(name),
                node,
                Accounts.isName(name) && isTaken.test(name)
                        ? "the user '%s' was deleted: remove the name".formatted(name)
                        : "there is no user '%s': create it, or let it sign in first"
                                .formatted(name));
        return name;
    }

    private List<String> patterns(Node list, boolean ofGraphs) {
        return some(list).stream()
                .filter(each ->
                        expect(
                                NAMES.matcher(text(each).replace(Policy.USER, "u")).matches(),
                                each,
                                "a pattern must be 1 to 100 characters long, and contain only name characters, * and {user}"))
                .filter(each ->
                        expect(
                                !text(each).endsWith("/"),
                                each,
                                "'%1$s' is not read as a prefix: write '%1$s*'"
                                        .formatted(text(each))))
                .filter(each -> confinesUser(each, ofGraphs))
                .map(this::text)
                .toList();
    }

    /**
     * People can choose their names at a provider. So a name must select only a part of a namespace
     * that is meant for users, and no part of another user's.
     */
    private boolean confinesUser(Node node, boolean ofGraphs) {
        String pattern = text(node);
        int at = pattern.indexOf(Policy.USER);
        return at < 0
                || (expect(
                                !pattern.substring(0, at).contains("*")
                                        && Stream.of(pattern.split("/", -1))
                                                .allMatch(part ->
                                                        part.equals(Policy.USER)
                                                                || !part.contains(Policy.USER)),
                                node,
                                ("'%s' also matches the names of other users: {user} must be a whole segment between"
                                                + " slashes, with no * before it")
                                        .formatted(pattern))
                        && expect(
                                at > 0 || !ofGraphs,
                                node,
                                ("'%1$s' would give a user any graph that happens to match the user's name: begin with a"
                                                + " prefix reserved for users' graphs, as in 'home/%1$s'")
                                        .formatted(pattern)));
    }

    private List<Node> some(Node node) {
        List<Node> all = elements(node);
        expect(
                !(node instanceof SequenceNode) || (!all.isEmpty() && all.size() <= PATTERNS_MAX),
                node,
                "expected 1 to 100 elements");
        return all;
    }

    private List<Node> elements(Node node) {
        return expect(node instanceof SequenceNode, node, "expected a list, such as [a, b]")
                ? ((SequenceNode) node).getValue()
                : List.of();
    }

    private String text(Node node) {
        return expect(
                                node instanceof ScalarNode,
                                node,
                                "expected a string; quote it if it contains * or {")
                        // Aliases would repeat a long string any number of times.
                        && expect(
                                node.getAnchor().isEmpty(),
                                node,
                                "anchors and aliases are not supported: repeat the value")
                ? ((ScalarNode) node).getValue()
                : "";
    }

    /**
     * @param known empty for any
     */
    private Map<String, Node> fields(Node node, List<String> known) {
        var fields = new LinkedHashMap<String, Node>();
        if (expect(node instanceof MappingNode, node, "expected fields, such as NAME: VALUE")) {
            for (NodeTuple each : ((MappingNode) node).getValue()) {
                String name = text(each.getKeyNode());
                expect(
                        known.isEmpty() || known.contains(name),
                        each.getKeyNode(),
                        "unknown field '%s', expected one of %s"
                                .formatted(name, String.join(", ", known)));
                expect(
                        fields.put(name, each.getValueNode()) == null,
                        each.getKeyNode(),
                        "'%s' is given twice".formatted(name));
            }
        }
        return fields;
    }

    private void checkActions(Node node, Map<String, Node> fields, Set<Privilege> actions) {
        Function<String, Node> field = name -> fields.getOrDefault(name, node);
        expect(
                actions.contains(Privilege.RUN) == fields.containsKey("queries"),
                node,
                "the action 'run' and the field 'queries' must be used together");
        expect(
                !actions.contains(Privilege.RUN)
                        || Set.of(Privilege.RUN, Privilege.WRITE).containsAll(actions),
                field.apply("actions"),
                "the action 'run' can be combined only with 'write', which allows stored mutations");
        expect(
                !fields.containsKey("branches")
                        || !Set.of(Privilege.RUN, Privilege.READ, Privilege.CREATE)
                                .containsAll(actions),
                field.apply("branches"),
                "'branches' has no effect here: it restricts only actions that change a branch, and this"
                        + " rule allows none");
    }
}
