package dev.hedgerow.cells;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutagesTest {
    /** Each number is the seconds since the last heartbeat; a star marks a new process. */
    @ParameterizedTest
    @CsvSource({
        "true, 3, 20* 20* 20*",
        "true, 3, 8* 5 8* 5 8*",
        "true, 3, 25 5 25 5 25",
        "false, 0, 5 9 12 5 11 12",
        "false, 1, 5 200* 5 5",
        "false, 3, 6* 10 10 10 6* 10 10 10 6*",
        "false, 1, 20* 20* 20* 301"
    })
    void cellIsDownMostOfTheTimeOnlyAfterSeveralOutages(boolean expected, int count, String gaps) {
        var outages = new Outages();
        Instant heard = Instant.EPOCH;
        long started = 0;
        for (String gap : ("0 " + gaps).split(" ", -1)) {
            heard = heard.plusSeconds(Long.parseLong(gap.replace("*", "")));
            started += gap.endsWith("*") ? 1 : 0;
            var report =
                    new Cell.Report(
                            List.of(), "", TestCells.EMPTY, Optional.of(started), Optional.empty());
            var status =
                    new CellStatus(
                            new Cell(1, "east", "standard", Cell.State.READY),
                            Tier.STANDARD,
                            report,
                            0,
                            Optional.of(heard),
                            false);
            outages.observe(status);
            outages.observe(status);
        }

        assertThat(outages.areMostOfTheTime()).isEqualTo(expected);
        assertThat(outages.count()).isEqualTo(count);
    }
}
