package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports into a schema with several ends and free names. */
class SeveralEndsImportTest {
    private static final String SCHEMA =
            """
            node Person { id: I64 @key }
            node `blog post` { _id: I64 @key  `Full Title`: String?  name: String?  Name: String? }
            node Comment { id: I64 @key }
            edge LIKES: Person -> `blog post` | Comment
            """;

    @TempDir Path folder;

    private Proposal proposal(String file, String content) throws IOException {
        Path path = Files.writeString(folder.resolve(file), content);

        var usual = ImportOptions.DEFAULT;
        return Proposal.of(
                List.of(InputFile.parse(path.toString(), List.of(), InputFile.Progress.NONE)),
                Schemas.parse("s.pg", SCHEMA),
                new ImportOptions(
                        usual.repeated(), usual.missing(), false, Optional.of(TargetGraph.NONE)),
                Files.createTempDirectory(folder, "out"));
    }

    private static String rows(Proposal proposal) {
        return ConvertedText.of(proposal);
    }

    @Test
    void fileIsNamedAfterItsPairAndExtendsTheDeclaration() throws IOException {
        Proposal proposal = proposal("person_likes_comment.csv", "from,to,stars\n1,2,5\n");
        assertThat(rows(proposal)).contains("\"edge\":\"Person:LIKES:Comment\"", "stars");
        assertThat(proposal.schema().toString())
                .contains("-> `blog post` | Comment {\n    stars: I64?\n}");
        assertThat(proposal.queries())
                .anyMatch(query -> query.contains("(:Person)-[e:LIKES]->(n:Comment)"));
    }

    @Test
    void fileThatNamesNoPairIsRefused() {
        assertThatThrownBy(() -> proposal("likes.csv", "from,to\n1,2\n"))
                .hasMessageContaining("person_likes_blog_post.csv");
    }

    @Test
    void columnsGoToThePropertiesWithTheirNames() throws IOException {
        Proposal proposal = proposal("blog_posts.csv", "_id,Full Title,Name,name\n1,Tea,A,b\n");
        assertThat(rows(proposal))
                .contains("\"Full Title\":\"Tea\"", "\"Name\":\"A\"", "\"name\":\"b\"");
        assertThat(proposal.schema().toString())
                .isEqualTo(Schemas.parse("s.pg", SCHEMA).toString());
        assertThat(proposal.queries()).contains("MATCH (n:`blog post`) RETURN count(*)");
    }
}
