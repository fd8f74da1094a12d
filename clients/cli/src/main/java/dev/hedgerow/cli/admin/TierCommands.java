package dev.hedgerow.cli.admin;

import dev.hedgerow.api.Cell;
import dev.hedgerow.api.FleetEndpoints;
import dev.hedgerow.api.FleetEndpoints.PutTierRequest;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.kernel.Units;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands {@code fleet tier set|list}. */
@Command(name = "tier")
public final class TierCommands implements PlainCommand.Group {
    private final Session session;

    public TierCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", FleetEndpoints.LIST_TIERS)
                        .printing(all -> print(all.tiers())));
    }

    @Command(name = "set")
    int set(
            @Parameters(paramLabel = "NAME") String name,
            @Option(names = "--slots", paramLabel = "N") Optional<Integer> slots,
            @Option(names = "--graph-size", paramLabel = "SIZE") Optional<String> size,
            @Option(names = "--query-memory", paramLabel = "SIZE") Optional<String> memory,
            @Option(names = "--tenants", paramLabel = "TENANT", split = ",")
                    @Nullable List<String> tenants) {
        Cell.Tier tier =
                session.server()
                        .call(
                                FleetEndpoints.PUT_TIER,
                                new PutTierRequest(
                                        name,
                                        new Cell.PutTier(
                                                slots,
                                                size.map(Units::parseSize),
                                                memory.map(Units::parseSize),
                                                Optional.ofNullable(tenants))));
        return session.answer(tier, _ -> print(List.of(tier)));
    }

    private void print(List<Cell.Tier> tiers) {
        Table table = Table.of("TIER", ">SLOTS", ">GRAPH SIZE", ">QUERY MEMORY", "TENANTS");
        tiers.forEach(tier ->
                table.row(
                        tier.name(),
                        TextFormat.count(tier.slots()),
                        tier.graphBytes().map(TextFormat::bytes).orElse("unlimited"),
                        tier.queryBytes().map(TextFormat::bytes).orElse("server default"),
                        tier.tenants().map(all -> String.join(", ", all)).orElse("")));
        table.print(session.terminal());
    }
}
