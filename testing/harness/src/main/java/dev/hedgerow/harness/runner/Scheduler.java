package dev.hedgerow.harness.runner;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Distributes tasks over workers with few JVM starts, and without a table of durations.
 *
 * <p>A worker stays in a group until that is empty, and then joins the one with the fewest workers.
 * The first worker takes the largest group, while the others begin with the top modules, whose
 * classes are the longest. So all end among the short classes of one group. Thread-safe.
 */
final class Scheduler {
    private static final long BYTES_PER_WORKER = 3L << 30;

    /** A worker's place in a group. {@code tasks} is empty when the group has no more. */
    record Assignment(JvmGroup group, Supplier<Optional<Task>> tasks) {}

    private static final class Queue {
        private final JvmGroup group;
        private final Deque<Task> tasks;
        private int workers;

        Queue(JvmGroup group) {
            this.group = group;
            this.tasks = new ArrayDeque<>(group.tasks());
        }
    }

    private final List<Queue> queues;

    /**
     * @param groups in the order of the modules, from the bottom up
     */
    Scheduler(List<JvmGroup> groups) {
        int largest = groups.stream().mapToInt(group -> group.tasks().size()).max().orElse(0);
        this.queues =
                groups.reversed().stream()
                        .sorted(Comparator.comparing(group -> group.tasks().size() < largest))
                        .map(Queue::new)
                        .toList();
    }

    /** One worker for each CPU, if the memory holds its heap and the servers that it starts. */
    static int workers(int cpus, long memoryBytes) {
        return Math.clamp(memoryBytes / BYTES_PER_WORKER, 1, cpus);
    }

    /** Assigns a worker to a group; empty if no task is left. */
    synchronized Optional<Assignment> join() {
        return queues.stream()
                .filter(queue -> !queue.tasks.isEmpty())
                .min(Comparator.comparingInt(queue -> queue.workers))
                .map(queue -> {
                    // from opposite ends, two JVMs load different modules
                    boolean isFromTop = queue.workers++ % 2 == 0;
                    return new Assignment(queue.group, () -> next(queue, isFromTop));
                });
    }

    private synchronized Optional<Task> next(Queue queue, boolean isFromTop) {
        return Optional.ofNullable(isFromTop ? queue.tasks.pollLast() : queue.tasks.pollFirst());
    }
}
