package dev.hedgerow.bolt.session;

import dev.hedgerow.cypher.Counters;
import dev.hedgerow.cypher.Notification;
import dev.hedgerow.cypher.PreparedQuery;
import dev.hedgerow.cypher.SchemaRule.Command;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The metadata after the last record of a result. */
final class Summaries {
    /** The Python driver needs several of its 1,000 stack frames for each level. */
    private static final int PLAN_DEPTH_MAX = 100;

    private static final List<@Nullable Object> ROOT = Arrays.asList("ProduceResults", "", null);

    private Summaries() {}

    static String type(PreparedQuery.Type type) {
        return switch (type) {
            case READ -> "r";
            case WRITE -> "w";
            case READ_WRITE -> "rw";
            case SCHEMA -> "s";
        };
    }

    /** The counters that are not 0. */
    static Map<String, Object> statistics(Counters counters, Optional<Command> applied) {
        var statistics = new LinkedHashMap<String, Object>();
        if (counters.equals(Counters.NONE) && applied.isEmpty()) {
            return statistics;
        }
        statistics.put("nodes-created", counters.nodesCreated());
        statistics.put("nodes-deleted", counters.nodesDeleted());
        statistics.put("relationships-created", counters.relationshipsCreated());
        statistics.put("relationships-deleted", counters.relationshipsDeleted());
        statistics.put("properties-set", counters.propertiesSet());
        statistics.put("labels-added", counters.labelsAdded());
        statistics.put("labels-removed", counters.labelsRemoved());
        statistics.values().removeIf(count -> count.equals(0L));
        applied.ifPresent(command ->
                statistics.put(
                        switch (command) {
                            case Command.Create create ->
                                    create.rule().kind().isIndex()
                                            ? "indexes-added"
                                            : "constraints-added";
                            case Command.Drop drop ->
                                    drop.isIndex() ? "indexes-removed" : "constraints-removed";
                            case Command.OfDatabase _, Command.Call _ -> "system-updates";
                        },
                        1L));
        statistics.put(
                statistics.containsKey("system-updates")
                        ? "contains-system-updates"
                        : "contains-updates",
                true);
        return statistics;
    }

    static Map<String, Object> notification(Notification warning, String cypher) {
        String name =
                switch (warning.kind()) {
                    case LABEL -> "UnknownLabelWarning";
                    case RELATIONSHIP_TYPE -> "UnknownRelationshipTypeWarning";
                    case PROPERTY -> "UnknownPropertyKeyWarning";
                    case IMPOSSIBLE, IMPOSSIBLE_VALUE -> "ImpossibleBySchemaWarning";
                    case HINT -> "HintNotFollowedWarning";
                };
        boolean isHint = warning.kind() == Notification.Kind.HINT;
        int offset = 0;
        for (int line = 1; line < warning.line(); line++) {
            offset = cypher.indexOf('\n', offset) + 1;
        }
        return Map.of(
                "code",
                "Neo.ClientNotification.Statement." + name,
                "title",
                switch (warning.kind()) {
                    case HINT -> "The hint was ignored.";
                    case IMPOSSIBLE, IMPOSSIBLE_VALUE -> "The schema makes this impossible.";
                    case LABEL, RELATIONSHIP_TYPE, PROPERTY ->
                            "The name does not exist in the graph.";
                },
                "description",
                warning.message(),
                "severity",
                "WARNING",
                "category",
                isHint ? "HINT" : "UNRECOGNIZED",
                "position",
                Map.of(
                        "offset",
                        offset + warning.column() - 1,
                        "line",
                        warning.line(),
                        "column",
                        warning.column()));
    }

    /**
     * A plan as a tree. The children of a step are the step before it, and the last steps of its
     * subqueries. Drivers decode it recursively, so in a deeper tree than {@link #PLAN_DEPTH_MAX}
     * all steps are children of the root, in their order.
     *
     * @param steps as {@link dev.hedgerow.query.QueryStream.Summary#plan} has them
     */
    static Map<String, Object> plan(List<List<@Nullable Object>> steps) {
        // the children of the newest step at each level of indentation, below a root
        var open = new ArrayList<List<Object>>(List.of(new ArrayList<>()));
        Map<String, Object> root = operator(ROOT, open.getFirst());
        for (List<@Nullable Object> step : steps) {
            String name = String.valueOf(step.getFirst());
            int level =
                    Math.min(open.size() - 1, (name.length() - name.stripLeading().length()) / 2);
            var children = new ArrayList<Object>();
            List<Object> siblings = open.get(level);
            if (open.size() > level + 1) {
                children.add(siblings.removeLast());
                open.subList(level + 1, open.size()).clear();
            }
            siblings.add(operator(step, children));
            open.add(children);
        }
        return isShallow(root, PLAN_DEPTH_MAX) ? root : operator(ROOT, flat(steps));
    }

    private static List<Object> flat(List<List<@Nullable Object>> steps) {
        var operators = new ArrayList<Object>();
        for (List<@Nullable Object> step : steps) {
            operators.add(operator(step, List.of()));
        }
        return operators;
    }

    private static boolean isShallow(Object operator, int depth) {
        return depth > 0
                && ((Map<?, ?>) operator).get("children") instanceof List<?> children
                && children.stream().allMatch(child -> isShallow(child, depth - 1));
    }

    private static Map<String, Object> operator(
            List<@Nullable Object> step, List<Object> children) {
        var arguments = new LinkedHashMap<String, Object>();
        arguments.put("Details", String.valueOf(step.get(1)));
        if (step.get(2) instanceof Long estimate) {
            arguments.put("EstimatedRows", estimate.doubleValue());
        }
        var operator =
                new LinkedHashMap<String, Object>(
                        Map.of(
                                "operatorType",
                                String.valueOf(step.getFirst()).strip(),
                                "args",
                                arguments,
                                "identifiers",
                                List.of(),
                                "children",
                                children));
        if (step.size() > 4
                && step.get(3) instanceof Long rows
                && step.get(4) instanceof Double milliseconds) {
            operator.put("rows", rows);
            operator.put("time", Math.round(milliseconds * 1e6));
        }
        return operator;
    }

    /** Only information, because drivers log every warning. */
    static Map<String, Object> behind(String reason) {
        return Map.of(
                "code",
                "Neo.ClientNotification.Statement.ResultBehind",
                "title",
                "The result may be out of date.",
                "description",
                reason,
                "severity",
                "INFORMATION",
                "category",
                "GENERIC");
    }
}
