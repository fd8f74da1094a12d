package dev.hedgerow.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.api.Excerpts;
import dev.hedgerow.core.change.ChangedRow.State;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ResourceAccount;
import dev.hedgerow.reviews.ChangeInterpreter.Entry;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Entries whose output is much larger than their rows. */
final class EntryTextsTest {
    /** 200 characters each, and 1,000 when they are escaped. */
    private static final List<String> NAMES =
            IntStream.range(100, 200).mapToObj(i -> i + "\1".repeat(197)).toList();

    private final Set<String> counted = Collections.newSetFromMap(new IdentityHashMap<>());

    private static PendingEntry fact() {
        var state = new State(List.of("Fact"), List.of(), Map.of("text", "Short."));
        return PendingEntry.ofUnchangedFact(state, NAMES);
    }

    private Entry entry() {
        return fact().finish(Map.of(), Set.of(), counted);
    }

    private static void assertThatItExceedsItsMemory(Supplier<?> work) {
        assertThatThrownBy(() -> ResourceAccount.upTo(50_000).bind(work))
                .isInstanceOfSatisfying(
                        HedgerowException.class,
                        e -> assertThat(e.failure()).isEqualTo(Failure.LIMIT_EXCEEDED));
    }

    @Test
    void onlyTheFirstEntryPaysForSharedNames() {
        assertThat(entry().bytes()).isBetween(20_000L, 30_000L);
        assertThat(entry().bytes()).isLessThan(2_000);
    }

    @Test
    void renderingIsDeferredAndCharged() {
        Entry entry = ResourceAccount.upTo(50_000).bind(this::entry);

        assertThatItExceedsItsMemory(() -> entry.texts().view(Excerpts.WHOLE));
        assertThat(ResourceAccount.upTo(50_000).bind(() -> entry.texts().view(400)).text())
                .contains("Short.");
    }

    @Test
    void notesAreChargedWithTheirEscapes() {
        PendingEntry entry = fact();

        assertThatItExceedsItsMemory(() -> {
            NAMES.forEach(entry::noteDeleted);
            return entry;
        });
    }
}
