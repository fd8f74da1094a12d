package dev.hedgerow.dynamodb.access;

import dev.hedgerow.dynamodb.ApiAction;
import dev.hedgerow.dynamodb.error.ErrorMessage;
import dev.hedgerow.dynamodb.schema.Arns;
import dev.hedgerow.dynamodb.schema.TableCatalog;
import dev.hedgerow.dynamodb.schema.TableSchema;
import dev.hedgerow.dynamodb.schema.TableSchemaCache;
import dev.hedgerow.store.Reader;
import java.util.Optional;
import java.util.function.Function;

/** Finds tables for a request at its read timestamp, and checks the permissions of the caller. */
public final class TableResolver {
    private final TableSources tableSources;
    private final Reader reader;
    private boolean ofSystem;

    /**
     * The sources for tables.
     *
     * @param rows of all tables in any state
     * @param known cached tables
     */
    public record TableSources(TableCatalog rows, TableSchemaCache known, SystemTables system) {}

    /**
     * @param reader sees the newest versions
     * @throws dev.hedgerow.dynamodb.error.ApiException if the permissions of the caller were
     *     revoked
     */
    TableResolver(TableSources tableSources, Reader reader) {
        RequestContext.checkValid(reader);
        this.tableSources = tableSources;
        this.reader = reader;
    }

    /** A reader at this timestamp. It includes the items of system tables if one was resolved. */
    public Reader reader() {
        return ofSystem ? tableSources.system().over(reader) : reader;
    }

    /** The table of this name or ARN, which can be read and written. */
    public TableSchema requireActive(String nameOrArn) {
        String name = Arns.tableName(nameOrArn);
        RequestContext.check(name);
        return inService(name);
    }

    /** The same for an action with another name than the operation. */
    public TableSchema requireActive(ApiAction action, String nameOrArn) {
        String name = Arns.tableName(nameOrArn);
        RequestContext.check(action, name);
        return inService(name);
    }

    private TableSchema inService(String name) {
        return shown(name)
                .or(() -> tableSources.known().find(reader, name))
                .filter(table -> table.state().isActive())
                .orElseThrow(ErrorMessage.TABLE_NOT_FOUND::refusal);
    }

    /** Reads other data at the same timestamp. */
    public <T> T read(Function<Reader, T> function) {
        return function.apply(reader);
    }

    /** The table with this name in any state, if it exists. */
    public Optional<TableSchema> find(String name) {
        RequestContext.check(name);
        return shown(name)
                .or(() -> tableSources.rows().find(reader, name).map(TableCatalog.Found::schema));
    }

    private Optional<TableSchema> shown(String name) {
        Optional<TableSchema> shown = tableSources.system().find(name);
        ofSystem |= shown.isPresent();
        return shown;
    }

    /** The table with this name in any state. */
    public TableSchema require(String name) {
        return find(name).orElseThrow(() -> ErrorMessage.TABLE_NOT_FOUND_NAMED.refusal(name));
    }
}
