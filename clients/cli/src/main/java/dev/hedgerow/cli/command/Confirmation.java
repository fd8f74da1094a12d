package dev.hedgerow.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.cli.session.Session;
import dev.hedgerow.cli.session.UsageErrors;
import dev.hedgerow.cli.terminal.TextFormat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;

/** Asks for confirmation before a change that cannot be undone. */
public final class Confirmation {
    private Confirmation() {}

    /**
     * Whether the user types the name of what is to be deleted. Fails without a terminal.
     *
     * @param rest what is deleted with it, for the question
     */
    public static boolean given(Session session, String name, String rest) throws IOException {
        if (!session.terminal().live()) {
            throw UsageErrors.of(
                    "This deletes %s and %s: add --yes to confirm".formatted(name, rest));
        }
        session.terminal()
                .err()
                .printf("Delete %s and %s? Type its name: ", TextFormat.plain(name), rest);
        var typed = new BufferedReader(new InputStreamReader(System.in, UTF_8));
        if (name.equals(typed.readLine())) {
            return true;
        }
        session.terminal().err().println("Nothing was deleted.");
        return false;
    }

    /** Shows a plan, and returns whether the user accepts it. Fails without a terminal. */
    public static boolean toApply(Session session, Runnable showPlan) throws IOException {
        if (!session.json()) {
            showPlan.run();
        }
        if (session.json() || !session.terminal().live()) {
            throw UsageErrors.of("Nothing was changed: add --yes to apply the plan");
        }
        session.terminal().err().print("Apply this plan? It cannot be undone. [y/N] ");
        String typed = new BufferedReader(new InputStreamReader(System.in, UTF_8)).readLine();
        if (typed != null && typed.strip().matches("(?i)y(es)?")) {
            return true;
        }
        session.terminal().err().println("Nothing was changed.");
        return false;
    }
}
