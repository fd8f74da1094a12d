package dev.hedgerow.cli.automation;

import dev.hedgerow.api.Automation;
import dev.hedgerow.api.Automation.Schedule;
import dev.hedgerow.cli.command.OperationCommands;
import dev.hedgerow.cli.command.TokenCommands.Durations;
import dev.hedgerow.cli.session.GraphAddress;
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
@Command(name = "schedule", description = "Run an action at intervals, or by a cron expression")
public final class ScheduleCommands {
    private final Session session;

    public ScheduleCommands(Session session) {
        this.session = session;
    }

    @Command(name = "set", description = "Create or replace a schedule")
    int set(
            @Parameters(paramLabel = "GRAPH[@BRANCH]") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name,
            @Parameters(
                            paramLabel = "ACTION",
                            description = "refresh, promote, warm, compact or backup")
                    String action,
            @Option(
                            names = "--every",
                            paramLabel = "TIME",
                            description = "Such as 90s, 30m, 12h or 7d")
                    Optional<String> every,
            @Option(
                            names = "--cron",
                            paramLabel = "EXPRESSION",
                            description = "Such as '0 3 * * *'")
                    Optional<String> cron,
            @Option(names = "--zone", paramLabel = "ZONE", description = "Of --cron; default: UTC")
                    Optional<String> zone) {
        var request =
                new Automation.PutSchedule(
                        action,
                        address.at(),
                        every.map(text -> Durations.parse(text).toMillis()),
                        cron,
                        zone);
        return answer(
                "Set", session.node().automations().putSchedule(address.graph(), name, request));
    }

    @Command(name = "list", description = "List the schedules of a graph")
    int list(@Parameters(paramLabel = "GRAPH") GraphAddress address) {
        List<Schedule> schedules = session.node().automations().schedules(address.graph());
        Table table = Table.of("SCHEDULE", "ACTION", "BRANCH", "WHEN", "NEXT", "LAST OPERATION");
        for (Schedule each : schedules) {
            table.row(
                    each.name(),
                    each.action(),
                    each.branch().orElse(""),
                    when(each),
                    each.paused() ? "paused" : TextFormat.moment(each.nextAt()),
                    OperationCommands.summary(each.lastOperation()));
        }
        return session.answer(schedules, _ -> session.table(table, "There are no schedules."));
    }

    @Command(name = "pause", description = "Suspend a schedule")
    int pause(
            @Parameters(paramLabel = "GRAPH") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name) {
        return answer("Paused", session.node().automations().pauseSchedule(address.graph(), name));
    }

    @Command(name = "resume", description = "Continue a paused schedule")
    int resume(
            @Parameters(paramLabel = "GRAPH") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name) {
        return answer(
                "Resumed", session.node().automations().resumeSchedule(address.graph(), name));
    }

    @Command(name = "delete", description = "Delete a schedule")
    int delete(
            @Parameters(paramLabel = "GRAPH") GraphAddress address,
            @Parameters(paramLabel = "NAME") String name) {
        return answer(
                "Deleted", session.node().automations().deleteSchedule(address.graph(), name));
    }

    private static String when(Schedule schedule) {
        return schedule.everyMs()
                .map(ms -> "every " + TextFormat.duration(Duration.ofMillis(ms)))
                .orElseGet(
                        () -> schedule.cron().orElseThrow() + " " + schedule.zone().orElseThrow());
    }

    private int answer(String verb, Schedule schedule) {
        return session.answer(
                schedule,
                each ->
                        session.print(
                                "%s the schedule %s of %s: %s, %s"
                                        .formatted(
                                                verb,
                                                each.name(),
                                                each.graph(),
                                                each.action(),
                                                when(each))));
    }
}
