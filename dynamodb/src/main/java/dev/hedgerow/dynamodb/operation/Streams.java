package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.RequestContext;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.PageReader;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.item.StreamRecords;
import dev.hedgerow.dynamodb.item.StreamRecords.Change;
import dev.hedgerow.dynamodb.item.StreamRecords.Position;
import dev.hedgerow.dynamodb.job.TableMaintenanceJob;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.ShardIterator;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.StreamCatalog;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.kernel.Clock;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.LostCommits;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import dev.hedgerow.store.Reader.Entry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Implements ListStreams, DescribeStream, GetShardIterator and GetRecords. A stream has one shard
 * for all its records, so there is one order of changes.
 */
public final class Streams {
    static final int LIST_MAX = 100;
    static final int RECORDS_MAX = 1000;
    private static final int ARN_LEAST = 37;
    private static final int ARN_MOST = 1024;
    private static final int SHARD_LEAST = 28;
    private static final int SHARD_MOST = 65;
    private static final List<String> FILTERS = List.of("CHILD_SHARDS");
    private static final String AT = "AT_SEQUENCE_NUMBER";
    private static final String AFTER = "AFTER_SEQUENCE_NUMBER";
    private static final String LATEST = "LATEST";
    private static final List<String> TYPES = List.of(AFTER, LATEST, AT, "TRIM_HORIZON");

    private final ReadExecutor readExecutor;
    private final Clock clock;
    private final InstantSource expiry;

    /**
     * @param expiry the time from which the retention of records is measured
     */
    public Streams(ReadExecutor readExecutor, Clock clock, InstantSource expiry) {
        this.expiry = expiry;
        this.readExecutor = readExecutor;
        this.clock = clock;
    }

    /** The parameters of all stream operations. */
    private static final class Request {
        private @Nullable String tableName;
        private @Nullable String streamArn;
        private @Nullable String startArn;
        private @Nullable String startShard;
        private @Nullable String shardId;
        private @Nullable String type;
        private @Nullable String sequence;
        private @Nullable String iterator;
        private @Nullable Integer limit;
        private @Nullable String filter;
        private @Nullable String parent;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(body, request::member);
            return request;
        }

        private void member(String name, JsonInput input) {
            switch (name) {
                case "TableName" -> tableName = input.string();
                case "StreamArn" -> streamArn = input.string();
                case "ExclusiveStartStreamArn" -> startArn = input.string();
                case "ExclusiveStartShardId" -> startShard = input.string();
                case "ShardId" -> shardId = input.string();
                case "ShardIteratorType" -> type = input.string();
                case "SequenceNumber" -> sequence = input.string();
                case "ShardIterator" -> iterator = input.string();
                case "Limit" -> limit = input.integer();
                case "ShardFilter" -> input.structure(this::filterMember);
                default -> input.skip();
            }
        }

        private void filterMember(String name, JsonInput input) {
            switch (name) {
                case "Type" -> filter = input.string();
                case "ShardId" -> parent = input.string();
                default -> input.skip();
            }
        }

        Arns.Part stream() {
            Arns.Part stream =
                    Arns.streamOf(SchemaValidation.require(streamArn))
                            .orElseThrow(ErrorMessage.STREAM_ARN::refusal);
            RequestContext.check(stream.table());
            return stream;
        }
    }

    public byte[] list(byte[] body) {
        Request request = Request.read(body);
        new ParameterValidation()
                .name("tableName", request.tableName, 3)
                .chars("exclusiveStartStreamArn", request.startArn, ARN_LEAST, ARN_MOST)
                .atLeast("limit", request.limit, 1)
                .atMost("limit", request.limit, LIST_MAX)
                .check();
        RequestContext.checkOneOrAll(Optional.ofNullable(request.tableName));
        int limit = request.limit == null ? LIST_MAX : request.limit;
        KeyRange all =
                request.tableName == null
                        ? StreamCatalog.all()
                        : StreamCatalog.of(request.tableName);
        KeyRange range = all;
        if (request.startArn != null) {
            Arns.Part start =
                    Arns.streamOf(request.startArn).orElseThrow(ErrorMessage.STREAM_ARN::refusal);
            range = all.after(StreamCatalog.key(start.table(), start.name()));
        }
        KeyRange rest = range;
        return readExecutor.read(tableResolver -> listed(tableResolver.reader(), rest, limit));
    }

    private static byte[] listed(Reader reader, KeyRange range, int limit) {
        List<Entry> found = reader.scan(range, limit + 1, Direction.ASCENDING);
        var streams = found.stream().limit(limit).map(StreamCatalog::decode).toList();
        return JsonOutput.object(out -> {
            out.writeName("Streams");
            out.writeStartArray();
            for (StreamCatalog.Row stream : streams) {
                out.writeStartObject();
                out.writeStringProperty("StreamArn", stream.arn());
                out.writeStringProperty("TableName", stream.table());
                out.writeStringProperty("StreamLabel", stream.label());
                out.writeEndObject();
            }
            out.writeEndArray();
            if (found.size() > limit) {
                out.writeStringProperty("LastEvaluatedStreamArn", streams.getLast().arn());
            }
        });
    }

    private static StreamCatalog.Row find(Reader reader, Arns.Part stream) {
        RequestContext.check(stream.table());
        return reader.get(StreamCatalog.key(stream.table(), stream.name()))
                .map(StreamCatalog::decode)
                .orElseThrow(() ->
                        ErrorMessage.STREAM_NOT_FOUND.refusal(
                                Arns.stream(stream.table(), stream.name())));
    }

    public byte[] describe(byte[] body) {
        Request request = Request.read(body);
        new ParameterValidation()
                .notNull("streamArn", request.streamArn)
                .chars("streamArn", request.streamArn, ARN_LEAST, ARN_MOST)
                .atLeast("limit", request.limit, 1)
                .atMost("limit", request.limit, LIST_MAX)
                .oneOf("shardFilter.type", request.filter, FILTERS)
                .chars("shardFilter.shardId", request.parent, SHARD_LEAST, SHARD_MOST)
                .check();
        Arns.Part stream = request.stream();
        return readExecutor.read(
                tableResolver -> described(find(tableResolver.reader(), stream), request));
    }

    /** A shard has no children, so a request for the children of the only shard returns none. */
    private static byte[] described(StreamCatalog.Row stream, Request request) {
        String shard = StreamResponses.shard(stream);
        String parent = request.parent;
        if (parent != null && !parent.equals(shard)) {
            throw ErrorMessage.SHARD_NOT_FOUND.refusal(parent, stream.arn());
        }
        boolean shown = parent == null && !shard.equals(request.startShard);
        return StreamResponses.described(stream, shown);
    }

    public byte[] iterator(byte[] body) {
        Request request = Request.read(body);
        new ParameterValidation()
                .notNull("streamArn", request.streamArn)
                .chars("streamArn", request.streamArn, ARN_LEAST, ARN_MOST)
                .notNull("shardId", request.shardId)
                .chars("shardId", request.shardId, SHARD_LEAST, SHARD_MOST)
                .notNull("shardIteratorType", request.type)
                .oneOf("shardIteratorType", request.type, TYPES)
                .chars("sequenceNumber", request.sequence, 21, 40)
                .check();
        String type = SchemaValidation.require(request.type);
        boolean numbered = type.equals(AT) || type.equals(AFTER);
        if (numbered && request.sequence == null) {
            throw ErrorMessage.SEQUENCE_MISSING.refusal(type);
        }
        if (!numbered && request.sequence != null) {
            throw ErrorMessage.SEQUENCE_ALONE.refusal(type);
        }
        Arns.Part stream = request.stream();
        return readExecutor.read(tableResolver -> {
            Reader reader = tableResolver.reader();
            return iterator(reader, find(reader, stream), request);
        });
    }

    private byte[] iterator(Reader reader, StreamCatalog.Row stream, Request request) {
        if (!StreamResponses.shard(stream).equals(request.shardId)) {
            throw ErrorMessage.SHARD_NOT_FOUND.refusal(
                    SchemaValidation.require(request.shardId), stream.arn());
        }
        String type = SchemaValidation.require(request.type);
        Position from =
                switch (type) {
                    case LATEST -> new Position(reader.stamp().next(), 0);
                    case AT -> ShardIterator.position(SchemaValidation.require(request.sequence));
                    case AFTER -> {
                        Position last =
                                ShardIterator.position(SchemaValidation.require(request.sequence));
                        yield new Position(last.stamp(), last.place() + 1);
                    }
                    default -> new Position(stream.begin(), 0);
                };
        requireNotLost(reader, from);
        boolean horizon = from.stamp().compareTo(stream.begin()) <= 0;
        if (!horizon && before(TableMaintenanceJob.CHANGES_KEPT).isAfter(from.stamp())) {
            throw ErrorMessage.STREAM_TRIMMED.refusal();
        }
        var iterator =
                new ShardIterator(stream.table(), stream.label(), from, horizon, clock.millis());
        return JsonOutput.object(out -> out.writeStringProperty("ShardIterator", iterator.text()));
    }

    /** A reader that has seen records from before a restore cannot continue behind them. */
    private static void requireNotLost(Reader reader, Position next) {
        long seen = next.stamp().value() - (next.place() == 0 ? 1 : 0);
        if (LostCommits.restoredTo(reader, new CommitTimestamp(Math.max(0, seen))).isPresent()) {
            throw ErrorMessage.STREAM_TRIMMED.refusal();
        }
    }

    /** The first timestamp of the time this long ago. */
    private CommitTimestamp before(Duration ago) {
        return CommitTimestamp.at(expiry.instant().minus(ago));
    }

    /** The position where reading continues. For the oldest record it may have moved. */
    private Position from(ShardIterator iterator) {
        Position from = iterator.from();
        if (iterator.horizon()) {
            CommitTimestamp oldest = before(TableMaintenanceJob.CHANGES_KEPT);
            return oldest.isAfter(from.stamp()) ? new Position(oldest, 0) : from;
        }
        if (before(TableMaintenanceJob.CHANGES_STAY).isAfter(from.stamp())) {
            throw ErrorMessage.STREAM_TRIMMED.refusal();
        }
        return from;
    }

    public byte[] records(byte[] body) {
        Request request = Request.read(body);
        new ParameterValidation()
                .notNull("shardIterator", request.iterator)
                .chars("shardIterator", request.iterator, 1, 2048)
                .atLeast("limit", request.limit, 1)
                .atMost("limit", request.limit, RECORDS_MAX)
                .check();
        int limit = request.limit == null ? RECORDS_MAX : request.limit;
        ShardIterator iterator =
                ShardIterator.read(SchemaValidation.require(request.iterator), clock.millis());
        RequestContext.check(iterator.table());
        return readExecutor.read(tableResolver -> {
            StreamCatalog.Row stream =
                    tableResolver.read(reader ->
                            find(reader, new Arns.Part(iterator.table(), iterator.label())));
            Position from = from(iterator);
            requireNotLost(tableResolver.reader(), from);
            KeyRange range =
                    StreamRecords.all(stream.stream().id())
                            .startingAt(StreamRecords.key(stream.stream().id(), from));
            return records(tableResolver.reader(), stream, range, limit);
        });
    }

    private byte[] records(Reader reader, StreamCatalog.Row stream, KeyRange range, int limit) {
        var changes = new ArrayList<Change>();
        PageReader.PageLimits pageLimits =
                PageReader.read(
                        reader,
                        range,
                        Direction.ASCENDING,
                        limit,
                        entry -> {
                            changes.add(StreamRecords.decode(entry));
                            return entry.value().length;
                        });
        Optional<Position> next;
        if (pageLimits.full()) {
            Position last = changes.getLast().position();
            next = Optional.of(new Position(last.stamp(), last.place() + 1));
        } else if (stream.closed().isPresent()) {
            next = Optional.empty();
        } else {
            // everything up to this timestamp was read, so a reader without records keeps up
            // with the time
            next = Optional.of(new Position(reader.stamp().next(), 0));
        }
        Optional<String> iterator =
                next.map(position ->
                        new ShardIterator(
                                        stream.table(),
                                        stream.label(),
                                        position,
                                        false,
                                        clock.millis())
                                .text());
        return StreamResponses.records(stream, changes, iterator);
    }
}
