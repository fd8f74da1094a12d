package dev.hedgerow.cypher.value;

import dev.hedgerow.cypher.CypherError;
import dev.hedgerow.cypher.ValueTypes;
import dev.hedgerow.kernel.VectorValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A type of {@code IS ::} and {@code valueType}: a union of members, with or without null.
 *
 * @param members in the order in which types are written; none contains another
 */
public record CypherType(List<Member> members, boolean nullable) {
    private static final List<String> ORDER =
            List.of(
                    "BOOLEAN",
                    "STRING",
                    "INTEGER",
                    "FLOAT",
                    "DECIMAL",
                    "DATE",
                    "LOCAL TIME",
                    "ZONED TIME",
                    "LOCAL DATETIME",
                    "ZONED DATETIME",
                    "DURATION",
                    "POINT",
                    "NODE",
                    "RELATIONSHIP",
                    "VECTOR",
                    "MAP",
                    "LIST",
                    "PATH",
                    "ANY");

    /** Normalizing a union takes quadratic time. */
    private static final int MEMBERS_MAX = 100;

    public static final CypherType NULL = new CypherType(List.of(), true);
    public static final CypherType ANY = named("ANY");

    /** What Neo4j can store: simple values, and lists of one type of them without nulls. */
    public static final CypherType PROPERTY_VALUE = propertyValue();

    /**
     * @param name as {@link ValueTypes} has it, or {@code ANY}
     * @param element of a list
     * @param dimensions of a vector; 0 for any
     */
    public record Member(String name, @Nullable CypherType element, long dimensions) {
        private boolean contains(Member other) {
            return name.equals("ANY")
                    || (name.equals(other.name)
                            && (dimensions == 0 || dimensions == other.dimensions)
                            && (element == null
                                    || (other.element != null && element.contains(other.element))));
        }

        private boolean accepts(Object value, Budget budget) {
            CypherType inner = element;
            if (inner != null) {
                return Lists.view(value) instanceof List<?> list
                        && list.stream().allMatch(each -> inner.accepts(each, budget));
            }
            return name.equals("ANY")
                    || (name.equals(ValueTypes.name(value))
                            && (dimensions == 0
                                    || ((VectorValue) value).dimensions() == dimensions));
        }

        @Override
        public String toString() {
            return element != null
                    ? "LIST<" + element + ">"
                    : dimensions > 0 ? "VECTOR<FLOAT32 NOT NULL>(" + dimensions + ")" : name;
        }
    }

    public static CypherType named(String name) {
        return new CypherType(List.of(new Member(name, null, 0)), true);
    }

    public static CypherType vector(long dimensions) {
        return new CypherType(List.of(new Member("VECTOR", null, dimensions)), true);
    }

    private static CypherType propertyValue() {
        List<CypherType> simple =
                ORDER.subList(0, ORDER.indexOf("NODE")).stream().map(CypherType::named).toList();
        var all = new ArrayList<>(simple);
        simple.forEach(each -> all.add(each.notNull().list()));
        all.addAll(
                List.of(
                        named("VECTOR"),
                        union(List.of(named("INTEGER"), named("FLOAT"))).notNull().list()));
        return union(all);
    }

    public static CypherType union(Collection<CypherType> types) {
        var members = new ArrayList<Member>();
        for (CypherType type : types) {
            for (Member next : type.members) {
                if (members.stream().noneMatch(each -> each.contains(next))) {
                    members.removeIf(next::contains);
                    members.add(next);
                }
                if (members.size() > MEMBERS_MAX) {
                    throw CypherError.UNSUPPORTED.of(
                            "A union type must have at most %d types.".formatted(MEMBERS_MAX));
                }
            }
        }
        members.sort(CypherType::compare);
        return new CypherType(List.copyOf(members), types.stream().anyMatch(CypherType::nullable));
    }

    private static int compare(Member left, Member right) {
        if (left.element == null || right.element == null) {
            return Integer.compare(ORDER.indexOf(left.name), ORDER.indexOf(right.name));
        }
        return Arrays.compare(
                left.element.members.toArray(Member[]::new),
                right.element.members.toArray(Member[]::new),
                CypherType::compare);
    }

    /** The most precise type of a value. */
    public static CypherType of(@Nullable Object value, Budget budget) {
        budget.step(16);
        return switch (Lists.view(value)) {
            case null -> NULL;
            case List<?> list -> {
                CypherType element = NULL.notNull();
                for (Object each : list) {
                    element = union(List.of(element, of(each, budget)));
                }
                yield element.list().notNull();
            }
            case VectorValue vector -> vector(vector.dimensions()).notNull();
            default -> named(ValueTypes.name(value)).notNull();
        };
    }

    public CypherType notNull() {
        return new CypherType(members, false);
    }

    /** The type of lists with elements of this type. */
    public CypherType list() {
        return new CypherType(List.of(new Member("LIST", this, 0)), true);
    }

    public boolean accepts(@Nullable Object value, Budget budget) {
        budget.step(members.size());
        return value == null
                ? nullable
                : members.stream().anyMatch(each -> each.accepts(value, budget));
    }

    /** Whether every value of the other type has this one. */
    public boolean contains(CypherType other) {
        return (nullable || !other.nullable)
                && other.members.stream()
                        .allMatch(inner -> members.stream().anyMatch(each -> each.contains(inner)));
    }

    @Override
    public String toString() {
        if (members.isEmpty()) {
            return nullable ? "NULL" : "NOTHING";
        }
        return members.stream()
                .map(each -> each + (nullable ? "" : " NOT NULL"))
                .collect(Collectors.joining(" | "));
    }
}
