package dev.hedgerow.cypher.ast;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** A condition on the labels of a node or on the type of a relationship, like {@code A&!B|%}. */
public sealed interface LabelExpression {
    /** One label or relationship type. */
    record Name(String name, Position position) implements LabelExpression {}

    /** The opposite of a condition. */
    record Not(LabelExpression operand) implements LabelExpression {}

    /** All of some conditions. */
    record And(List<LabelExpression> operands) implements LabelExpression {
        public And {
            operands = List.copyOf(operands);
        }
    }

    /** At least one of some conditions. */
    record Or(List<LabelExpression> operands) implements LabelExpression {
        public Or {
            operands = List.copyOf(operands);
        }
    }

    /** Any label: {@code %}. */
    record Any() implements LabelExpression {}

    /** Whether an entity with these labels, or this single type, satisfies the condition. */
    default boolean matches(Set<String> labels) {
        return switch (this) {
            case Name(String name, _) -> labels.contains(name);
            case Not(LabelExpression operand) -> !operand.matches(labels);
            case And(List<LabelExpression> operands) ->
                    operands.stream().allMatch(each -> each.matches(labels));
            case Or(List<LabelExpression> operands) ->
                    operands.stream().anyMatch(each -> each.matches(labels));
            case Any() -> !labels.isEmpty();
        };
    }

    /** All names that the condition mentions. */
    default Stream<Name> names() {
        return switch (this) {
            case Name name -> Stream.of(name);
            case Not(LabelExpression operand) -> operand.names();
            case And(List<LabelExpression> operands) ->
                    operands.stream().flatMap(LabelExpression::names);
            case Or(List<LabelExpression> operands) ->
                    operands.stream().flatMap(LabelExpression::names);
            case Any() -> Stream.empty();
        };
    }
}
