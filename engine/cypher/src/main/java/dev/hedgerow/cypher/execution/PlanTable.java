package dev.hedgerow.cypher.execution;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes a plan in rows: one for each step, in the order of the execution. Steps of a subquery
 * follow the step that runs it, and are indented.
 */
public final class PlanTable {
    private static final String INDENT = "  ";

    private final @Nullable Profile profile;
    private final List<List<@Nullable Object>> rows = new ArrayList<>();

    private PlanTable(@Nullable Profile profile) {
        this.profile = profile;
    }

    /** The names of the columns. */
    public static List<String> columns(boolean profiled) {
        return profiled
                ? List.of("step", "details", "estimated", "rows", "milliseconds")
                : List.of("step", "details", "estimated");
    }

    /**
     * The rows of a plan.
     *
     * @param profile of an execution that has ended; null for a plan that did not run
     */
    public static List<List<@Nullable Object>> rows(QueryPlan plan, @Nullable Profile profile) {
        var table = new PlanTable(profile);
        table.add(plan, "");
        return table.rows;
    }

    private void add(QueryPlan plan, String indent) {
        boolean union = plan.parts().size() > 1;
        for (int i = 0; i < plan.parts().size(); i++) {
            if (union) {
                add(indent + "Union", "part " + (i + 1), null, null, 0);
            }
            add(plan.parts().get(i), union ? indent + INDENT : indent);
        }
    }

    private void add(Pipeline pipeline, String indent) {
        long before = 0;
        for (int i = 0; i < pipeline.steps().size(); i++) {
            Step step = pipeline.steps().get(i);
            String description = step.description().strip();
            int space = description.indexOf(' ');
            Profile.Measurement measurement = profile == null ? null : profile.of(step);
            add(
                    indent + (space < 0 ? description : description.substring(0, space)),
                    space < 0 ? "" : description.substring(space + 1),
                    pipeline.estimate(i),
                    measurement,
                    before);
            before = measurement == null ? 0 : measurement.nanos();
            step.subplans().forEach(each -> add(each, indent + INDENT));
        }
    }

    /**
     * @param before nanoseconds of the steps that this one reads from
     */
    private void add(
            String step,
            String details,
            @Nullable Long estimated,
            Profile.@Nullable Measurement measurement,
            long before) {
        String remarks =
                measurement == null || measurement.remarks().isEmpty()
                        ? ""
                        : "; " + String.join(", ", measurement.remarks());
        var row = new ArrayList<@Nullable Object>(List.of(step, details + remarks));
        row.add(estimated);
        if (profile != null) {
            row.add(measurement == null ? null : (Object) measurement.rows());
            row.add(
                    measurement == null
                            ? null
                            : (Object)
                                    (Math.round(Math.max(0, measurement.nanos() - before) / 1e3)
                                            / 1e3));
        }
        rows.add(row);
    }
}
