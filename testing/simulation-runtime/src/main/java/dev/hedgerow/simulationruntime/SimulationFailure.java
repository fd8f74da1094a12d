package dev.hedgerow.simulationruntime;

/**
 * A simulation that stopped early: a thread threw an exception, no thread could run, the event
 * limit was reached, or code outside the scheduler resumed a thread. The message contains the seed
 * and the state of the threads.
 */
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    SimulationFailure(String message) {
        super(message);
    }

    SimulationFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
