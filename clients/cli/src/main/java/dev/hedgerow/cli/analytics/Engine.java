package dev.hedgerow.cli.analytics;

import java.io.IOException;
import java.util.List;

/** Where an analysis runs. */
interface Engine {
    void compute(Analysis analysis, Results results) throws IOException;

    /** Receives the value of each node. */
    interface Results {
        /**
         * @param type ignored in an open graph
         * @param key its values in the order of the schema, or the generated id
         */
        void add(String type, List<Object> key, Number value) throws IOException;
    }
}
