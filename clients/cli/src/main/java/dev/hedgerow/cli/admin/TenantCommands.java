package dev.hedgerow.cli.admin;

import dev.hedgerow.api.AccessEndpoints;
import dev.hedgerow.api.Token;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.util.List;
import picocli.CommandLine.Command;

/** The commands {@code tenant create|token|list}. */
@Command(name = "tenant")
public final class TenantCommands implements PlainCommand.Group {
    private final Session session;

    public TenantCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("create", AccessEndpoints.CREATE_TENANT).printing(this::print),
                PlainCommand.of("token", AccessEndpoints.CREATE_TENANT_TOKEN).printing(this::print),
                PlainCommand.of("list", AccessEndpoints.LIST_TENANTS)
                        .joining(Token.TenantPage::tenants, Token.TenantPage::new, this::printAll));
    }

    private void print(Token.Tenant tenant) {
        session.print(tenant.token().orElse(""));
        session.terminal()
                .err()
                .printf(
                        "This token administers the tenant %s. It is shown only now: keep it safe.%n",
                        tenant.name());
    }

    private void printAll(Token.TenantPage all) {
        Table table = Table.of("TENANT", ">GRAPHS");
        all.tenants()
                .forEach(tenant -> table.row(tenant.name(), TextFormat.count(tenant.graphs())));
        table.print(session.terminal());
    }
}
