package dev.hedgerow.cli.command;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code token create|list|revoke|self} for access tokens. */
@Command(name = "token")
public final class TokenCommands implements PlainCommand.Group {
    private final Session session;

    public TokenCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", AccessEndpoints.LIST_TOKENS)
                        .joining(Token.Page::tokens, Token.Page::new, this::printAll),
                PlainCommand.of("revoke", AccessEndpoints.REVOKE_TOKEN).then(this::revoked),
                PlainCommand.of("self", AccessEndpoints.SHOW_OWN_TOKEN)
                        .showing(TokenCommands::describe));
    }

    /** The permissions of a token. */
    enum Allowed {
        READ,
        WRITE,
        ADMINISTER;

        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** The options that limit a token to a memory. */
    static final class MemoryOptions {
        @Option(names = "--memory", paramLabel = "GRAPH")
        Optional<String> graph = Optional.empty();

        @Option(names = "--scope", paramLabel = "NAME")
        Optional<String> scope = Optional.empty();
    }

    @Command(name = "create")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--right", paramLabel = "read|write|administer")
                    Optional<Allowed> right,
            @Option(names = "--graph", paramLabel = "GRAPH") @Nullable List<String> graphs,
            @Option(names = "--branches", paramLabel = "PREFIX") Optional<String> branches,
            @Option(names = "--query", paramLabel = "NAME") @Nullable List<String> queries,
            @Option(names = "--valid", paramLabel = "DURATION") Optional<String> valid,
            @Option(names = "--ownerless") boolean ownerless,
            @Option(names = "--unmask") boolean unmask,
            @Mixin MemoryOptions memory) {
        var requested =
                new Token.CreateToken(
                        name,
                        right.map(Allowed::toString),
                        Optional.ofNullable(graphs),
                        branches,
                        Optional.ofNullable(queries),
                        valid.map(text -> OptionUnits.duration(text).toSeconds()),
                        Optional.of(true).filter(_ -> ownerless),
                        memory.graph,
                        memory.scope,
                        Optional.of(true).filter(_ -> unmask));
        return session.answer(
                session.server().call(AccessEndpoints.CREATE_TOKEN, requested), this::print);
    }

    private void print(Token token) {
        session.print(token.token().orElse(""));
        session.terminal()
                .err()
                .println(
                        "Created %s for %s, to %s %s. It is shown only now: keep it safe."
                                .formatted(token.id(), token.name(), token.right(), scope(token)));
    }

    private void printAll(Token.Page page) {
        Table table = Table.of("TOKEN", "NAME", "RIGHT", "FOR", "BY", "CREATED", "EXPIRES");
        for (Token token : page.tokens()) {
            table.row(
                    token.id(),
                    token.name() + token.suspended().map(_ -> " (suspended)").orElse(""),
                    token.right(),
                    scope(token),
                    token.issuer(),
                    TextFormat.moment(Optional.of(token.createdAt())),
                    token.expiresAt().isEmpty() ? "never" : TextFormat.moment(token.expiresAt()));
        }
        session.table(table, "There are no tokens.");
    }

    private int revoked(Token.Revoked revoked) {
        session.warnOfUnconfirmed(revoked.unconfirmed());
        return session.answer(
                revoked, r -> session.print("Revoked %s of %s".formatted(r.id(), r.name())));
    }

    private static List<String> describe(Token.Self self) {
        if (self.grants().isEmpty()) {
            return List.of(own(self));
        }
        var text = new ArrayList<String>();
        text.add(
                self.user().equals(Optional.of(self.name()))
                        ? "%s of the tenant %s".formatted(self.name(), self.tenant())
                        : own(self) + ", within the grants of its owner");
        self.grants()
                .get()
                .forEach(each ->
                        text.add(
                                "  %s: %s on %s%s%s"
                                        .formatted(
                                                each.rule(),
                                                String.join(", ", each.actions()),
                                                String.join(", ", each.graphs()),
                                                each.branches().equals(List.of("*"))
                                                        ? ""
                                                        : ", branches "
                                                                + String.join(
                                                                        ", ", each.branches()),
                                                each.queries().isEmpty()
                                                        ? ""
                                                        : ", queries "
                                                                + String.join(
                                                                        ", ", each.queries()))));
        if (self.grants().get().isEmpty()) {
            text.add("  No policy rule grants any access.");
        }
        return text;
    }

    private static String own(Token.Self self) {
        return "%s of the tenant %s, to %s %s"
                .formatted(
                        self.name(),
                        self.tenant(),
                        self.right(),
                        scope(
                                self.graphs(),
                                self.branches(),
                                self.queries(),
                                self.memoryOnly(),
                                self.scope()));
    }

    private static String scope(Token token) {
        return scope(
                        token.graphs(),
                        token.branches(),
                        token.queries(),
                        token.memoryOnly(),
                        token.scope())
                + token.unmask().map(_ -> ", with hidden properties").orElse("")
                + (token.name().startsWith(token.issuer() + " via ")
                        ? ", within the grants of its owner"
                        : "");
    }

    static String scope(
            Optional<List<String>> graphs,
            Optional<String> branches,
            Optional<List<String>> queries,
            Optional<Boolean> memoryOnly,
            Optional<String> memoryScope) {
        return graphs.map(names -> names.isEmpty() ? "no graph" : String.join(", ", names))
                        .orElse("all graphs")
                + (memoryOnly.orElse(false) ? ", only as a memory" : "")
                + memoryScope.map(", scope '%s'"::formatted).orElse("")
                + branches.map(prefix ->
                                prefix.isEmpty()
                                        ? ", no branch"
                                        : prefix.endsWith("$")
                                                ? ", branch " + prefix.replace("$", "")
                                                : ", branches " + prefix + "*")
                        .orElse("")
                + queries.map(names ->
                                names.isEmpty()
                                        ? ", no query"
                                        : ", only the queries " + String.join(", ", names))
                        .orElse("");
    }
}
