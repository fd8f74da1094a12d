package dev.hedgerow.service.session;

import dev.hedgerow.cypher.SchemaRule.Command;
import dev.hedgerow.graph.IdempotencyKey;
import dev.hedgerow.kernel.CommitTimestamp;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Ids;
import dev.hedgerow.query.GraphTransaction;
import dev.hedgerow.query.QueryRequest;
import dev.hedgerow.query.QueryStream;
import dev.hedgerow.query.WriteAccess;
import dev.hedgerow.service.AccessLevel;
import dev.hedgerow.service.CypherUseCases;
import dev.hedgerow.service.CypherUseCases.Database;
import dev.hedgerow.service.CypherUseCases.Settings;
import dev.hedgerow.service.Principal;
import dev.hedgerow.service.UseCases.ServiceDependencies;
import dev.hedgerow.service.access.Authorizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of a session. It has either writes or commands, because a command is a commit of
 * its own.
 */
public final class SessionTransaction implements CypherUseCases.Transaction {
    private static final int MESSAGE_MAX = 200;
    private static final int COMMANDS_MAX = 1_000;

    private final ServiceDependencies parts;
    private final Authorizer authorizer;
    private final Commands commands;
    private final Database database;
    private final Settings settings;
    private final Consumer<Principal> requireValid;
    private final GraphTransaction transaction;
    private final List<Command> deferred = new ArrayList<>();
    private Optional<String> firstWrite = Optional.empty();

    /**
     * @param account the token whose memory and CPU it uses
     * @param requireValid throws for a token that has ended; a statement in batches commits many
     *     times
     */
    public SessionTransaction(
            ServiceDependencies parts,
            Authorizer authorizer,
            Commands commands,
            Database database,
            Settings settings,
            String account,
            Consumer<Principal> requireValid) {
        this.requireValid = requireValid;
        this.parts = parts;
        this.authorizer = authorizer;
        this.commands = commands;
        this.database = database;
        this.settings = settings;
        var kind =
                settings.isAutoCommit()
                        ? GraphTransaction.Kind.AUTO_COMMIT
                        : settings.isReadOnly()
                                ? GraphTransaction.Kind.READ_ONLY
                                : GraphTransaction.Kind.EXPLICIT;
        this.transaction =
                parts.queries()
                        .begin(
                                database.graph(),
                                database.at(),
                                new GraphTransaction.Options(
                                        kind,
                                        settings.isSerializable(),
                                        account,
                                        settings.cancellation()));
    }

    /** The beginning of a query, as the message of its commit. */
    public static String shortened(String cypher) {
        String line = cypher.strip().replaceAll("\\s+", " ");
        return line.length() <= MESSAGE_MAX ? line : line.substring(0, MESSAGE_MAX) + "…";
    }

    @Override
    public CypherUseCases.Statement run(
            Principal principal,
            String cypher,
            Map<String, @Nullable Object> parameters,
            Duration timeout) {
        if (!settings.isAutoCommit()) {
            // the graph can have been deleted since the transaction began
            var _ =
                    authorizer.graph(
                            principal, AccessLevel.READ, "query", database.graph().id().value());
        }
        var request =
                new QueryRequest(
                        cypher,
                        parameters,
                        settings.minCommit(),
                        new QueryRequest.Limits(timeout, Integer.MAX_VALUE, Long.MAX_VALUE));
        QueryStream stream =
                transaction.run(
                        request,
                        branch -> {
                            if (firstWrite.isEmpty()) {
                                firstWrite = Optional.of(shortened(request.withoutValues()));
                            }
                            return author(principal, branch);
                        });
        Optional<Command> applied = stream.command().filter(command -> begin(principal, command));
        if (firstWrite.isPresent() && !deferred.isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_REQUEST,
                    "A transaction changes either rows, or indexes, constraints and databases. Use two transactions.",
                    Map.of("detail", "ForbiddenDueToTransactionType"));
        }
        return new CypherUseCases.Statement(stream, applied);
    }

    private Commands.Call call(Principal principal) {
        return new Commands.Call(
                principal, database.graph(), database.at(), !settings.isReadOnly());
    }

    /** Returns whether the command changes anything. */
    private boolean begin(Principal principal, Command command) {
        if (settings.isAutoCommit()) {
            return commands.execute(call(principal), command);
        }
        if (deferred.size() == COMMANDS_MAX) {
            throw HedgerowException.of(
                    Failure.LIMIT_EXCEEDED,
                    "A transaction has at most %,d commands. Use several.".formatted(COMMANDS_MAX));
        }
        boolean changes = commands.check(call(principal), command);
        // an earlier command can give an effect to one that has none now
        if (changes || !deferred.isEmpty()) {
            deferred.add(command);
        }
        return changes;
    }

    /** In a cluster the outcome of a commit can be unknown, and a key of its own finds it out. */
    private WriteAccess.Author author(Principal principal, String branch) {
        if (settings.isReadOnly()) {
            throw Commands.readOnly();
        }
        requireValid.accept(principal);
        var _ =
                authorizer.commit(
                        principal, "write with Cypher", database.graph().id().value(), branch);
        Environment environment = parts.environment();
        Optional<IdempotencyKey> key =
                principal
                        .own(parts.cluster().map(_ -> new Ids(environment).body()))
                        .map(text -> new IdempotencyKey(text, environment.clock().instant()));
        return new WriteAccess.Author(
                principal.actor(), settings.message().or(() -> firstWrite).orElse(""), key);
    }

    @Override
    public void commit(Principal principal, Duration timeout) {
        for (Command command : deferred) {
            var _ = commands.execute(call(principal), command);
        }
        transaction.commit(branch -> author(principal, branch), timeout);
    }

    @Override
    public Optional<CommitTimestamp> committed() {
        return transaction.committed();
    }

    @Override
    public void close() {
        transaction.close();
    }
}
