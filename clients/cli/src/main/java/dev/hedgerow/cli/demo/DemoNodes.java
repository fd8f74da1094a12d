package dev.hedgerow.cli.demo;

import dev.hedgerow.client.HedgerowClient;
import java.time.Duration;

/** The nodes of the demo, and the steps that end one of them. */
interface DemoNodes {
    /** How long clients of the demo retry a lost request. */
    Duration PATIENCE = Duration.ofSeconds(30);

    /** Starts the nodes, and prints where they are. */
    HedgerowClient start();

    /** Plays the steps after the first queries, if there are any. */
    void playHalfway(String graph);

    /** Plays the last step. */
    void playLast(String graph);

    void stop();

    /** Prints how to go on with nodes that keep running. */
    void printSummary();
}
