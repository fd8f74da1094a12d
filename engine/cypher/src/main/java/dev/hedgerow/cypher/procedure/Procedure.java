package dev.hedgerow.cypher.procedure;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A procedure: it gets one row of arguments and returns some rows. */
public record Procedure(
        String name,
        String description,
        List<Field> inputs,
        List<Field> outputs,
        Mode mode,
        Body body) {
    public Procedure {
        inputs = List.copyOf(inputs);
        outputs = List.copyOf(outputs);
    }

    /** What a procedure can change. */
    public enum Mode {
        READ,
        /** The graph, in the transaction of its query. */
        WRITE,
        /** Indexes and constraints. */
        SCHEMA,
        /**
         * The graph, in transactions of its own; see {@link dev.hedgerow.cypher.batch.BatchRunner}.
         */
        BATCHES,
        /**
         * Branches and tags. The call is a {@link dev.hedgerow.cypher.SchemaRule.Command.Call},
         * which the host executes.
         */
        DBMS
    }

    /** Whether it changes the version of the graph that its query reads. */
    public boolean isUpdate() {
        return mode == Mode.WRITE;
    }

    /**
     * An argument or a column of the result.
     *
     * @param type in capitals, like {@code INTEGER}
     * @param optional whether a call can leave the argument out, which is the same as null
     */
    public record Field(String name, String type, boolean optional) {
        @Override
        public String toString() {
            return name + (optional ? "?: " : ": ") + type;
        }
    }

    /** Computes the rows, each as long as {@code outputs}. */
    @FunctionalInterface
    public interface Body {
        void run(Call call);
    }

    /**
     * @param signature in the notation of {@link #signature}
     */
    public static Procedure reading(String signature, String description, Body body) {
        return of(signature, description, Mode.READ, body);
    }

    public static Procedure writing(String signature, String description, Body body) {
        return of(signature, description, Mode.WRITE, body);
    }

    public static Procedure of(String signature, String description, Mode mode, Body body) {
        int open = signature.indexOf('(');
        int close = signature.indexOf(')');
        return new Procedure(
                signature.substring(0, open),
                description,
                fields(signature.substring(open + 1, close)),
                fields(signature.substring(close + 1).replace(" YIELD ", "")),
                mode,
                body);
    }

    /** The fields in a text like {@code a: STRING, b?: MAP}. */
    static List<Field> fields(String text) {
        return Stream.of(text.split(", ", -1))
                .filter(each -> each.contains(": "))
                .map(each -> each.split(": ", 2))
                .map(each -> new Field(each[0].replace("?", ""), each[1], each[0].endsWith("?")))
                .toList();
    }

    /** Such as {@code db.await(name: STRING, seconds?: INTEGER) YIELD ready: BOOLEAN}. */
    public String signature() {
        return name
                + "("
                + joined(inputs)
                + ")"
                + (outputs.isEmpty() ? "" : " YIELD " + joined(outputs));
    }

    private static String joined(List<Field> fields) {
        return fields.stream().map(Field::toString).collect(Collectors.joining(", "));
    }
}
