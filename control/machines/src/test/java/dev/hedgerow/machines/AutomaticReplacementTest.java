package dev.hedgerow.machines;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.cells.CellRegistry;
import dev.hedgerow.kernel.Failpoints;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.InstanceId;
import dev.hedgerow.kernel.Page;
import dev.hedgerow.machines.AutomaticReplacement.Rule;
import dev.hedgerow.operations.Operation;
import dev.hedgerow.operations.OperationsRunner;
import dev.hedgerow.operations.Origin;
import dev.hedgerow.operations.State;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The rules that decide whether the instance of a silent cell is replaced. */
@Timeout(120)
class AutomaticReplacementTest {
    private static final Duration AFTER = Duration.ofMinutes(2);
    private static final Duration SILENT = Duration.ofSeconds(31);
    private static final Duration LONG = Duration.ofMinutes(3);

    private final TestCloud cloud = new TestCloud(4, 5);

    @AfterEach
    void close() {
        cloud.close();
    }

    /** One round of a new leader. Returns the rules that block. */
    private List<Rule> round(Duration listened) {
        return cloud
                .leader()
                .automatic(AFTER, Origin.of("test", "default"))
                .run(listened)
                .values()
                .stream()
                .map(AutomaticReplacement.Blocked::rule)
                .toList();
    }

    private List<Operation> started() {
        return cloud.operations.list(Page.Request.first(100)).items();
    }

    /** Runs the newest replacement. */
    private Operation end() {
        var runner =
                new OperationsRunner(
                        cloud.operations, cloud.leader().operationTypes(), 1, Failpoints.none());
        runner.start(cloud.instance(0), 1);
        try {
            return cloud.operations.await(started().getFirst().id(), Duration.ofMinutes(1));
        } finally {
            assertThat(runner.stop(Duration.ofMinutes(1))).isTrue();
        }
    }

    private long stopped() {
        return cloud.machines().stream().filter(Machine::isStopped).count();
    }

    @Test
    void stoppedInstanceIsReplacedOnceItsCellIsSilent() {
        cloud.stop(cloud.instance(1), true);
        assertThat(round(LONG)).isEmpty();
        assertThat(started()).isEmpty();

        cloud.pass(SILENT, 2, 3, 4);

        assertThat(round(LONG)).isEmpty();
        assertThat(round(LONG)).isEmpty();
        assertThat(started())
                .singleElement()
                .extracting(Operation::targets)
                .asString()
                .contains(cloud.instance(1).value());
    }

    @Test
    void runningInstanceMustBeSilentForLongUnderThisLeader() {
        cloud.unreachable.add(1);
        cloud.pass(SILENT, 2, 3, 4);
        assertThat(round(LONG)).isEmpty();
        cloud.pass(LONG, 2, 3, 4);
        assertThat(round(SILENT)).isEmpty();
        assertThat(started()).isEmpty();

        assertThat(round(LONG)).isEmpty();

        assertThat(started()).hasSize(1);
    }

    @Test
    void controlCellThatIsCutOffStopsNothing() {
        cloud.pass(LONG, 2, 3, 4);
        assertThat(round(LONG)).as("the witnesses reach it").containsExactly(Rule.WITNESSES);

        cloud.unreachable.addAll(List.of(1, 2, 3, 4));
        assertThat(round(LONG)).as("no witness answers").containsExactly(Rule.WITNESSES);

        cloud.unreachable.remove(4);
        cloud.pass(LONG, 4);
        assertThat(round(LONG))
                .as("one witness of a minority")
                .hasSize(3)
                .containsOnly(Rule.MOST_CELLS_HEARD);

        cloud.pass(LONG);
        assertThat(round(LONG)).hasSize(4).containsOnly(Rule.MOST_CELLS_HEARD);
        assertThat(started()).isEmpty();
    }

    @Test
    void cellThatIsHeardBeforeTheFirstStepKeepsItsInstanceAndItsTurn() {
        cloud.unreachable.add(1);
        cloud.pass(LONG, 2, 3, 4);
        round(LONG);
        cloud.pass(Duration.ZERO, 1);

        assertThat(end().fault().orElseThrow().code()).isEqualTo(Failure.PRECONDITION_FAILED);

        assertThat(stopped()).isZero();
        cloud.pass(LONG, 2, 3, 4);
        assertThat(round(LONG)).isEmpty();
        assertThat(started()).hasSize(2);
    }

    @Test
    void volumeThatKillsEachSpareUsesOneAnHour() {
        cloud.stop(cloud.instance(1), true);
        cloud.pass(SILENT, 2, 3, 4);
        round(LONG);
        assertThat(end().state()).isEqualTo(State.FAILED);

        cloud.pass(Duration.ofMinutes(55), 2, 3, 4);
        assertThat(round(LONG)).containsExactly(Rule.CELL_LIMIT);
        assertThat(stopped()).isEqualTo(2);

        cloud.pass(Duration.ofMinutes(6), 2, 3, 4);
        assertThat(round(LONG)).isEmpty();
        end();
        assertThat(stopped()).isEqualTo(3);
    }

    @Test
    void fleetReplacesOneAtATimeAndThreeAnHour() {
        IntStream.rangeClosed(1, 4).forEach(cell -> cloud.stop(cloud.instance(cell), true));
        cloud.pass(SILENT);
        for (int replaced = 1; replaced <= 3; replaced++) {
            assertThat(round(LONG)).endsWith(replaced < 3 ? Rule.ONE_AT_A_TIME : Rule.FLEET_LIMIT);
            assertThat(started()).hasSize(replaced);
            end();
        }

        assertThat(round(LONG)).endsWith(Rule.FLEET_LIMIT);
        assertThat(started()).hasSize(3);
    }

    @Test
    void missingSpareIsNamedAndChangesNothing() {
        cloud.unreachable.add(1);
        cloud.machines().stream()
                .filter(each -> cloud.disksOf(each.id()).isEmpty())
                .forEach(each -> cloud.stop(each.id(), true));
        cloud.pass(LONG, 2, 3, 4);

        assertThat(cloud.leader().automatic(AFTER, Origin.of("test", "default")).run(LONG).values())
                .singleElement()
                .asString()
                .contains("SPARE", "hedgerow up --on-volume");
        assertThat(started()).isEmpty();
    }

    @Test
    void maintenanceSuspendsTheTriggerUntilItEnds() {
        CellRegistry cells = cloud.control().registry();
        assertThatThrownBy(() ->
                        cloud.registry(tx -> cells.maintain(tx, "cell1", Duration.ofDays(31))))
                .hasMessageContaining("at most 30 days");
        cloud.registry(tx -> cells.maintain(tx, "cell1", LONG));
        cloud.stop(cloud.instance(1), true);
        cloud.pass(SILENT, 2, 3, 4);
        assertThat(round(LONG)).isEmpty();
        assertThat(started()).isEmpty();

        cloud.pass(LONG, 2, 3, 4);
        round(LONG);

        assertThat(started()).hasSize(1);
    }

    private InstanceId chosenSpare() {
        return cloud.machines().stream()
                .map(Machine::id)
                .filter(id ->
                        cloud.disksOf(id).isEmpty()
                                && started().getFirst().targets().toString().contains(id.value()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void spareThatFailsBeforeItGetsTheVolumeUsesNoTurn() {
        cloud.stop(cloud.instance(1), true);
        cloud.pass(SILENT, 2, 3, 4);
        for (int failed = 1; failed <= 4; failed++) {
            assertThat(round(LONG)).isEmpty();
            assertThat(started()).hasSize(failed);
            if (failed % 2 == 0) {
                cloud.renew(chosenSpare(), Instant.EPOCH);
            } else {
                cloud.stop(chosenSpare(), true);
            }
            assertThat(end().state()).isEqualTo(State.FAILED);
        }
    }

    @Test
    void spareThatHangsOnTheVolumeIsReplacedWithinTheLimitOfTheFleet() {
        cloud.sparesHang = true;
        cloud.stop(cloud.instance(1), true);
        cloud.pass(SILENT, 2, 3, 4);
        for (int replaced = 1; replaced <= 3; replaced++) {
            assertThat(round(SILENT)).isEmpty();
            assertThat(end().fault().orElseThrow().toString()).contains("is hung");
            assertThat(stopped()).isEqualTo(replaced);
        }

        assertThat(round(SILENT)).containsExactly(Rule.FLEET_LIMIT);
    }

    @Test
    void slowReplacementKeepsOthersWaitingOnlyForItsTurn() {
        cloud.stop(cloud.instance(1), true);
        cloud.stop(cloud.instance(2), true);
        cloud.pass(SILENT, 3, 4);
        assertThat(round(LONG)).containsExactly(Rule.ONE_AT_A_TIME);

        cloud.pass(LONG, 3, 4);

        assertThat(round(LONG)).isEmpty();
        assertThat(started()).hasSize(2);
    }
}
