package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.access.ReadExecutor;
import dev.hedgerow.dynamodb.access.TableResolver;
import dev.hedgerow.dynamodb.access.WriteExecutor;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.ParameterValidation;
import dev.hedgerow.dynamodb.request.TagRequest;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.wire.JsonInput;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Implements TagResource, UntagResource and ListTagsOfResource. */
public final class TagOperations {
    /** The number of tags in one response. */
    static final int PAGE = 25;

    private static final byte[] NOTHING = JsonOutput.object(_ -> {});
    private static final int ARN_MOST = 1283;

    private final ReadExecutor readExecutor;
    private final WriteExecutor writeExecutor;

    public TagOperations(ReadExecutor readExecutor, WriteExecutor writeExecutor) {
        this.readExecutor = readExecutor;
        this.writeExecutor = writeExecutor;
    }

    /** The parameters of all tag operations. */
    private static final class Request {
        private @Nullable String arn;
        private @Nullable List<TagRequest> tags;
        private @Nullable List<String> keys;
        private @Nullable String next;

        static Request read(byte[] body) {
            var request = new Request();
            JsonInput.read(
                    body,
                    (name, input) -> {
                        switch (name) {
                            case "ResourceArn" -> request.arn = input.string();
                            case "Tags" -> request.tags = input.list(() -> TagRequest.read(input));
                            case "TagKeys" -> request.keys = input.list(input::string);
                            case "NextToken" -> request.next = input.string();
                            default -> input.skip();
                        }
                    });
            return request;
        }

        ParameterValidation constraints() {
            return new ParameterValidation()
                    .notNull("resourceArn", arn)
                    .chars("resourceArn", arn, 1, ARN_MOST);
        }

        String table() {
            String given = SchemaValidation.require(arn);
            return Arns.tableOf(given).orElseThrow(() -> ErrorMessage.TAG_ARN.refusal(given));
        }

        TableSchema table(TableResolver tableResolver) {
            return tableResolver
                    .find(table())
                    .orElseThrow(() ->
                            ErrorMessage.TAG_NOT_FOUND.refusal(SchemaValidation.require(arn)));
        }
    }

    public byte[] tag(byte[] body) {
        Request request = Request.read(body);
        request.constraints().notNull("tags", request.tags).check();
        List<TagRequest> tags = SchemaValidation.require(request.tags);
        if (tags.isEmpty()) {
            throw ErrorMessage.TAGS_NONE.refusal();
        }
        TagRequest.check(tags);
        String _ = request.table();
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table = request.table(tableResolver);
            Tags.put(tx, table.id(), tags);
            int all = Tags.list(tx, Tags.all(table.id()), TagRequest.TAGS_MAX + 1).size();
            if (all > TagRequest.TAGS_MAX) {
                throw ErrorMessage.TAGS_TOO_MANY.refusal();
            }
            return NOTHING;
        });
    }

    public byte[] untag(byte[] body) {
        Request request = Request.read(body);
        request.constraints().notNull("tagKeys", request.keys).check();
        List<String> keys = SchemaValidation.require(request.keys);
        if (keys.isEmpty()) {
            throw ErrorMessage.TAG_KEYS_NONE.refusal();
        }
        String _ = request.table();
        return writeExecutor.transact((tx, tableResolver) -> {
            TableSchema table = request.table(tableResolver);
            keys.forEach(key -> tx.delete(Tags.key(table.id(), key)));
            return NOTHING;
        });
    }

    public byte[] list(byte[] body) {
        Request request = Request.read(body);
        request.constraints().check();
        String _ = request.table();
        return readExecutor.read(tableResolver -> {
            long table = request.table(tableResolver).id();
            KeyRange all = Tags.all(table);
            KeyRange rest =
                    Optional.ofNullable(request.next)
                            .map(key -> all.after(Tags.key(table, key)))
                            .orElse(all);
            return listed(tableResolver.reader(), rest);
        });
    }

    private static byte[] listed(Reader reader, KeyRange range) {
        List<Reader.Entry> found = Tags.list(reader, range, PAGE + 1);
        return JsonOutput.object(out -> {
            out.writeName("Tags");
            out.writeStartArray();
            String last = "";
            for (Reader.Entry tag : found.subList(0, Math.min(PAGE, found.size()))) {
                last = Tags.tag(tag.key());
                out.writeStartObject();
                out.writeStringProperty("Key", last);
                out.writeStringProperty("Value", tag.tuple().string(0));
                out.writeEndObject();
            }
            out.writeEndArray();
            if (found.size() > PAGE) {
                out.writeStringProperty("NextToken", last);
            }
        });
    }
}
