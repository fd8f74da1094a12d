package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.wire.JsonInput;
import org.jspecify.annotations.Nullable;

/** Capacity units in a request, before validation. */
public record ThroughputRequest(@Nullable Long reads, @Nullable Long writes) {
    private static final long UNITS_MAX = 1_000_000_000_000L;

    public static ThroughputRequest read(JsonInput input) {
        var parts = new Long[2];
        input.structure((name, value) -> {
            switch (name) {
                case "ReadCapacityUnits" -> parts[0] = value.whole();
                case "WriteCapacityUnits" -> parts[1] = value.whole();
                default -> value.skip();
            }
        });
        return new ThroughputRequest(parts[0], parts[1]);
    }

    public void check(ParameterValidation parameterValidation, String place) {
        parameterValidation
                .notNull(place + ".writeCapacityUnits", writes)
                .atLeast(place + ".writeCapacityUnits", writes, 1)
                .notNull(place + ".readCapacityUnits", reads)
                .atLeast(place + ".readCapacityUnits", reads, 1);
    }

    /** Checks the limits of the values. */
    public void checkBounds() {
        if (SchemaValidation.require(reads) > UNITS_MAX) {
            throw ErrorMessage.THROUGHPUT_BOUNDS.refusal(
                    SchemaValidation.require(reads), "ReadCapacityUnits");
        }
        if (SchemaValidation.require(writes) > UNITS_MAX) {
            throw ErrorMessage.THROUGHPUT_BOUNDS.refusal(
                    SchemaValidation.require(writes), "WriteCapacityUnits");
        }
    }

    public Throughput units() {
        return new Throughput(SchemaValidation.require(reads), SchemaValidation.require(writes));
    }
}
