package dev.hedgerow.dynamodb.schema;

import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.schema.TableSchema.State;
import dev.hedgerow.dynamodb.schema.VectorSchema.Distance;
import dev.hedgerow.dynamodb.schema.VectorSchema.SearchAttribute;
import dev.hedgerow.dynamodb.value.Type;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Tuple;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Encodes the row of a table; see the package page. */
final class TableSchemaCodec {
    private static final int FORMAT = 2;

    /** The place of the part that only vector indexes have. */
    private static final int VECTOR = 8;

    private TableSchemaCodec() {}

    static Tuple encode(TableSchema table) {
        return Tuple.of(
                FORMAT,
                table.name(),
                table.id(),
                table.state().name(),
                table.createdMillis(),
                encode(table.keys()),
                Tuple.ofAll(table.indexes().stream().map(TableSchemaCodec::encode).toList()),
                encode(table.settings()));
    }

    private static Tuple encode(IndexSchema index) {
        Tuple row = encodeWithoutVector(index);
        return index.vector().map(vector -> row.with((Object) encode(vector))).orElse(row);
    }

    private static Tuple encode(VectorSchema vector) {
        return Tuple.of(
                vector.attribute(),
                vector.dimensions(),
                vector.distance().name(),
                Tuple.ofAll(
                        vector.search().stream()
                                .map(each ->
                                        Tuple.of(
                                                each.name(),
                                                each.attribute().type().name(),
                                                each.hash()))
                                .toList()));
    }

    private static Tuple encodeWithoutVector(IndexSchema index) {
        return Tuple.of(
                index.name(),
                index.number(),
                index.global(),
                encode(index.keys()),
                index.projection().name(),
                Tuple.ofAll(index.nonKeyAttributes()),
                index.state().name(),
                encode(index.throughput()));
    }

    private static Tuple encode(TableSettings settings) {
        Tuple expiry =
                settings.expiry()
                        .map(e ->
                                Tuple.of(
                                        e.attribute(),
                                        e.number(),
                                        e.state().name(),
                                        e.changedMillis()))
                        .orElse(Tuple.of());
        return Tuple.of(
                encode(settings.throughput()),
                settings.encryptionKey().orElse(null),
                settings.onDemandSince(),
                settings.deletionProtection(),
                settings.infrequentAccess(),
                expiry,
                settings.stream().map(TableSchemaCodec::encode).orElse(Tuple.of()),
                settings.recoverableSince());
    }

    private static Tuple encode(Throughput units) {
        return Tuple.of(units.reads(), units.writes(), units.maxReads(), units.maxWrites());
    }

    private static Throughput throughput(Tuple row) {
        return new Throughput(row.number(0), row.number(1), row.number(2), row.number(3));
    }

    static Tuple encode(StreamDefinition stream) {
        return Tuple.of(stream.id(), stream.view().name(), stream.createdMillis());
    }

    static Tuple encode(KeySchema keys) {
        return Tuple.of(parts(keys.hash()), parts(keys.range()));
    }

    private static Tuple parts(List<KeyAttribute> attributes) {
        return Tuple.ofAll(
                attributes.stream().map(key -> Tuple.of(key.name(), key.type().name())).toList());
    }

    static TableSchema decode(Tuple row) {
        if (row.number(0) != FORMAT) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "The row of a table has the format %d, which a newer release has written: upgrade this node"
                            .formatted(row.number(0)));
        }
        var indexes = new ArrayList<IndexSchema>();
        Tuple encoded = row.tuple(6);
        for (int i = 0; i < encoded.size(); i++) {
            indexes.add(index(encoded.tuple(i)));
        }
        return new TableSchema(
                row.string(1),
                row.number(2),
                State.valueOf(row.string(3)),
                row.number(4),
                keys(row.tuple(5)),
                List.copyOf(indexes),
                settings(row.tuple(7)));
    }

    private static IndexSchema index(Tuple index) {
        return new IndexSchema(
                index.string(0),
                (int) index.number(1),
                index.bool(2),
                keys(index.tuple(3)),
                new IndexSchema.Projected(
                        ProjectionType.valueOf(index.string(4)), strings(index.tuple(5))),
                IndexSchema.State.valueOf(index.string(6)),
                throughput(index.tuple(7)),
                index.size() > VECTOR
                        ? Optional.of(vector(index.tuple(VECTOR)))
                        : Optional.empty());
    }

    private static VectorSchema vector(Tuple row) {
        var search = new ArrayList<SearchAttribute>();
        for (int i = 0; i < row.tuple(3).size(); i++) {
            Tuple each = row.tuple(3).tuple(i);
            var attribute = new KeyAttribute(each.string(0), Type.valueOf(each.string(1)));
            search.add(new SearchAttribute(attribute, each.bool(2)));
        }
        return new VectorSchema(
                row.string(0),
                (int) row.number(1),
                Distance.valueOf(row.string(2)),
                List.copyOf(search));
    }

    private static TableSettings settings(Tuple row) {
        Tuple expiry = row.tuple(5);
        Tuple stream = row.tuple(6);
        return new TableSettings(
                throughput(row.tuple(0)),
                row.number(2),
                row.bool(3),
                row.bool(4),
                expiry.size() == 0 ? Optional.empty() : Optional.of(expiry(expiry)),
                stream.size() == 0 ? Optional.empty() : Optional.of(stream(stream)),
                row.number(7),
                row.isNull(1) ? Optional.empty() : Optional.of(row.string(1)));
    }

    private static TimeToLive expiry(Tuple row) {
        return new TimeToLive(
                row.string(0),
                (int) row.number(1),
                TimeToLive.State.valueOf(row.string(2)),
                row.number(3));
    }

    static StreamDefinition stream(Tuple row) {
        return new StreamDefinition(
                row.number(0), StreamDefinition.View.valueOf(row.string(1)), row.number(2));
    }

    private static List<String> strings(Tuple tuple) {
        var strings = new ArrayList<String>();
        for (int i = 0; i < tuple.size(); i++) {
            strings.add(tuple.string(i));
        }
        return strings;
    }

    static KeySchema keys(Tuple tuple) {
        return new KeySchema(attributes(tuple.tuple(0)), attributes(tuple.tuple(1)));
    }

    private static List<KeyAttribute> attributes(Tuple tuple) {
        var attributes = new ArrayList<KeyAttribute>();
        for (int i = 0; i < tuple.size(); i++) {
            Tuple part = tuple.tuple(i);
            attributes.add(new KeyAttribute(part.string(0), Type.valueOf(part.string(1))));
        }
        return attributes;
    }
}
