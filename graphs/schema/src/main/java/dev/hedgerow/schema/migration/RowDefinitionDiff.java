package dev.hedgerow.schema.migration;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.PartOrigin;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.RowDefinition.Conversion;
import dev.hedgerow.schema.SchemaLineage;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import dev.hedgerow.schema.language.PartNumbers;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Plans the changes of properties and rules of one type. */
final class RowDefinitionDiff {
    private static final int ANY = 0;

    private final EntityType before;
    private final EntityType after;
    private final int version;
    private final SchemaLineage lineage;
    private final boolean byNumber;
    private final List<SchemaStep> steps;
    private final Map<Integer, Integer> moved = new HashMap<>();
    private final Set<Integer> kept = new HashSet<>();

    /** The numbers of old properties after the change; another one if they are converted. */
    private final Map<Integer, Integer> successors = new HashMap<>();

    private final Map<Integer, Conversion> conversions;

    private int nextProperty;
    private int nextConstraint;

    /**
     * @param version of the schema that has {@code before}
     * @param byNumber whether {@code after} has its numbers already; otherwise names identify its
     *     properties
     * @param steps receives the steps
     */
    RowDefinitionDiff(
            EntityType before,
            EntityType after,
            int version,
            SchemaLineage lineage,
            boolean byNumber,
            List<SchemaStep> steps) {
        this.before = before;
        this.after = after;
        this.version = version;
        this.lineage = lineage;
        this.byNumber = byNumber;
        this.steps = steps;
        this.conversions = new HashMap<>((byNumber ? after : before).shape().conversions());
        RowDefinition.NextNumbers next = lineage.next(before);
        this.nextProperty = next.property();
        this.nextConstraint = next.constraint();
    }

    /** The new definition with the numbers of the old one. */
    RowDefinition shape() {
        var properties = new ArrayList<Property>();
        for (Property property : after.properties()) {
            Property numbered = property(property);
            moved.put(property.number(), numbered.number());
            properties.add(numbered);
        }
        for (Property property : before.properties()) {
            if (!successors.containsKey(property.number())) {
                steps.add(new SchemaStep.DropProperty(before, property));
            }
        }
        List<Integer> order =
                properties.stream().map(Property::number).filter(kept::contains).toList();
        if (!order.equals(
                before.properties().stream()
                        .map(Property::number)
                        .filter(kept::contains)
                        .toList())) {
            steps.add(new SchemaStep.ReorderProperties(after));
        }
        List<Integer> key = after.key().stream().map(this::number).toList();
        List<Constraint> constraints = constraints();
        return new RowDefinition(
                properties,
                key,
                constraints,
                new RowDefinition.NextNumbers(nextProperty, nextConstraint),
                conversions);
    }

    /**
     * The definition of a new type. Its properties are numbered as if each were added on its own,
     * so that it merges with a branch that built the same type in several steps.
     */
    RowDefinition newShape() {
        List<Property> properties = after.properties().stream().map(this::newProperty).toList();
        for (int i = 0; i < properties.size(); i++) {
            moved.put(after.properties().get(i).number(), properties.get(i).number());
        }
        List<Constraint> constraints =
                after.constraints().stream()
                        .map(each -> PartNumbers.moved(each, moved).numbered(nextConstraint++))
                        .toList();
        return new RowDefinition(
                properties,
                after.key().stream().map(this::number).toList(),
                constraints,
                new RowDefinition.NextNumbers(nextProperty, nextConstraint));
    }

    private int number(Property requested) {
        return moved.getOrDefault(requested.number(), ANY);
    }

    private Property property(Property requested) {
        Optional<Property> same =
                byNumber
                        ? before.shape().find(requested.number())
                        : before.property(requested.name());
        Optional<Property> old =
                byNumber || same.isPresent()
                        ? same
                        : requested
                                .renamedFrom()
                                .filter(name -> after.property(name).isEmpty())
                                .flatMap(before::property);
        if (byNumber
                ? old.isEmpty() && conversions.containsKey(requested.number())
                : converts(old, requested)) {
            return converted(byNumber ? replaced(requested) : old, requested);
        }
        if (old.isEmpty()) {
            return added(requested);
        }
        Property numbered = PartNumbers.with(requested, old.get().number(), old.get().filler());
        if (!kept.add(numbered.number())) {
            throw SchemaDiff.renamedTwice(before.name() + "." + old.get().name());
        }
        successors.put(numbered.number(), numbered.number());
        changed(old.get(), numbered);
        return numbered;
    }

    /** The expression, unless it has run already: a schema can be applied twice. */
    private static Optional<String> expression(Optional<Property> old, Property requested) {
        return requested
                .convertedBy()
                .filter(text -> old.flatMap(Property::convertedBy).filter(text::equals).isEmpty());
    }

    private static boolean converts(Optional<Property> old, Property requested) {
        return expression(old, requested).isPresent()
                || old.map(Property::type)
                        .filter(type ->
                                !type.equals(requested.type())
                                        && !widens(type, requested.type())
                                        && !narrows(type, requested.type()))
                        .isPresent();
    }

    private Optional<Property> replaced(Property converted) {
        return Optional.ofNullable(conversions.get(converted.number()))
                .map(Conversion::replaces)
                .filter(number -> after.shape().find(number).isEmpty())
                .flatMap(before.shape()::find);
    }

    private Property converted(Optional<Property> old, Property requested) {
        Property numbered = requested;
        if (!byNumber) {
            var conversion =
                    new Conversion(
                            version,
                            old.map(Property::number).orElse(0),
                            expression(old, requested));
            int number = newNumber(PartOrigin.ofConversion(requested, conversion, before));
            conversions.put(number, conversion);
            numbered = PartNumbers.with(requested, number, Optional.empty());
        }
        if (old.isPresent()) {
            successors.put(old.get().number(), numbered.number());
            if (!old.get().name().equals(numbered.name())) {
                steps.add(new SchemaStep.RenameProperty(after, old.get(), numbered.name()));
            }
        }
        steps.add(
                new SchemaStep.ConvertProperty(
                        before,
                        old,
                        numbered,
                        Objects.requireNonNull(conversions.get(numbered.number())).expression()));
        return numbered;
    }

    private Property added(Property requested) {
        Property numbered = byNumber ? requested : newProperty(requested);
        steps.add(new SchemaStep.AddProperty(after, numbered));
        if (!numbered.nullable() && numbered.filler().isEmpty()) {
            steps.add(new SchemaStep.RequireValue(before, numbered));
        }
        return numbered;
    }

    private Property newProperty(Property requested) {
        return PartNumbers.with(
                requested, newNumber(PartOrigin.ofProperty(requested)), requested.defaultValue());
    }

    private int newNumber(PartOrigin origin) {
        return lineage.propertyNumber(before.number(), origin).orElseGet(() -> nextProperty++);
    }

    private void changed(Property old, Property now) {
        String place = after.name() + "." + now.name();
        if (!old.name().equals(now.name())) {
            steps.add(new SchemaStep.RenameProperty(after, old, now.name()));
        }
        if (!old.type().equals(now.type())) {
            if (widens(old.type(), now.type())) {
                steps.add(new SchemaStep.WidenProperty(after, now, old.type()));
            } else {
                steps.add(new SchemaStep.NarrowProperty(before, now, old.type()));
            }
        }
        if (old.nullable() && !now.nullable()) {
            steps.add(new SchemaStep.RequireValue(before, now));
        } else if (!old.nullable() && now.nullable()) {
            steps.add(new SchemaStep.AllowNull(after, now));
        }
        if (!old.defaultValue().equals(now.defaultValue())) {
            steps.add(new SchemaStep.ChangeDefault(after, now, old.defaultValue()));
        }
        if (!old.annotations().equals(now.annotations())) {
            steps.add(SchemaDiff.notes(place, old.annotations(), now.annotations()));
        }
    }

    /** Whether the new type includes all values of the old one with the same encoding. */
    static boolean widens(ValueType from, ValueType to) {
        return switch (from) {
            case Scalar.I32 -> to == Scalar.I64;
            case Scalar.U32 -> to == Scalar.U64 || to == Scalar.I64;
            case Scalar.F32 -> to == Scalar.F64;
            case ValueType.Enumeration(List<String> values) ->
                    to == Scalar.STRING
                            || (to instanceof ValueType.Enumeration more
                                    && more.values().containsAll(values));
            case ValueType.ListOf(ValueType element) ->
                    to instanceof ValueType.ListOf(ValueType wider) && widens(element, wider);
            case ValueType.Decimal(int precision, int scale) ->
                    to instanceof ValueType.Decimal wider
                            && wider.scale() == scale
                            && wider.precision() >= precision;
            case Scalar _, ValueType.VectorOf _, ValueType.OpenMap _ -> false;
        };
    }

    /** Whether the values that fit the new type stay as they are. Those of F32 are rounded. */
    private static boolean narrows(ValueType from, ValueType to) {
        if (from instanceof ValueType.ListOf(ValueType one)
                && to instanceof ValueType.ListOf(ValueType other)) {
            return narrows(one, other);
        }
        return (to != Scalar.F32 && widens(to, from))
                || (from instanceof ValueType.Enumeration && to instanceof ValueType.Enumeration);
    }

    private List<Constraint> constraints() {
        var result = new ArrayList<Constraint>();
        var existing = new HashMap<Constraint, Constraint>();
        before.constraints().forEach(old -> existing.putIfAbsent(old.numbered(ANY), old));
        var remaining = new HashSet<Constraint>();
        for (Constraint requested : after.constraints()) {
            Constraint now = PartNumbers.moved(requested, moved);
            remaining.add(now.numbered(ANY));
            Constraint same = existing.get(now.numbered(ANY));
            if (same != null) {
                result.add(same);
            } else {
                int number = byNumber ? requested.number() : nextConstraint++;
                result.add(added(now.numbered(number), requested.of(after)));
            }
        }
        for (Constraint old : before.constraints()) {
            Constraint carried = PartNumbers.moved(old, successors).numbered(ANY);
            if (!remaining.contains(carried)) {
                steps.add(new SchemaStep.DropConstraint(before, old));
            }
        }
        return result;
    }

    private Constraint added(Constraint now, String words) {
        if (now instanceof Constraint.Index index) {
            steps.add(new SchemaStep.AddIndex(after, index, words));
        } else if (now.labelRule().filter(rule -> !rule.kind().isConstraint()).isPresent()) {
            steps.add(new SchemaStep.Declare(after, now));
        } else if (before.constraints().stream().anyMatch(old -> implies(old, now))) {
            steps.add(new SchemaStep.RelaxConstraint(after, now, words));
        } else if (isAboutNewOnly(now)) {
            steps.add(new SchemaStep.AddRule(after, now, words));
        } else {
            steps.add(new SchemaStep.CheckRule(before, now, words));
        }
        return now;
    }

    /** Whether the rule only affects properties that no stored row has. */
    private boolean isAboutNewOnly(Constraint now) {
        return switch (now) {
            case Constraint.Unique(_, var columns) ->
                    columns.properties().stream().anyMatch(this::isNewAndEmpty);
            case Constraint.Range range -> isNewAndEmpty(range.property());
            case Constraint.Check check -> isNewAndEmpty(check.property());
            case Constraint.Index _ -> true;
            case Constraint.OnLabel _ -> false;
        };
    }

    private boolean isNewAndEmpty(int property) {
        return !kept.contains(property)
                && !conversions.containsKey(property)
                && after.properties().stream()
                        .filter(requested -> number(requested) == property)
                        .allMatch(requested ->
                                (byNumber ? requested.filler() : requested.defaultValue())
                                        .isEmpty());
    }

    private static boolean implies(Constraint old, Constraint now) {
        return switch (now) {
            case Constraint.Range(_, int property, var min, var max) ->
                    old instanceof Constraint.Range range
                            && range.property() == property
                            && isBelow(min, range.min())
                            && isBelow(
                                    max.map(BigDecimal::negate),
                                    range.max().map(BigDecimal::negate));
            // a wider @unique is implied too, but its entries would have to be created from all
            // rows
            case Constraint.Unique _,
                    Constraint.Check _,
                    Constraint.Index _,
                    Constraint.OnLabel _ ->
                    false;
        };
    }

    /** Whether a lower bound admits all values that the other one admits. */
    private static boolean isBelow(Optional<BigDecimal> bound, Optional<BigDecimal> other) {
        return bound.isEmpty() || (other.isPresent() && bound.get().compareTo(other.get()) <= 0);
    }
}
