package dev.hedgerow.columns;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hedgerow.harness.LongTier;
import dev.hedgerow.testsupport.Mutant;
import java.nio.file.Path;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Mutation tests: each makes search depend on other versions, and expects {@link SearchModelTest}
 * to notice.
 */
@LongTier
@Timeout(600)
final class SearchMutantsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    typed | search.segment.MaskedReader | frequency = isComplete | frequency = true
                    typed | search.segment.Mask | (long) sign * length | (sign > 0 ? length : 0)
                    typed | search.segment.TopHits | documents.compare(one.entity(), other.entity()) | 0
                    typed | columns.read.TableDocuments | , table.rows().bits().source(chunk) | , (Object) Rows.class
                    open | columns.open.OpenDocuments | table.fixed().codes().chunks().source(chunk), | /**/
                    """)
    void modelTestFailsWithoutAProtection(
            String graph, String type, String before, String after, @TempDir Path folder)
            throws Exception {
        assertThat(
                        new Mutant(type, before, after)
                                .run(
                                        SearchModelTest.class,
                                        graph + "GraphIsSearchedAsAFreshIndexWouldBe",
                                        folder))
                .containsInstanceOf(AssertionError.class);
    }
}
