package dev.hedgerow.bench.served;

import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The calls of some concurrent clients.
 *
 * @param calls the endless calls of one client
 * @param total a query for the number to which the writes add
 */
record Workload(
        String name,
        String group,
        int clients,
        Function<Client, Stream<Call>> calls,
        Optional<String> total) {
    static final String FLEET = "fleet";

    /**
     * One of {@code count} clients, numbered from 0.
     *
     * @param unused yields numbers that the server has not seen
     */
    record Client(RandomGenerator random, int number, int count, LongSupplier unused) {
        long nextUnusedNumber() {
            return unused.getAsLong();
        }

        /** A key below the bound that no other client gets, so that writes do not conflict. */
        long exclusiveKey(int bound) {
            return (long) random.nextInt(bound / count) * count + number;
        }
    }

    static Workload repeating(String name, String group, int clients, Function<Client, Call> call) {
        return new Workload(
                name,
                group,
                clients,
                client -> Stream.generate(() -> call.apply(client)),
                Optional.empty());
    }

    Workload summedBy(String query) {
        return new Workload(name, group, clients, calls, Optional.of(query));
    }

    /** Whether the pattern matches all of the group, the name, or {@code NAME/CLIENTS}. */
    boolean matches(Pattern pattern) {
        return Stream.of(group, name, name + "/" + clients).anyMatch(pattern.asMatchPredicate());
    }
}
