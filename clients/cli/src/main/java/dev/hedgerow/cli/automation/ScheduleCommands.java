package dev.hedgerow.cli.automation;

import static dev.hedgerow.cli.terminal.Table.column;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Automation.Schedule;
import dev.hedgerow.api.AutomationEndpoints;
import dev.hedgerow.api.AutomationEndpoints.PutScheduleRequest;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.session.GraphAddress;
import dev.hedgerow.cli.session.OptionUnits;
import dev.hedgerow.cli.session.PlainCommand;
import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.TextFormat;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The command {@code schedule}. */
@Command(name = "schedule")
public final class ScheduleCommands implements PlainCommand.Group {
    private final Session session;

    public ScheduleCommands(Session session) {
        this.session = session;
    }

    @Override
    public List<PlainCommand> plainCommands() {
        return List.of(
                PlainCommand.of("list", AutomationEndpoints.LIST_SCHEDULES)
                        .listing(
                                Automation.Schedules::schedules,
                                Table.with(
                                        column("SCHEDULE", Schedule::name),
                                        column("ACTION", Schedule::action),
                                        column("BRANCH", each -> each.branch().orElse("")),
                                        column("WHEN", ScheduleCommands::when),
                                        column(
                                                "NEXT",
                                                each ->
                                                        each.paused()
                                                                ? "paused"
                                                                : TextFormat.moment(each.nextAt())),
                                        column(
                                                "LAST OPERATION",
                                                each ->
                                                        OperationCommands.summary(
                                                                each.lastOperation()))),
                                "There are no schedules."),
                PlainCommand.of("pause", AutomationEndpoints.PAUSE_SCHEDULE)
                        .saying(each -> sentence("Paused", each)),
                PlainCommand.of("resume", AutomationEndpoints.RESUME_SCHEDULE)
                        .saying(each -> sentence("Resumed", each)),
                PlainCommand.of("delete", AutomationEndpoints.DELETE_SCHEDULE)
                        .saying(each -> sentence("Deleted", each)));
    }

    @Command(name = "set")
    int set(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(paramLabel = "ACTION") String action,
            @Option(names = "--every", paramLabel = "DURATION") Optional<String> every,
            @Option(names = "--cron", paramLabel = "EXPRESSION") Optional<String> cron,
            @Option(names = "--time-zone", paramLabel = "ZONE") Optional<String> zone) {
        var request =
                new Automation.PutSchedule(
                        action,
                        address.at(),
                        every.map(text -> OptionUnits.duration(text).toMillis()),
                        cron,
                        zone);
        return session.answer(
                session.server()
                        .call(
                                AutomationEndpoints.PUT_SCHEDULE,
                                new PutScheduleRequest(address.graph(), name, request)),
                schedule -> session.print(sentence("Set", schedule)));
    }

    private static String when(Schedule schedule) {
        return schedule.everyMs()
                .map(ms -> "every " + TextFormat.duration(Duration.ofMillis(ms)))
                .orElseGet(() ->
                        schedule.cron().orElseThrow() + " " + schedule.timeZone().orElseThrow());
    }

    private static String sentence(String verb, Schedule schedule) {
        return "%s the schedule %s of %s: %s, %s"
                .formatted(
                        verb, schedule.name(), schedule.graph(), schedule.action(), when(schedule));
    }
}
