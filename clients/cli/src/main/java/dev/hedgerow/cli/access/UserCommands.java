package dev.hedgerow.cli.access;

import dev.hedgerow.api.User;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ShellWords;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The commands of {@code user}. */
@Command(name = "user")
public final class UserCommands implements PlainCommand.Group {
    private final Session session;

    public UserCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", UserEndpoints.LIST_USERS)
                        .listing(User.Page::users, UserCommands::table, "There are no users."),
                PlainCommand.of("delete", UserEndpoints.DELETE_USER).then(this::deleted));
    }

    private int deleted(User.Changed user) {
        session.warnOfUnconfirmed(user.unconfirmed());
        return session.answer(
                user,
                _ ->
                        session.print(
                                "Deleted the user %s. Remove the name from the policy. %s finds its entries."
                                        .formatted(
                                                user.name(),
                                                ShellWords.cited(
                                                        "hedgerow audit --user", user.id()))));
    }

    private static Table table(List<User> users) {
        Table table = Table.of("NAME", "STATE", "SIGNS IN WITH", "GROUPS", "LAST SIGN-IN");
        users.forEach(each ->
                table.row(
                        each.name(),
                        each.disabled()
                                ? "disabled"
                                : each.suspended().isPresent() ? "suspended" : "active",
                        each.issuer().orElse("a password"),
                        TextFormat.plain(String.join(", ", each.groups())),
                        TextFormat.moment(each.signedInAt())));
        return table;
    }

    @Command(name = "create")
    int create(@Parameters(paramLabel = "NAME") String name) throws IOException {
        User.Changed user =
                session.server()
                        .call(
                                UserEndpoints.CREATE_USER,
                                new User.CreateUser(name, new PasswordPrompt().readNew()));
        return session.answer(
                user,
                _ ->
                        session.print(
                                "Created the user %s. Give it grants with 'hedgerow auth policy grant'."
                                        .formatted(name)));
    }

    @Command(name = "password")
    int password(@Parameters(paramLabel = "NAME", arity = "0..1") Optional<String> name)
            throws IOException {
        var prompt = new PasswordPrompt();
        return changed(
                "Changed the password, and ended the sessions, of",
                name.isPresent()
                        ? reset(name.get(), prompt.readNew())
                        : session.server()
                                .call(
                                        UserEndpoints.CHANGE_PASSWORD,
                                        new User.ChangePassword(
                                                prompt.read("Current password"),
                                                prompt.readNew())));
    }

    @Command(name = "disable")
    int disable(@Parameters(paramLabel = "NAME") String name) {
        return changed("Disabled", change(name, Optional.empty(), Optional.of(true)));
    }

    @Command(name = "enable")
    int enable(@Parameters(paramLabel = "NAME") String name) {
        return changed("Enabled", change(name, Optional.empty(), Optional.of(false)));
    }

    private User.Changed reset(String name, String password) {
        try {
            return change(name, Optional.of(password), Optional.empty());
        } catch (ClientException e) {
            // a refusal names its caller
            throw Reason.ACTOR.in(e.context()).equals(Optional.of(name))
                    ? UsageErrors.of(
                            "Cannot reset your own password: omit the user name to change it")
                    : e;
        }
    }

    private User.Changed change(
            String name, Optional<String> password, Optional<Boolean> disabled) {
        return session.server()
                .call(
                        UserEndpoints.CHANGE_USER,
                        new UserEndpoints.ChangeUserRequest(
                                name, new User.ChangeUser(password, disabled)));
    }

    private int changed(String verb, User.Changed user) {
        session.warnOfUnconfirmed(user.unconfirmed());
        return session.answer(
                user, _ -> session.print("%s the user %s".formatted(verb, user.name())));
    }
}
