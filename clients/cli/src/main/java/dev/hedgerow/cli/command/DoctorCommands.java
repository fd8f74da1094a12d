package dev.hedgerow.cli.command;

import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.kernel.Failure;
import picocli.CommandLine.Command;

/** The command {@code doctor}, which checks the server and its graphs. */
@Command
public final class DoctorCommands {
    private final Session session;

    public DoctorCommands(Session session) {
        this.session = session;
    }

    @Command(name = "doctor")
    int doctor() {
        var findings = new ServerDiagnosis(session).findings();
        var _ =
                session.answer(
                        findings,
                        all -> {
                            Table table = Table.of("CHECK", "STATE", "FOUND", "WHAT TO DO");
                            all.forEach(f ->
                                    table.row(f.check(), f.state().word(), f.found(), f.todo()));
                            table.print(session.terminal());
                        });
        boolean bad = findings.stream().anyMatch(f -> f.state() == ServerDiagnosis.State.BAD);
        return bad ? Failure.Kind.FAILED.exitCode() : 0;
    }
}
