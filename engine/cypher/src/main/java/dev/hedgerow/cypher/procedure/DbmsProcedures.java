package dev.hedgerow.cypher.procedure;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.ast.Keywords;
import dev.hedgerow.cypher.procedure.ShowProcedures.Table;
import dev.hedgerow.kernel.DurationValue;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The tables and procedures about the {@link Dbms}, with those columns of Neo4j 5.26 that have a
 * meaning here.
 */
public final class DbmsProcedures {
    private static final String DATABASE =
            "name type aliases access address role writer requestedStatus currentStatus statusMessage";
    private static final String TRANSACTION =
            "database transactionId currentQueryId connectionId clientAddress username currentQuery startTime status elapsedTime";
    private static final String USER = "user roles passwordChangeRequired suspended home";
    private static final String SETTING =
            " YIELD name: STRING, description: STRING, value: STRING, dynamic: BOOLEAN, defaultValue: STRING, startupValue: STRING, explicitlySet: BOOLEAN, validValues: STRING";
    private static final String SYSTEM = "system";
    private static final int TERMINATED_MAX = 1_000;

    /** Its argument is a name, or true for all graphs. */
    public static final Table DATABASES =
            table("databases", DATABASE + " default home constituents", DbmsProcedures::databases);

    public static final Table HOME_DATABASE =
            ShowProcedures.table(
                    "home database",
                    DATABASE + " constituents",
                    DATABASE + " constituents",
                    "ANY",
                    call ->
                            named(call, home(call))
                                    .forEach(name ->
                                            call.emit(
                                                    database(
                                                            call,
                                                            name,
                                                            "standard",
                                                            Stream.of(List.of())))));

    public static final Table CURRENT_USER =
            table(
                    "current user",
                    USER,
                    call -> {
                        Dbms.Catalog catalog = call.dbms().catalog();
                        call.emit(
                                call.dbms().user(),
                                List.of(catalog.right()),
                                false,
                                false,
                                home(call));
                    });

    public static final Table USERS =
            table(
                    "users",
                    USER,
                    call -> {
                        for (List<Dbms.User> page =
                                        call.offCpu(() ->
                                                call.dbms().catalog().users(Optional.empty()));
                                !page.isEmpty(); ) {
                            page.forEach(each ->
                                    call.emit(
                                            each.name(),
                                            each.groups(),
                                            false,
                                            each.isSuspended(),
                                            null));
                            Optional<String> last = Optional.of(page.getLast().name());
                            page = call.offCpu(() -> call.dbms().catalog().users(last));
                        }
                    });

    /** Its argument is an id, a list of ids, or true for all. */
    public static final Table TRANSACTIONS =
            ShowProcedures.table(
                    "transactions",
                    TRANSACTION,
                    TRANSACTION + " idleTime activeLockCount",
                    "ANY",
                    DbmsProcedures::transactions);

    public static final Table TERMINATE =
            table(
                    "terminated transactions",
                    "transactionId username message",
                    DbmsProcedures::terminate);

    private DbmsProcedures() {}

    private static Table table(String name, String columns, Procedure.Body body) {
        return ShowProcedures.table(name, columns, columns, "ANY", body);
    }

    static List<Procedure> tables() {
        return Stream.of(DATABASES, HOME_DATABASE, CURRENT_USER, USERS, TRANSACTIONS, TERMINATE)
                .map(Table::procedure)
                .toList();
    }

    static List<Procedure> all() {
        return List.of(
                Procedure.reading(
                        "db.info() YIELD id: STRING, name: STRING, creationDate: STRING",
                        "The graph of the query.",
                        call -> {
                            Dbms.Identity current = call.dbms().current();
                            call.emit(current.id(), current.name(), current.created().toString());
                        }),
                Procedure.reading(
                        "db.clearQueryCaches() YIELD value: STRING",
                        "Drops the plans that this server keeps for the graph.",
                        call ->
                                call.emit(
                                        "Query caches successfully cleared of %d queries."
                                                .formatted(call.dbms().clearPlans()))),
                Procedure.reading(
                        "tx.getMetaData() YIELD metadata: MAP",
                        "The metadata that a driver has attached to the transaction; empty over HTTP.",
                        call -> call.emit(call.dbms().metadata())),
                Procedure.reading(
                        "dbms.showCurrentUser() YIELD username: STRING, roles: LIST, flags: LIST",
                        "The older form of `SHOW CURRENT USER`.",
                        call ->
                                call.emit(
                                        call.dbms().user(),
                                        List.of(call.dbms().catalog().right()),
                                        List.of())),
                Procedure.reading(
                        "dbms.listConfig(searchString?: STRING)" + SETTING,
                        "The settings of Neo4j that have a meaning here: the home database, and no telemetry.",
                        DbmsProcedures::settings),
                Procedure.reading(
                        "dbms.clientConfig()" + SETTING, "The same.", DbmsProcedures::settings),
                Procedure.reading(
                        "dbms.listCapabilities() YIELD name: STRING, description: STRING, value: ANY",
                        "No rows, as in Neo4j Community.",
                        _ -> {}));
    }

    private static void settings(Call call) {
        String search = call.value(0) == null ? "" : Keywords.lower(call.get(String.class, 0));
        Stream.of(
                        List.of(
                                "client.allow_telemetry",
                                "Whether clients may send usage data.",
                                "false",
                                "A boolean."),
                        List.of(
                                "initial.dbms.default_database",
                                "The database of a session that names none.",
                                home(call),
                                "A string."))
                .filter(each -> each.getFirst().contains(search))
                .forEach(each ->
                        call.emit(
                                each.get(0),
                                each.get(1),
                                each.get(2),
                                false,
                                each.get(2),
                                each.get(2),
                                false,
                                each.get(3)));
    }

    private static String home(Call call) {
        return call.dbms().catalog().home().orElseGet(() -> call.dbms().current().name());
    }

    private static List<String> named(Call call, String name) {
        return call.offCpu(() -> call.dbms().catalog().exists(name)) ? List.of(name) : List.of();
    }

    private static void databases(Call call) {
        String home = home(call);
        Consumer<String> emit =
                name ->
                        call.emit(
                                database(
                                        call,
                                        name,
                                        "standard",
                                        Stream.of(
                                                name.equals(home), name.equals(home), List.of())));
        boolean listsAll = Objects.equals(call.value(0), true);
        if (listsAll) {
            // branches are too many to list, but a client must find its home
            (home.contains("@") ? named(call, home) : List.<String>of()).forEach(emit);
            for (List<String> page = graphs(call, Optional.empty());
                    !page.isEmpty();
                    page = graphs(call, Optional.of(page.getLast()))) {
                page.forEach(emit);
            }
        } else {
            named(call, call.get(String.class, 0)).forEach(emit);
        }
        // Only a session can name the database of commands, and a graph of that name hides it.
        if ((listsAll || SYSTEM.equals(call.value(0)))
                && call.dbms().catalog().home().isPresent()
                && named(call, SYSTEM).isEmpty()) {
            call.emit(database(call, SYSTEM, SYSTEM, Stream.of(false, false, List.of())));
        }
    }

    private static List<String> graphs(Call call, Optional<String> after) {
        return call.offCpu(() -> call.dbms().catalog().graphs(after));
    }

    /** A hibernated graph is online too, because its next request wakes it. */
    private static @Nullable Object[] database(
            Call call, String name, String type, Stream<Object> last) {
        String access = call.dbms().catalog().right().equals("read") ? "read-only" : "read-write";
        return Stream.concat(
                        Stream.<@Nullable Object>of(
                                name, type, List.of(), access, null, "primary", true, "online",
                                "online", ""),
                        last)
                .toArray();
    }

    private static Set<String> ids(Call call) {
        List<?> given =
                call.value(0) instanceof List<?> list ? list : List.of(call.get(String.class, 0));
        return given.stream()
                .map(each -> call.typed(String.class, "id", each))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static void transactions(Call call) {
        Predicate<String> isWanted =
                Objects.equals(call.value(0), true) ? _ -> true : ids(call)::contains;
        for (Dbms.Transaction each : call.offCpu(() -> call.dbms().catalog().transactions())) {
            if (isWanted.test(each.id())) {
                call.emit(
                        each.database(),
                        each.id(),
                        each.query().map(_ -> each.id()).orElse(""),
                        "",
                        "",
                        each.user(),
                        each.query().orElse(""),
                        each.since().toString(),
                        each.waitsFor().isEmpty() ? "Running" : "Blocked by: " + each.waitsFor(),
                        duration(
                                Duration.between(
                                        each.since(),
                                        call.execution().context().clock().instant())),
                        duration(each.idle()),
                        (long) each.locks());
            }
        }
    }

    private static DurationValue duration(Duration time) {
        return time.isNegative()
                ? duration(Duration.ZERO)
                : new DurationValue(0, 0, time.getSeconds(), time.getNano());
    }

    private static void terminate(Call call) {
        Set<String> ids = ids(call);
        if (ids.size() > TERMINATED_MAX) {
            throw call.failure(
                    "Cannot terminate more than %,d transactions in one command."
                            .formatted(TERMINATED_MAX));
        }
        for (String id : ids) {
            call.budget().check();
            Optional<Dbms.Transaction> ended =
                    call.offCpu(() -> call.dbms().catalog().terminate(id));
            call.emit(
                    id,
                    ended.map(Dbms.Transaction::user).orElse(null),
                    ended.isPresent() ? "Transaction terminated." : "Transaction not found.");
        }
    }
}
