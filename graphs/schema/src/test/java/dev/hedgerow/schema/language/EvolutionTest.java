package dev.hedgerow.schema.language;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.schema.NodeType;
import dev.hedgerow.schema.Property;
import dev.hedgerow.schema.Schema;
import dev.hedgerow.schema.SchemaStep;
import dev.hedgerow.schema.Schemas;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EvolutionTest {
    private static final String PEOPLE =
            """
            node Person {
              email: String @key
              name: String
              age: I32? @range(0..150)
              status: enum(active, inactive)
              @unique(name, age)
            }
            node Company { name: String @key }
            edge WorksAt: Person -> Company @card(0..1) { since: Date? }
            """;

    private static Schema parse(String text) {
        return Schemas.parse("s.pg", text);
    }

    private static Schemas.Plan ready(Schema from, String to) {
        return Schemas.evolve(from, parse(to));
    }

    /** The steps that are not additive. They are the same for the stored result. */
    private static List<String> classified(String to) {
        Schemas.Plan plan = ready(parse(PEOPLE), to);
        Schema stored = Schemas.decode(Schemas.encode(plan.result()));
        assertThat(classified(Schemas.compare(parse(PEOPLE), stored)))
                .containsExactlyInAnyOrderElementsOf(classified(plan.steps()));
        assertThat(ready(stored, to).steps()).as("applied twice").isEmpty();
        return classified(plan.steps());
    }

    private static List<String> classified(List<SchemaStep> steps) {
        return steps.stream()
                .filter(step -> step.category() != SchemaStep.Category.ADDITIVE)
                .map(step -> step.category() + ": " + step)
                .toList();
    }

    private static List<String> steps(String to) {
        return ready(parse(PEOPLE), to).steps().stream().map(Object::toString).toList();
    }

    @Test
    void onlyOrderOfPropertiesMakesStepBetweenEqualSchemas() {
        Schema current = parse(PEOPLE);
        assertThat(ready(current, PEOPLE).steps()).isEmpty();
        assertThat(ready(current, PEOPLE).result()).isSameAs(current);
        assertThat(
                        steps(
                                """
                                edge WorksAt: Person -> Company @card(0..1) { since: Date? }
                                node Company { name: String @key }
                                node Person {
                                  status: enum(active, inactive)
                                  @unique(name, age)
                                  name: String email: String
                                  @key(email) age: I32? @range(age, 0..150) }
                                """))
                .containsExactly("reorder the properties of Person");
    }

    @Test
    void additiveChangesAreStepsAndKeepAllNumbers() {
        Schemas.Plan plan =
                ready(
                        parse(PEOPLE),
                        """
                        node City { name: String @key }
                        node Person @description("A human") {
                          nick: String?
                          email: String @key
                          level: I32 @default(1)
                          name: String? @index
                          age: I64? @range(-1..150)
                          status: enum(gone, inactive, active) @default("active")
                        }
                        node Company { name: String @key }
                        edge LivesIn: Person -> City
                        edge WorksAt: Person -> Company @card(0..2) { since: Date? }
                        """);
        assertThat(plan.steps().stream().map(Object::toString))
                .containsExactly(
                        "add node City",
                        "change the annotations of Person to @description(\"A human\"), before none",
                        "add Person.nick: String?",
                        "add Person.level: I32 @default(1)",
                        "allow null in Person.name: String?",
                        "widen Person.age: I64?, before I32",
                        "widen Person.status: enum(gone, inactive, active), before enum(active,"
                                + " inactive)",
                        "change the default of Person.status to \"active\", before null",
                        "add @index of Person.name, filled from the existing rows",
                        "relax a rule to @range -1..150 of Person.age",
                        "drop @range 0..150 of Person.age",
                        "drop @unique of Person.name, Person.age",
                        "add edge LivesIn",
                        "relax @card of WorksAt");
        Schema result = plan.result();
        assertThat(result.version()).isEqualTo(2);
        assertThat(result.nodes()).extracting(NodeType::number).containsExactly(4, 1, 2);
        assertThat(result.edge("LivesIn").orElseThrow().number()).isEqualTo(5);
        assertThat(result.edge("LivesIn").orElseThrow().to())
                .isSameAs(result.node("City").orElseThrow());
        assertThat(result.nextNumber()).isEqualTo(6);
        assertThat(result.node(1).properties())
                .extracting(Property::number)
                .containsExactly(5, 1, 6, 2, 3, 4);
        assertThat(result.node(1).property("level").orElseThrow().filler()).contains(1L);
        assertThat(result.node(1).property("status").orElseThrow().filler()).isEmpty();
        Schema stored = Schemas.decode(Schemas.encode(result));
        assertThat(Schemas.encode(stored)).isEqualTo(Schemas.encode(result));
        assertThat(stored.node(1).properties()).isEqualTo(result.node(1).properties());
        assertThat(stored.node(1).constraints()).isEqualTo(result.node(1).constraints());
    }

    @Test
    void G9_stableIdsSurviveRenames() {
        Schema current = parse(PEOPLE);
        String renamed =
                """
                node Human @rename_from("Person") {
                  mail: String @key @rename_from("email")
                  name: String
                  years: I32? @range(0..150) @rename_from("age")
                  status: enum(active, inactive)
                  @unique(name, years)
                }
                node Company { name: String @key }
                edge Employs: Human -> Company @card(0..1) @rename_from("WorksAt") { since: Date? }
                """;
        Schemas.Plan plan = ready(current, renamed);
        assertThat(plan.steps().stream().map(Object::toString))
                .contains(
                        "rename node Person to Human",
                        "rename Human.email to mail",
                        "rename Human.age to years",
                        "rename edge WorksAt to Employs");
        NodeType human = plan.result().node("Human").orElseThrow();
        assertThat(human.number()).isEqualTo(1);
        assertThat(human.property("mail").orElseThrow().number()).isEqualTo(1);
        assertThat(human.key()).extracting(Property::number).containsExactly(1);
        assertThat(human.constraints()).isEqualTo(current.node(1).constraints());
        assertThat(plan.result().edge("Employs").orElseThrow().number()).isEqualTo(3);
        assertThat(ready(plan.result(), renamed).steps()).isEmpty();
    }

    @Test
    void G9_typeDroppedAndAddedAgainIsANewType() {
        String without = "node Company { name: String @key }";
        Schema dropped = ready(parse(PEOPLE), without).result();
        assertThat(dropped.nodes()).extracting(NodeType::name).containsExactly("Company");
        Schema stored = Schemas.decode(Schemas.encode(dropped));
        Schema again = ready(stored, PEOPLE).result();
        assertThat(again.node("Person").orElseThrow().number()).isEqualTo(4);
        assertThat(again.edge("WorksAt").orElseThrow().number()).isEqualTo(5);
        assertThat(again.node("Company").orElseThrow().number()).isEqualTo(2);
        assertThat(again.version()).isEqualTo(3);
    }

    @Test
    void G9_propertyDroppedAndAddedAgainIsANewProperty() {
        String without = PEOPLE.replace("since: Date?", "");
        Schema dropped = ready(parse(PEOPLE), without).result();
        Schema again = ready(Schemas.decode(Schemas.encode(dropped)), PEOPLE).result();
        assertThat(again.edge(3).property("since").orElseThrow().number()).isEqualTo(2);
    }

    @Test
    void namesMayBeSwapped() {
        Schema current = parse("node A { x: I32 y: I32 }");
        Schema result =
                ready(current, "node A { z: I32 @rename_from(\"x\") y: I32 w: I32? }").result();
        assertThat(result.node(1).properties())
                .extracting(p -> p.name() + p.number())
                .containsExactly("z1", "y2", "w3");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    since: Date? | | soft drop: drop WorksAt.since
                    edge WorksAt | edge Works | soft drop: drop edge WorksAt
                    age: I32? | weight: F64 age: I32? | checked: require a value in Person.weight
                    age: I32? | age: I32 | checked: require a value in Person.age
                    0..150 | 1..150 | checked: add @range 1..150 of Person.age
                    active, inactive | active | checked: narrow Person.status: enum(active), before enum(active, inactive)
                    name: String @key | name: String @key @check("x") | checked: add @check "x" of Company.name
                    since: Date? | since: Date? @unique | checked: add @unique of WorksAt.since
                    @card(0..1) | @card(1..1) | checked: allow 1..1 outgoing relationships of WorksAt at each Person
                    Person -> Company | Company -> Person | checked: remove the ends Person -> Company from WorksAt
                    node Company | edge Likes: Person -> Company @card(1..) node Company | checked: allow 1.. outgoing relationships of Likes at each Person
                    since: Date? | since: DateTime? | converting: convert WorksAt.since: DateTime?, before Date?
                    since: Date? | since: Date? @convert("since + duration(P)") | converting: convert WorksAt.since: Date?, before Date?, computed as since + duration(P)
                    since: Date? | since: Date? n: I32 @convert("1") | converting: add WorksAt.n: I32, computed as 1
                    @card(0..1) | @multi | converting: give the relationships of WorksAt new keys
                    """)
    void stepThatIsNotAdditiveHasItsCategory(String old, @Nullable String now, String step) {
        assertThat(classified(PEOPLE.replace(old, now == null ? "" : now))).containsExactly(step);
    }

    @Test
    void firstVersionOfAForkHasNoConversions() {
        Schema converted = ready(parse(PEOPLE), PEOPLE.replace("Date?", "String?")).result();
        assertThat(converted.edge(3).shape().conversions()).isNotEmpty();
        assertThat(converted.asFirstVersion().edge(3).shape().conversions()).isEmpty();
    }

    @Test
    void newKeyOfANodeTypeMovesItsEdges() {
        assertThat(classified(PEOPLE.replace("email: String @key", "email: I64 @key")))
                .containsExactly(
                        "converting: convert Person.email: I64, before String",
                        "converting: change the key of Person to email",
                        "converting: give the relationships of WorksAt new keys");
    }

    @Test
    void ruleOfANewPropertyNeedsNoCheck() {
        assertThat(steps(PEOPLE.replace("age: I32?", "nick: String? @unique age: I32?")))
                .containsExactly("add Person.nick: String?", "add @unique of Person.nick");
        assertThat(classified(PEOPLE.replace("age: I32?", "n: I32? @unique @default(5) age: I32?")))
                .hasSize(1);
    }

    @Test
    void anotherOrderOfPropertiesIsAChange() {
        var before = Schemas.parse("a.pg", "node P { a: I64?  b: I64? }");
        var after = Schemas.parse("b.pg", "node P { b: I64?  a: I64? }");

        var plan = Schemas.evolve(before, after);

        assertThat(plan.steps())
                .map(Object::toString)
                .containsExactly("reorder the properties of P");
        assertThat(plan.result().toString()).isEqualTo(after.toString());
    }
}
