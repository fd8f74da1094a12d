package dev.hedgerow.simulationruntime;

/**
 * One run of a simulated process, from its start to its crash. A crash ends everything that the run
 * began.
 */
final class ProcessLifetime {
    private final String server;
    private boolean over;
    private boolean paused;

    ProcessLifetime(String server) {
        this.server = server;
    }

    String server() {
        return server;
    }

    boolean isOver() {
        return over;
    }

    void end() {
        over = true;
    }

    boolean isPaused() {
        return paused;
    }

    void pause(boolean paused) {
        this.paused = paused;
    }
}
