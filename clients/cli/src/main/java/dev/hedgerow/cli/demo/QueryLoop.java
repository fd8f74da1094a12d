package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Query;
import dev.hedgerow.api.QueryResult;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.GraphClient;
import dev.hedgerow.kernel.Threads;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** Runs one query repeatedly until it is stopped, and counts the results. */
final class QueryLoop {
    private final Query question;
    private final GraphClient graph;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition answered = lock.newCondition();
    private final Thread thread;

    private final Set<String> answers = new TreeSet<>();
    private boolean stopped;
    private long queries;
    private long failures;

    QueryLoop(GraphClient graph, Query question, Threads threads) {
        this.question = question;
        this.graph = graph;
        this.thread = threads.start("reader", this::read);
    }

    private void read() {
        while (ask()) {}
    }

    /** Runs the query once; false when the loop is stopped. */
    private boolean ask() {
        QueryResult result = null;
        try {
            result = graph.query(question);
        } catch (ClientException e) {
            // counted below
        }
        lock.lock();
        try {
            queries++;
            if (result == null) {
                failures++;
            } else {

                answers.add(String.valueOf(result.rows().getFirst().getFirst()));
            }
            answered.signalAll();
            return !stopped;
        } finally {
            lock.unlock();
        }
    }

    /** Waits for a number of further queries. */
    void awaitQueries(int requested) {
        lock.lock();
        try {
            for (long last = queries + requested; queries < last; ) {
                answered.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Stops the queries; the counts are final afterwards. */
    void stop() {
        lock.lock();
        try {
            stopped = true;
        } finally {
            lock.unlock();
        }
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    long queries() {
        return queries;
    }

    long failures() {
        return failures;
    }

    /** The different first values of the results. */
    Set<String> answers() {
        return answers;
    }
}
