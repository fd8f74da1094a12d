package dev.hedgerow.dynamodb.value;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Vectors of 32-bit numbers, which vector indexes store and searches compare. */
public final class Floats {
    private Floats() {}

    /** Each value as a 32-bit number: infinite if it is too large, and NaN if it is no number. */
    public static float[] of(List<Value> values) {
        float[] floats = new float[values.size()];
        for (int i = 0; i < floats.length; i++) {
            floats[i] =
                    values.get(i) instanceof Value.Numeric(Decimal number)
                            ? Float.parseFloat(number.toString())
                            : Float.NaN;
        }
        return floats;
    }

    public static boolean areFinite(float[] floats) {
        for (float each : floats) {
            if (!Float.isFinite(each)) {
                return false;
            }
        }
        return true;
    }

    /** Four bytes for each number. */
    public static Value.Binary encode(float[] floats) {
        ByteBuffer bytes = ByteBuffer.allocate(floats.length * Float.BYTES);
        bytes.asFloatBuffer().put(floats);
        return new Value.Binary(bytes.array());
    }

    public static float[] decode(Value.Binary encoded) {
        float[] floats = new float[encoded.bytes().length / Float.BYTES];
        ByteBuffer.wrap(encoded.bytes()).asFloatBuffer().get(floats);
        return floats;
    }

    /** The numbers as values. */
    public static List<Value> values(float[] floats) {
        List<Value> values = new ArrayList<>(floats.length);
        for (float each : floats) {
            values.add(new Value.Numeric(Decimal.parse(Float.toString(each))));
        }
        return values;
    }
}
