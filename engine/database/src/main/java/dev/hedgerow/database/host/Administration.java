package dev.hedgerow.database.host;

import dev.hedgerow.cypher.Dbms;
import dev.hedgerow.cypher.ProjectionCatalog;
import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.graph.CatalogEntry;
import dev.hedgerow.graph.ViewAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the statements of a caller see of the engine.
 *
 * @param schema executes the commands of a procedure, in the caller's transaction
 */
record Administration(
        Engine engine,
        Commands.Call call,
        Consumer<List<Command>> schema,
        Projections.View projections)
        implements Dbms {
    @Override
    public String user() {
        return call.access().origin().actor();
    }

    @Override
    public void checkCall(String procedure) {
        call.access().checkCall(call.graph(), procedure);
    }

    @Override
    public boolean isMasked() {
        return call.access().isMasked(call.graph());
    }

    @Override
    public Map<String, @Nullable Object> metadata() {
        return call.access().metadata();
    }

    @Override
    public Catalog catalog() {
        return call.access().catalog();
    }

    @Override
    public Identity current() {
        CatalogEntry graph = call.graph().entry();
        return new Identity(graph.id().value(), projections.database(), graph.created().instant());
    }

    @Override
    public boolean isCurrent(String name) {
        var address = ViewAddress.OfGraph.parse(catalog().resolve(name));
        return address.view().equals(call.at())
                && List.of(call.graph().entry().name(), call.graph().id().value())
                        .contains(address.graph());
    }

    @Override
    public void change(List<Command> commands) {
        schema.accept(commands);
    }

    @Override
    public void checkReadsHistory(boolean isOnlyBase) {
        call.access().versionControl(call.graph()).checkRead();
    }

    @Override
    public List<Review> reviews(Optional<String> before) {
        return call.access().versionControl(call.graph()).reviews(before);
    }

    @Override
    public Savepoint savepoint() {
        return projections.savepoint();
    }

    /**
     * The same without the commands, and with nothing outside of the graph.
     *
     * @param isStored whether the text is not the caller's own, so that it gets no projections
     */
    Dbms withinGraph(boolean isStored) {
        return new Dbms() {
            @Override
            public ProjectionCatalog projections() {
                return isStored ? Dbms.super.projections() : projections;
            }

            @Override
            public Savepoint savepoint() {
                return projections.savepoint();
            }

            @Override
            public String user() {
                return Administration.this.user();
            }

            @Override
            public void checkCall(String procedure) {
                Administration.this.checkCall(procedure);
            }

            @Override
            public boolean isMasked() {
                return Administration.this.isMasked();
            }

            @Override
            public void checkReadsHistory(boolean isOnlyBase) {
                Administration.this.checkReadsHistory(isOnlyBase);
            }

            @Override
            public List<Review> reviews(Optional<String> before) {
                return Administration.this.reviews(before);
            }
        };
    }

    @Override
    public long clearPlans() {
        return engine.queries().clearPlans(call.graph().id());
    }
}
