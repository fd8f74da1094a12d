package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.RelationshipValue;
import dev.hedgerow.cypher.update.PropertyMaps;
import dev.hedgerow.cypher.value.Names;
import dev.hedgerow.kernel.VectorValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** The procedures {@code db.create}, which store embeddings. */
final class VectorProcedures {
    private VectorProcedures() {}

    static List<Procedure> all() {
        var all = new ArrayList<Procedure>();
        String vector = "Sets a property to a list of finite numbers, rounded to single precision.";
        all.add(
                Procedure.writing(
                        "db.create.setNodeVectorProperty(node: NODE, key: STRING, vector: ANY)",
                        vector,
                        call -> setVector(call, call.node(0))));
        all.add(
                Procedure.writing(
                        "db.create.setRelationshipVectorProperty(relationship: RELATIONSHIP, key: STRING, vector: ANY)",
                        vector,
                        call -> setVector(call, call.get(RelationshipValue.class, 0))));
        return all;
    }

    private static void setVector(Call call, Object entity) {
        List<?> given =
                call.value(2) instanceof VectorValue vector
                        ? IntStream.range(0, vector.dimensions()).mapToObj(vector::get).toList()
                        : call.get(List.class, 2);
        call.budget().admit(32L * given.size());
        List<Double> rounded =
                given.stream()
                        .map(each -> (double) call.typed(Number.class, "vector", each).floatValue())
                        .toList();
        if (rounded.isEmpty() || !rounded.stream().allMatch(Double::isFinite)) {
            throw call.failure(
                    "A vector must have at least one number, and all must be finite in single precision.");
        }
        PropertyMaps.set(
                call.execution(), entity, Map.of(Names.one(call.value(1)), rounded), false);
    }
}
