package dev.hedgerow.schema.language;

import dev.hedgerow.schema.Constraint;
import dev.hedgerow.schema.EntityType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.RowDefinition;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.ValueType;
import dev.hedgerow.schema.ValueType.Scalar;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Plans the changes of properties and rules of one type. */
final class RowDefinitionDiff {
    private static final int ANY = 0;

    private final EntityType before;
    private final EntityType after;
    private final SchemaDiffResult schemaDiffResult;
    private final Map<Integer, Integer> moved = new HashMap<>();
    private final Set<Integer> kept = new HashSet<>();
    private final List<EntityType> versions;
    private final boolean byNumber;
    private int nextProperty;
    private int nextConstraint;

    /**
     * @param versions of the type on all branches, oldest first
     * @param byNumber whether {@code after} has its numbers already; otherwise names identify its
     *     properties
     */
    RowDefinitionDiff(
            EntityType before,
            EntityType after,
            List<EntityType> versions,
            boolean byNumber,
            SchemaDiffResult schemaDiffResult) {
        this.before = before;
        this.after = after;
        this.schemaDiffResult = schemaDiffResult;
        this.versions = versions;
        this.byNumber = byNumber;
        RowDefinition.NextNumbers next =
                versions.stream()
                        .map(type -> type.shape().next())
                        .reduce(before.shape().next(), RowDefinition.NextNumbers::max);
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
            if (!kept.contains(property.number())) {
                schemaDiffResult.drop(
                        new SchemaStep.DropProperty(before, property),
                        before.name() + "." + property.name(),
                        "the property would be dropped with its values");
            }
        }
        List<Integer> order =
                properties.stream().map(Property::number).filter(kept::contains).toList();
        if (!order.equals(
                before.properties().stream()
                        .map(Property::number)
                        .filter(kept::contains)
                        .toList())) {
            schemaDiffResult.step(new SchemaStep.ReorderProperties(after));
        }
        List<Integer> key = after.key().stream().map(this::number).toList();
        if (!key.equals(before.key().stream().map(Property::number).toList())) {
            schemaDiffResult.refuse(after.name(), "the key would change", "add another type");
        }
        List<Constraint> constraints = constraints();
        return new RowDefinition(
                properties,
                key,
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
        if (old.isEmpty()) {
            return added(requested);
        }
        Property numbered = PartNumbers.with(requested, old.get().number(), old.get().filler());
        kept.add(numbered.number());
        changed(old.get(), numbered);
        return numbered;
    }

    private Property added(Property requested) {
        Property numbered =
                byNumber
                        ? requested
                        : PartNumbers.with(
                                requested,
                                twin(requested).orElseGet(() -> nextProperty++),
                                requested.defaultValue());
        if (requested.isRequired()) {
            schemaDiffResult.refuse(
                    after.name() + "." + requested.name(),
                    "existing rows would have no value for the new property",
                    "write `%s: %s?`, or add @default(…)"
                            .formatted(requested.name(), requested.type()));
        }
        schemaDiffResult.step(new SchemaStep.AddProperty(after, numbered));
        return numbered;
    }

    /**
     * The number of the property that another branch has added with this name, and with the same
     * meaning of stored rows. With it, a merge of the branches finds one property.
     */
    private Optional<Integer> twin(Property requested) {
        var newest = new LinkedHashMap<Integer, Property>();
        versions.forEach(
                type -> type.properties().forEach(each -> newest.put(each.number(), each)));
        return newest.values().stream()
                .filter(other -> before.shape().find(other.number()).isEmpty())
                .filter(other -> other.name().equals(requested.name()))
                .filter(other -> other.type().equals(requested.type()))
                .filter(other -> other.filler().equals(requested.defaultValue()))
                .map(Property::number)
                .findFirst();
    }

    /**
     * The number of the equal rule on another branch. Only for a rule of a new property: this
     * branch can have outdated entries of any other.
     */
    private Optional<Integer> twin(Constraint requested) {
        return versions.stream()
                .filter(_ -> !kept.containsAll(requested.properties()))
                .flatMap(type -> type.constraints().stream())
                .filter(other -> other.numbered(ANY).equals(requested.numbered(ANY)))
                .map(Constraint::number)
                .findFirst();
    }

    private void changed(Property old, Property now) {
        String place = after.name() + "." + now.name();
        if (!old.name().equals(now.name())) {
            schemaDiffResult.step(new SchemaStep.RenameProperty(after, old, now.name()));
        }
        if (!old.type().equals(now.type())) {
            if (widens(old.type(), now.type())) {
                schemaDiffResult.step(new SchemaStep.WidenProperty(after, now, old.type()));
            } else {
                schemaDiffResult.refuse(
                        place,
                        "values of %s do not all fit %s".formatted(old.type(), now.type()),
                        "add another property");
            }
        }
        if (old.nullable() && !now.nullable()) {
            schemaDiffResult.refuse(
                    place,
                    "null would be forbidden, which needs a check of all rows",
                    SchemaDiffResult.NOT_YET);
        } else if (!old.nullable() && now.nullable()) {
            schemaDiffResult.step(new SchemaStep.AllowNull(after, now));
        }
        if (!old.defaultValue().equals(now.defaultValue())) {
            schemaDiffResult.step(new SchemaStep.ChangeDefault(after, now));
        }
        if (!old.annotations().equals(now.annotations())) {
            schemaDiffResult.step(SchemaDiff.notes(place, old.annotations(), now.annotations()));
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
            case Scalar _, ValueType.VectorOf _ -> false;
        };
    }

    private List<Constraint> constraints() {
        var result = new ArrayList<Constraint>();
        var still = new HashSet<Integer>();
        for (Constraint requested : after.constraints()) {
            Constraint now = PartNumbers.moved(requested, moved);
            Optional<Constraint> same =
                    before.constraints().stream()
                            .filter(old -> old.numbered(ANY).equals(now.numbered(ANY)))
                            .findFirst();
            if (same.isPresent()) {
                still.add(same.get().number());
                result.add(same.get());
            } else {
                int number = twin(now).orElseGet(() -> nextConstraint++);
                result.add(added(now.numbered(number), requested.of(after)));
            }
        }
        for (Constraint old : before.constraints()) {
            if (!still.contains(old.number())) {
                schemaDiffResult.step(new SchemaStep.DropConstraint(before, old));
            }
        }
        return result;
    }

    private Constraint added(Constraint now, String words) {
        if (now instanceof Constraint.Index index) {
            schemaDiffResult.step(new SchemaStep.AddIndex(after, index, words));
        } else if (before.constraints().stream().anyMatch(old -> implies(old, now))) {
            schemaDiffResult.step(new SchemaStep.RelaxConstraint(after, now, words));
        } else if (byNumber || isAboutNewOnly(now)) {
            schemaDiffResult.step(new SchemaStep.AddRule(after, now, words));
        } else {
            schemaDiffResult.refuse(
                    after.name(),
                    "a new rule needs a check of all rows: " + words,
                    SchemaDiffResult.NOT_YET);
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
        };
    }

    private boolean isNewAndEmpty(int property) {
        return !kept.contains(property)
                && after.properties().stream()
                        .filter(requested -> number(requested) == property)
                        .allMatch(requested -> requested.defaultValue().isEmpty());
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
            case Constraint.Unique _, Constraint.Check _, Constraint.Index _ -> false;
        };
    }

    /** Whether a lower bound admits all values that the other one admits. */
    private static boolean isBelow(Optional<BigDecimal> bound, Optional<BigDecimal> other) {
        return bound.isEmpty() || (other.isPresent() && bound.get().compareTo(other.get()) <= 0);
    }
}
