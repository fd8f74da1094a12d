package dev.hedgerow.cypher.gq;

import dev.hedgerow.cypher.GraphVocabulary.DeclaredType;
import dev.hedgerow.cypher.ast.Expression;
import dev.hedgerow.cypher.ast.Position;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A variable for a node or a relationship.
 *
 * @param name in the AST
 * @param types one for a node; for a relationship, each pair of ends that it can have
 */
record Entity(String name, List<DeclaredType> types) {
    static Entity of(Token variable, List<DeclaredType> types) {
        return new Entity("$" + variable.text(), types);
    }

    boolean isNode() {
        return types.getFirst().isNode();
    }

    boolean isAnonymous() {
        return name.startsWith("$#");
    }

    /** The type of a node. */
    DeclaredType type() {
        return types.getFirst();
    }

    String typeName() {
        return types.stream()
                .map(DeclaredType::name)
                .distinct()
                .collect(Collectors.joining(" or "));
    }

    Expression.Variable at(Position position) {
        return new Expression.Variable(name, position);
    }
}
