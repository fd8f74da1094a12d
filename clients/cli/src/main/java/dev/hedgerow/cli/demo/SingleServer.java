package dev.hedgerow.cli.demo;

import dev.hedgerow.api.Graph;
import dev.hedgerow.api.Query;
import dev.hedgerow.cli.terminal.CellFormat;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ServerProcess;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.nio.file.Path;

/** One server, which is killed and started again in the last step. */
final class SingleServer implements DemoServers {
    private final DemoOutput demoOutput;
    private final ServerProcess process;
    private final Path folder;

    private String example = "flights \"MATCH (a:Airport) RETURN a.name LIMIT 5\"";

    SingleServer(
            DemoOutput demoOutput, Path launcher, Path folder, int port, Environment environment) {
        this.demoOutput = demoOutput;
        this.folder = folder;
        this.process = new ServerProcess(launcher, folder, port, environment);
    }

    /** Prepares the server for {@link AgentScript}. */
    void forAgents() {
        example = "memory \"MATCH (f:Fact) RETURN f.text\"";
    }

    @Override
    public HedgerowClient start() {
        long begun = demoOutput.now();
        HedgerowClient client = process.startReady(DemoServers.PATIENCE);
        demoOutput.line(
                "A server started in %s at %s".formatted(demoOutput.since(begun), process.url()));
        return client;
    }

    @Override
    public void playHalfway(String graph) {
        // a single server can only be killed at the end
    }

    @Override
    public void playLast(String graph) {
        demoOutput.step("Kill the server with -9 and start it again", () -> kill(graph));
    }

    private void kill(String name) {
        Graph before = process.client(DemoServers.PATIENCE).graph(name).show();
        process.kill();
        long begun = demoOutput.now();
        HedgerowClient server = process.startReady(DemoServers.PATIENCE);
        demoOutput.line("up again in %s".formatted(demoOutput.since(begun)));
        Graph after = server.graph(name).show();
        Table table = Table.of("", "HEAD", "CONTENT");
        table.row("before", before.commit(), CellFormat.totals(before.counts()));
        table.row("after", after.commit(), CellFormat.totals(after.counts()));
        demoOutput.table(table);
        demoOutput.answer(
                server.graph(name)
                        .query(
                                Query.builder("MATCH (a:Airport) RETURN count(*) AS airports")
                                        .minCommit(before.commit())
                                        .build()),
                1);
        if (!before.commit().equals(after.commit()) || !before.counts().equals(after.counts())) {
            throw HedgerowException.of(
                    Failure.CORRUPT,
                    "The demo failed: the graph changed when the server was killed and restarted. This is an internal error: please report it");
        }
    }

    @Override
    public void stop() {
        process.close();
    }

    @Override
    public void printSummary() {
        demoOutput.line("The server keeps running; its data is in %s.".formatted(folder));
        demoOutput.line("Try:   hedgerow query " + example);
        demoOutput.line("Stop:  kill %d".formatted(process.pid()));
        demoOutput.console(process);
    }
}
