package dev.hedgerow.schema;

import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.schema.language.Printer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A step for a reader who has neither schema, such as a reviewer. The declarations come from the
 * printer of the schema language, so they have every value that the step itself leaves out.
 *
 * @param before the declaration that it concerns, before all steps
 * @param after the same after all steps; empty for a new one that the step itself spells out
 */
public record DescribedStep(SchemaStep step, Optional<String> before, Optional<String> after) {
    /** A character can take two bytes, and a response copies it. */
    private static final int CHARACTER_BYTES = 4;

    /**
     * The steps of {@link Schemas#compare}. Many steps can repeat one long declaration, so their
     * texts are charged to the current account.
     */
    public static List<DescribedStep> between(Schema before, Schema after) {
        List<SchemaStep> steps = Schemas.compare(before, after);
        // A type with a new key has another number in each schema.
        var twins = new HashMap<Integer, Integer>();
        for (SchemaStep step : steps) {
            if (step instanceof SchemaStep.ChangeKey(EntityType old, EntityType now)) {
                twins.put(old.number(), now.number());
                twins.put(now.number(), old.number());
            }
        }
        return steps.stream()
                .map(step -> {
                    Function<Schema, Optional<String>> declaration =
                            schema -> part(step).flatMap(part -> part.print(schema, twins));
                    DescribedStep described =
                            of(step, declaration.apply(before), declaration.apply(after));
                    ResourceAccount.current().checkpoint();
                    ResourceAccount.current()
                            .reserve((long) CHARACTER_BYTES * described.text().length());
                    return described;
                })
                .toList();
    }

    private static DescribedStep of(
            SchemaStep step, Optional<String> before, Optional<String> after) {
        return new DescribedStep(
                step,
                before,
                after.filter(text -> before.isPresent() || !step.toString().contains(text)));
    }

    /** The step and its declarations on one line. */
    public String text() {
        return step
                + before.map("; before: "::concat).orElse("")
                + after.map("; after: "::concat).orElse("");
    }

    /**
     * What a step concerns.
     *
     * @param properties their numbers; empty for the whole type
     * @param rule of an open graph
     */
    private record Part(EntityType type, List<Integer> properties, Optional<LabelRule> rule) {
        Part(EntityType type, Property... properties) {
            this(type, Stream.of(properties).map(Property::number).toList(), Optional.empty());
        }

        Part(EntityType type, Constraint constraint) {
            this(type, constraint.properties(), constraint.labelRule());
        }

        /** Empty if the schema does not declare it. */
        Optional<String> print(Schema schema, Map<Integer, Integer> twins) {
            return rule.map(each -> Printer.declaration(schema, each))
                    .or(() ->
                            schema.find(type.number())
                                    .or(() ->
                                            Optional.ofNullable(twins.get(type.number()))
                                                    .flatMap(schema::find))
                                    .map(each -> Printer.declaration(schema, each, properties)))
                    .filter(text -> !text.isEmpty());
        }
    }

    private static Optional<Part> part(SchemaStep step) {
        return Optional.ofNullable(
                switch (step) {
                    case SchemaStep.AddType it -> new Part(it.type());
                    case SchemaStep.DropType it -> new Part(it.type());
                    case SchemaStep.RenameType it -> new Part(it.before());
                    case SchemaStep.ChangeRowName it -> new Part(it.before());
                    case SchemaStep.ChangeKey it -> new Part(it.before());
                    case SchemaStep.ChangeEnds it -> new Part(it.type());
                    case SchemaStep.RemoveEnds it -> new Part(it.type());
                    case SchemaStep.TightenCardinality it -> new Part(it.type());
                    case SchemaStep.RelaxCardinality it -> new Part(it.type());
                    case SchemaStep.ReorderProperties it -> new Part(it.type());
                    case SchemaStep.ChangeInterfaces it -> new Part(it.type());
                    case SchemaStep.AddProperty it -> new Part(it.type(), it.property());
                    case SchemaStep.DropProperty it -> new Part(it.type(), it.property());
                    case SchemaStep.RenameProperty it -> new Part(it.type(), it.before());
                    case SchemaStep.WidenProperty it -> new Part(it.type(), it.property());
                    case SchemaStep.NarrowProperty it -> new Part(it.type(), it.property());
                    case SchemaStep.RequireValue it -> new Part(it.type(), it.property());
                    case SchemaStep.AllowNull it -> new Part(it.type(), it.property());
                    case SchemaStep.ChangeDefault it -> new Part(it.type(), it.property());
                    case SchemaStep.ConvertProperty it ->
                            new Part(it.type(), it.before().orElse(it.property()), it.property());
                    case SchemaStep.AddIndex it -> new Part(it.type(), it.index());
                    case SchemaStep.FillIndex it -> new Part(it.type(), it.index());
                    case SchemaStep.AddRule it -> new Part(it.type(), it.constraint());
                    case SchemaStep.CheckRule it -> new Part(it.type(), it.constraint());
                    case SchemaStep.Declare it -> new Part(it.type(), it.constraint());
                    case SchemaStep.RelaxConstraint it -> new Part(it.type(), it.constraint());
                    case SchemaStep.DropConstraint it -> new Part(it.type(), it.constraint());
                    // The first consists of declarations, and the second changes none.
                    case SchemaStep.ChangeNotes _, SchemaStep.AbandonChange _ -> null;
                });
    }
}
