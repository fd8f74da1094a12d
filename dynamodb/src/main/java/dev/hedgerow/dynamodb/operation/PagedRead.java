package dev.hedgerow.dynamodb.operation;

import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.expression.Condition;
import dev.hedgerow.dynamodb.expression.Evaluation;
import dev.hedgerow.dynamodb.expression.ItemView;
import dev.hedgerow.dynamodb.expression.Projection;
import dev.hedgerow.dynamodb.item.BaseTableLookup;
import dev.hedgerow.dynamodb.item.Capacity;
import dev.hedgerow.dynamodb.item.CapacityReport;
import dev.hedgerow.dynamodb.item.ItemKeys;
import dev.hedgerow.dynamodb.item.PageReader;
import dev.hedgerow.dynamodb.item.SchemaValidation;
import dev.hedgerow.dynamodb.request.Parameters;
import dev.hedgerow.dynamodb.schema.IndexSchema;
import dev.hedgerow.dynamodb.schema.IndexSchema.ProjectionType;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.value.StoredItem;
import dev.hedgerow.dynamodb.value.Value;
import dev.hedgerow.dynamodb.wire.JsonOutput;
import dev.hedgerow.dynamodb.wire.ValueWriter;
import dev.hedgerow.store.Key;
import dev.hedgerow.store.KeyRange;
import dev.hedgerow.store.Reader;
import dev.hedgerow.store.Reader.Direction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** The common part of Query and Scan: reads a page of a range, filters, projects and counts it. */
final class PagedRead {
    private final Parameters parameters;
    private final TableSchema table;
    private final Optional<IndexSchema> index;
    private final Optional<Condition> filter;
    private final Optional<Projection> projection;

    PagedRead(
            Parameters parameters,
            TableSchema table,
            Optional<IndexSchema> index,
            Optional<Condition> filter,
            Optional<Projection> projection) {
        this.parameters = parameters;
        this.table = table;
        this.index = index;
        this.filter = filter;
        this.projection = projection;
        projection.ifPresent(paths -> SchemaValidation.projection(table, paths));
        filter.ifPresent(condition -> SchemaValidation.condition(table, condition));
        if (index.isPresent()) {
            checkIndex(index.get());
        }
    }

    private void checkIndex(IndexSchema found) {
        boolean all = "ALL_ATTRIBUTES".equals(parameters.select);
        if (found.global() && all && found.projection() != ProjectionType.ALL) {
            throw ErrorMessage.SELECT_ALL_OF_GLOBAL.refusal(found.name());
        }
        projection.ifPresent(
                paths -> SchemaValidation.projected(table, found, paths.paths(), false));
    }

    /** Whether items must be read from the table because the index lacks attributes. */
    private boolean fetches(BaseTableLookup baseTableLookup) {
        boolean partial =
                index.filter(found -> found.projection() != ProjectionType.ALL).isPresent();
        return (partial && "ALL_ATTRIBUTES".equals(parameters.select))
                || baseTableLookup.isNeeded(index, projection.map(Projection::paths));
    }

    /** The range without the keys up to the starting key. */
    KeyRange startingAfter(
            KeyRange range, @Nullable Map<String, Value> start, Direction direction) {
        if (start == null) {
            return range;
        }
        Key key =
                index.map(found -> ItemKeys.indexRow(table, found, start))
                        .orElseGet(() -> ItemKeys.item(table, start));
        return direction == Direction.ASCENDING ? range.after(key) : range.before(key);
    }

    /** Reads a page and writes the response. */
    byte[] answer(Reader reader, KeyRange range, Direction direction) {
        var baseTableLookup = new BaseTableLookup(table, parameters.isConsistent());
        boolean fetch = fetches(baseTableLookup);
        boolean count = "COUNT".equals(parameters.select);
        var capacity = new Capacity(parameters.table());
        List<StoredItem> found = new ArrayList<>();
        var last = new Last();
        int limit = parameters.limit == null ? Integer.MAX_VALUE : parameters.limit;
        var counter = new int[1];
        PageReader.PageLimits pageLimits =
                PageReader.read(
                        reader,
                        range,
                        direction,
                        limit,
                        entry -> {
                            var item = new StoredItem(entry.value());
                            last.item = item;
                            StoredItem whole =
                                    fetch ? baseTableLookup.item(reader, item, capacity) : item;
                            if (filter.isEmpty()
                                    || Evaluation.isTrue(filter.get(), ItemView.of(whole))) {
                                counter[0]++;
                                if (!count) {
                                    found.add(whole);
                                }
                            }
                            return index.isPresent() ? item.size() : table.countedSize(item);
                        });
        capacity.addPage(index, pageLimits.bytes(), parameters.isConsistent());
        return JsonOutput.object(
                count ? 0 : pageLimits.bytes(),
                out -> {
                    if (!count) {
                        writeItems(out, found);
                    }
                    out.writeNumberProperty("Count", counter[0]);
                    out.writeNumberProperty("ScannedCount", pageLimits.count());
                    StoredItem lastItem = last.item;
                    if (pageLimits.full() && lastItem != null) {
                        out.writeName("LastEvaluatedKey");
                        new ValueWriter(out).attributes(table.place(index, lastItem));
                    }
                    if (parameters.capacityReport() != CapacityReport.NONE) {
                        out.writeName("ConsumedCapacity");
                        capacity.write(out, parameters.capacityReport(), false);
                    }
                });
    }

    /** The last item that was read. */
    private static final class Last {
        private @Nullable StoredItem item;
    }

    private void writeItems(JsonGenerator out, List<StoredItem> items) {
        out.writeName("Items");
        out.writeStartArray();
        for (StoredItem item : items) {
            SingleItems.write(out, item, projection);
        }
        out.writeEndArray();
    }

    /** Checks that a starting key has the attributes of the keys and no others, of their types. */
    static void checkStart(
            TableSchema table,
            Optional<IndexSchema> index,
            Map<String, Value> start,
            ErrorMessage otherNames) {
        var names = index.map(table::keyNames).orElseGet(table::keyNames);
        if (!start.keySet().equals(names)) {
            throw otherNames.refusal();
        }
        Map<String, dev.hedgerow.dynamodb.value.Type> types = table.keyTypes();
        for (String name : names) {
            if (SchemaValidation.require(start.get(name)).type() != types.get(name)) {
                throw ErrorMessage.START_SCHEMA.refusal();
            }
        }
    }

    static void checkSelect(Parameters p, ErrorMessage projectedWithoutIndex) {
        boolean specific = p.projectionExpression != null || p.attributesToGet != null;
        String select = p.select;
        if (select == null) {
            return;
        }
        if (select.equals("SPECIFIC_ATTRIBUTES") && !specific) {
            throw ErrorMessage.SELECT_SPECIFIC.refusal();
        }
        if (select.equals("ALL_PROJECTED_ATTRIBUTES") && p.indexName == null) {
            throw projectedWithoutIndex.refusal();
        }
        if (!select.equals("SPECIFIC_ATTRIBUTES") && specific) {
            throw ErrorMessage.SELECT_NOT_SPECIFIC.refusal(
                    p.projectionExpression != null ? "ProjectionExpression" : "AttributesToGet",
                    select.equals("COUNT") ? "only the Count" : select);
        }
    }
}
