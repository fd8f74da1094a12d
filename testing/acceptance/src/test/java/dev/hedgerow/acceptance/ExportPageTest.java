package dev.hedgerow.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.harness.SeaweedFs;
import dev.hedgerow.packagedserver.PackagedServer;
import dev.hedgerow.packagedserver.PageExamples;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The guide to exports, with a packaged server and SeaweedFS. */
@Timeout(300)
@LongTier
final class ExportPageTest {
    @Test
    void guideWorksAsWritten(@TempDir Path folder) throws IOException, InterruptedException {
        try (var s3 = SeaweedFs.start(folder)) {
            var flags = new ArrayList<>(s3.flags());
            flags.addAll(List.of("--export-locations", "s3://lake/graphs"));
            try (var server =
                    new PackagedServer(
                            PackagedServer.distribution(),
                            folder.resolve("data"),
                            AcceptanceFixture.ENVIRONMENT,
                            flags)) {
                server.start();
                var examples =
                        PageExamples.of(
                                Files.readString(Repository.file("docs/how-to/data/exporting.md")));
                assertThat(PageExamples.run(server, folder, examples)).isEmpty();
            }
            assertThat(s3.get("graphs/roads-1/edges/Road/part-00000.csv"))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo("src,dst,km\nA,B,2.5\n");
        }
    }
}
