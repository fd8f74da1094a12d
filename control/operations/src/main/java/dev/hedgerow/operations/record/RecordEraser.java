package dev.hedgerow.operations.record;

import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.OperationId;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Store;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Erases all versions of the rows of ended operations, whose errors can quote data. */
public final class RecordEraser {
    private final Store store;
    private final CommitTimestamp upTo;

    public RecordEraser(Store store, CommitTimestamp upTo) {
        this.store = store;
        this.upTo = upTo;
    }

    /** See {@code Operations.erase}. */
    public int erase(Predicate<Operation> isErased) {
        var matching = new LinkedHashSet<OperationId>();
        OperationId previous = null;
        boolean hasEnded = false;
        boolean hasDecoded = false;
        for (Store.Version version : store.versions().scan(Keys.records(), upTo)) {
            OperationId id = Keys.lastId(version.key());
            boolean isNewest = !id.equals(previous);
            // Each step adds versions that differ only in their progress.
            if (!isNewest
                    && hasDecoded
                    && version.value().filter(OperationCodec::mayHaveOutcome).isEmpty()) {
                continue;
            }
            Optional<Operation> operation =
                    version.value().map(value -> OperationCodec.decode(id, value));
            hasDecoded = operation.isPresent();
            if (isNewest) {
                previous = id;
                hasEnded = operation.map(each -> each.state().ended()).orElse(true);
            }
            if (hasEnded && operation.filter(isErased).isPresent()) {
                matching.add(id);
            }
        }
        matching.forEach(this::erase);
        return matching.size();
    }

    private void erase(OperationId id) {
        var keys = new TreeSet<Key>();
        for (KeyRange range : List.of(Keys.news(id), Keys.steps(id))) {
            store.versions().scan(range, upTo).forEach(version -> keys.add(version.key()));
        }
        store.transact(tx -> {
            Records.find(tx, id)
                    .ifPresent(operation -> IndexKeys.of(operation).keySet().forEach(tx::delete));
            keys.forEach(key -> tx.erase(key, upTo));
            tx.erase(Keys.record(id), upTo);
            return id;
        });
    }
}
