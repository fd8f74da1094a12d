package dev.hedgerow.dynamodb.request;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.schema.Throughput;
import dev.hedgerow.dynamodb.wire.JsonInput;
import org.jspecify.annotations.Nullable;

/** {@code OnDemandThroughput} in a request. A missing maximum stays as it is, and -1 removes it. */
public record OnDemandRequest(@Nullable Long reads, @Nullable Long writes) {

    public static OnDemandRequest read(JsonInput input) {
        var parts = new Long[2];
        input.structure((name, value) -> {
            switch (name) {
                case "MaxReadRequestUnits" -> parts[0] = value.whole();
                case "MaxWriteRequestUnits" -> parts[1] = value.whole();
                default -> value.skip();
            }
        });
        return new OnDemandRequest(parts[0], parts[1]);
    }

    /** The settings after a request, which can be absent. Provisioned settings have no maximum. */
    public static Throughput apply(@Nullable OnDemandRequest request, Throughput before) {
        if (request == null) {
            return before;
        }
        if (!before.isOnDemand()) {
            throw ErrorMessage.ON_DEMAND_PROVISIONED.refusal();
        }
        return new Throughput(
                0,
                0,
                maximum("MaxReadRequestUnits", request.reads, before.maxReads()),
                maximum("MaxWriteRequestUnits", request.writes, before.maxWrites()));
    }

    private static long maximum(String name, @Nullable Long requested, long before) {
        if (requested == null) {
            return before;
        }
        if (requested < 1 && requested != -1) {
            throw ErrorMessage.ON_DEMAND_RANGE.refusal(name);
        }
        return requested;
    }
}
