package dev.hedgerow.access;

import dev.hedgerow.api.PageRequest;
import dev.hedgerow.api.User.Changed;
import dev.hedgerow.api.User.Page;
import dev.hedgerow.api.UserEndpoints;
import dev.hedgerow.cells.CellLink;
import dev.hedgerow.core.Core;
import dev.hedgerow.core.access.Principal;
import dev.hedgerow.core.access.Privilege;
import dev.hedgerow.core.access.SignIns;
import dev.hedgerow.core.access.Users;
import dev.hedgerow.core.access.Users.User;
import dev.hedgerow.core.route.Call;
import dev.hedgerow.core.route.Route;
import dev.hedgerow.cypher.SchemaRule.Command.ChangeUser;
import dev.hedgerow.cypher.SchemaRule.Command.ChangeUser.Verb;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.store.Transaction;
import dev.hedgerow.store.Tuple;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Creates, changes and lists users, for REST and for the commands of Cypher. */
final class UserResource {
    private static final String MANAGE = "manage users";

    private final Core core;
    private final Accounts accounts;

    UserResource(Core core, Accounts accounts) {
        this.core = core;
        this.accounts = accounts;
        CellLink link = core.locator().link();
        link.serve(
                SignIns.CHANGE_USER,
                request -> {
                    boolean hasChanged =
                            !change(request.principal(), request.command(), Optional.empty())
                                    .isEmpty();
                    var _ = core.accessTokens().confirmRevocations();
                    return hasChanged;
                });
        link.serve(
                SignIns.LIST_USERS,
                request ->
                        list(
                                request.principal(),
                                new PageRequest(PageRequest.LIMIT_MAX, request.after())));
    }

    List<Route> routes() {
        return List.of(
                Route.of(UserEndpoints.LIST_USERS, (call, page) -> list(call.principal(), page))
                        .needs(Privilege.ADMINISTER, MANAGE),
                Route.of(
                                UserEndpoints.CREATE_USER,
                                (call, body) ->
                                        answer(
                                                call,
                                                Verb.CREATE,
                                                body.name(),
                                                List.of(body.password()),
                                                Optional.empty()))
                        .needs(Privilege.ADMINISTER, MANAGE)
                        .auditedByItself(),
                Route.of(
                                UserEndpoints.CHANGE_USER,
                                (call, request) ->
                                        answer(
                                                call,
                                                Verb.ALTER,
                                                request.user(),
                                                request.body().password().stream().toList(),
                                                request.body().disabled()))
                        .needs(Privilege.ADMINISTER, MANAGE)
                        .auditedByItself(),
                Route.of(
                                UserEndpoints.DELETE_USER,
                                (call, request) ->
                                        answer(
                                                call,
                                                Verb.DROP,
                                                request.user(),
                                                List.of(),
                                                Optional.empty()))
                        .needs(Privilege.ADMINISTER, MANAGE)
                        .auditedByItself(),
                Route.of(
                                UserEndpoints.CHANGE_PASSWORD,
                                (call, body) ->
                                        answer(
                                                call,
                                                Verb.ALTER_OWN,
                                                call.principal().actor(),
                                                List.of(body.current(), body.password()),
                                                Optional.empty()))
                        .forPersonsAndAdministrators("change a password")
                        .auditedByItself());
    }

    private Changed answer(
            Call call, Verb verb, String name, List<String> passwords, Optional<Boolean> disabled) {
        String id =
                change(
                        call.principal(),
                        new ChangeUser(verb, name, false, passwords, disabled),
                        call.key());
        return new Changed(
                name,
                id,
                Optional.of(core.accessTokens().confirmRevocations())
                        .filter(servers -> !servers.isEmpty()));
    }

    private Page list(Principal principal, PageRequest page) {
        core.authorizer().checkTenant(principal, Privilege.ADMINISTER, MANAGE);
        try (var now = core.store().snapshot()) {
            var users =
                    Users.list(now, principal.tenant(), page.after().orElse(""), page.limit())
                            .stream()
                            .map(each ->
                                    new dev.hedgerow.api.User(
                                            each.id(),
                                            each.name(),
                                            each.issuer(),
                                            each.groups(),
                                            each.isDisabled(),
                                            each.created(),
                                            each.signedIn(),
                                            Optional.of(true)
                                                    .filter(_ ->
                                                            Users.isSuspended(
                                                                    now,
                                                                    principal.tenant(),
                                                                    each.name()))))
                            .toList();
            return new Page(users, page.next(users, dev.hedgerow.api.User::name));
        }
    }

    /** Returns the id of the user; empty if an optional command had nothing to do. */
    private String change(Principal principal, ChangeUser command, Optional<String> key) {
        if (command.verb() == Verb.ALTER_OWN) {
            return changeOwn(principal, command.passwords());
        }
        core.authorizer().checkTenant(principal, Privilege.ADMINISTER, MANAGE);
        if (command.verb() == Verb.ALTER
                && command.passwords().isEmpty()
                && command.isSuspended().isEmpty()) {
            throw Call.invalid(
                    "Nothing to change: set the user's password, or enable or disable the user");
        }
        Optional<Tuple> password =
                command.passwords().stream().findAny().map(accounts.passwords()::hash);
        // The receipt of a key must not help to guess the password.
        String act = "%s %s %s".formatted(command, password.isPresent(), command.isSuspended());
        return core.once()
                .execute(principal, key, act, tx -> change(tx, principal, command, password))
                .text();
    }

    private String change(
            Transaction tx, Principal principal, ChangeUser command, Optional<Tuple> password) {
        String tenant = principal.tenant();
        Optional<User> found =
                Accounts.isName(command.name())
                        ? Users.find(tx, tenant, command.name())
                        : Optional.empty();
        boolean creates =
                command.verb() == Verb.CREATE
                        || (command.verb() == Verb.REPLACE && found.isEmpty());
        if (command.isOptional() && found.isPresent() == creates) {
            return "";
        }
        User user =
                creates
                        ? accounts.create(
                                tx, tenant, command.name(), Optional.empty(), Instant.EPOCH)
                        : found.orElseThrow(() -> missing(command.name()));
        boolean isDisabled =
                command.isSuspended().orElse(user.isDisabled() && command.verb() != Verb.REPLACE);
        boolean administered = core.accessTokens().administers(tx, tenant, user.name());
        // Whoever has stolen the password can have created tokens.
        if (isDisabled || command.verb() == Verb.DROP || password.isPresent()) {
            core.accessTokens().endAll(tx, tenant, user.id());
        }
        password.ifPresent(row -> putPassword(tx, tenant, user, row));
        if (command.verb() == Verb.DROP) {
            Users.delete(tx, tenant, user);
            tx.put(Accounts.deleted(user.id()), Tuple.of(accounts.now().toEpochMilli()));
            tx.delete(Accounts.password(user.id()));
        } else if (isDisabled != user.isDisabled()) {
            Users.put(tx, tenant, user.disabled(isDisabled, accounts.now()));
        }
        if (administered && (isDisabled || command.verb() == Verb.DROP)) {
            core.accessTokens()
                    .requireAdministrator(
                            tx,
                            tenant,
                            "Cannot disable or delete %s: nobody else administers the tenant"
                                    .formatted(user.name()));
        }
        core.audit()
                .record(
                        tx,
                        principal,
                        action(command, creates, user, isDisabled),
                        "",
                        user.id(),
                        password.isPresent() ? "a new password" : "");
        return user.id();
    }

    private static String action(
            ChangeUser command, boolean creates, User user, boolean isDisabled) {
        return creates
                ? "create a user"
                : command.verb() == Verb.DROP
                        ? "delete a user"
                        : isDisabled == user.isDisabled()
                                ? "change a user"
                                : isDisabled ? "disable a user" : "enable a user";
    }

    private String changeOwn(Principal principal, List<String> passwords) {
        if (principal.kind() != Principal.Kind.PERSON) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "Cannot change the password: %s is a token, not a user. Sign in as a user"
                            .formatted(principal.actor()));
        }
        Tuple verified =
                accounts.verify(
                        principal.tenant(),
                        principal.actor(),
                        passwords.getFirst(),
                        principal.credential().address());
        Tuple next = accounts.passwords().hash(passwords.getLast());
        return core.store()
                .transact(tx -> {
                    User user =
                            Accounts.unchanged(tx, principal.tenant(), principal.actor(), verified);
                    putPassword(tx, principal.tenant(), user, next);
                    core.audit()
                            .record(
                                    tx,
                                    principal,
                                    "change a user",
                                    "",
                                    user.id(),
                                    "a new password");
                    return user.id();
                });
    }

    private void putPassword(Transaction tx, String tenant, User user, Tuple row) {
        if (user.issuer().isPresent()) {
            throw HedgerowException.of(
                    Failure.WRONG_STATE,
                    "Cannot change the password of %s: the user signs in through the identity provider %s"
                            .formatted(user.name(), user.issuer().get()));
        }
        tx.put(Accounts.password(user.id()), row);
        tx.put(Accounts.hasPasswords(tenant), Tuple.of());
        core.accessTokens().sessions().endOf(tx, tenant, user.id(), 0);
    }

    static HedgerowException missing(String name) {
        return HedgerowException.of(
                Failure.NOT_FOUND,
                "There is no user '%.64s'; 'hedgerow auth user list' lists them".formatted(name));
    }
}
