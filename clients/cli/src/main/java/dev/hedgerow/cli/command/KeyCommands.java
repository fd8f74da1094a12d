package dev.hedgerow.cli.command;

import dev.hedgerow.api.AccessKey;
import dev.hedgerow.api.TableEndpoints;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code table key create|list|revoke} for access keys of the DynamoDB API. */
@Command(name = "key")
public final class KeyCommands implements PlainCommand.Group {
    private final Session session;

    public KeyCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", TableEndpoints.LIST_KEYS)
                        .joining(AccessKey.Page::keys, AccessKey.Page::new, this::printAll),
                PlainCommand.of("revoke", TableEndpoints.REVOKE_KEY)
                        .saying(key -> "Revoked %s of %s".formatted(key.id(), key.name())));
    }

    @Command(name = "create")
    int create(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--table", paramLabel = "TABLE") @Nullable List<String> tables,
            @Option(names = "--action", paramLabel = "ACTION") @Nullable List<String> actions,
            @Option(names = "--valid", paramLabel = "DURATION") Optional<String> valid) {
        var requested =
                new AccessKey.CreateKey(
                        name,
                        Optional.ofNullable(tables),
                        Optional.ofNullable(actions),
                        valid.map(text -> OptionUnits.duration(text).toSeconds()));
        AccessKey made = session.server().call(TableEndpoints.CREATE_KEY, requested);
        return session.answer(
                made,
                key -> {
                    session.print("AWS_ACCESS_KEY_ID=" + key.id());
                    session.print("AWS_SECRET_ACCESS_KEY=" + key.secret().orElse(""));
                    session.terminal()
                            .err()
                            .println(
                                    "Created %s for %s, %s. Its secret is shown only now: keep it safe."
                                            .formatted(key.id(), key.name(), scope(key)));
                });
    }

    private void printAll(AccessKey.Page page) {
        Table table = Table.of("KEY", "NAME", "FOR", "BY", "CREATED", "EXPIRES");
        for (AccessKey key : page.keys()) {
            table.row(
                    key.id(),
                    key.name(),
                    scope(key),
                    key.issuer(),
                    TextFormat.moment(Optional.of(key.createdAt())),
                    key.expiresAt().isEmpty() ? "never" : TextFormat.moment(key.expiresAt()));
        }
        session.table(table, "There are no keys.");
    }

    private static String scope(AccessKey key) {
        String tables =
                key.tables().equals(List.of("*")) ? "all tables" : listed(key.tables(), "no table");
        return listed(key.actions(), "nothing") + " on " + tables;
    }

    private static String listed(List<String> names, String defaultValue) {
        return names.isEmpty() ? defaultValue : String.join(", ", names);
    }
}
