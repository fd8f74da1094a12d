package dev.hedgerow.schema.language;

import dev.hedgerow.kernel.Violation;
import dev.hedgerow.schema.SchemaPlan.Drops;
import dev.hedgerow.schema.SchemaStep;
import java.util.ArrayList;
import java.util.List;

/** The steps of a migration plan, and the problems that prevent it. */
final class SchemaDiffResult {
    static final String NOT_YET = "this change is not possible yet";

    private final Drops drops;
    private final List<SchemaStep> steps = new ArrayList<>();
    private final List<Violation> refusals = new ArrayList<>();

    SchemaDiffResult(Drops drops) {
        this.drops = drops;
    }

    List<SchemaStep> steps() {
        return steps;
    }

    List<Violation> refusals() {
        return refusals;
    }

    void step(SchemaStep step) {
        steps.add(step);
    }

    void refuse(String place, String problem, String fix) {
        refusals.add(new Violation(place, problem, fix));
    }

    void drop(SchemaStep step, String place, String problem) {
        String name = place.substring(place.indexOf('.') + 1);
        drop(
                step,
                place,
                problem,
                "keep it, or write @rename_from(\"%s\") on what it is called now".formatted(name));
    }

    void drop(SchemaStep step, String place, String problem, String fix) {
        if (drops == Drops.ALLOWED) {
            steps.add(step);
        } else {
            refuse(place, problem, fix);
        }
    }
}
