package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hedgerow.imports.InputFile.TableChoice;
import dev.hedgerow.schema.Schemas;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Decisions of the user take the place of what the proposal would find. */
class TableChoiceTest {
    private static final String CLIENTS = "no,mail,town\n1,a@x,Bonn\n2,b@x,Kiel\n";
    private static final String ORDERS = "id,client_no,item\n7,1,x\n8,2,y\n";

    @TempDir Path folder;

    private InputFile file(
            String name, String content, Map<String, String> targets, TableChoice choice)
            throws IOException {
        Path path = Files.writeString(folder.resolve(name), content);
        return new InputFile(
                path,
                targets,
                Set.of("town"),
                Set.of(),
                Optional.empty(),
                choice,
                InputFile.Progress.NONE);
    }

    private Proposal proposal() throws IOException {
        var clients =
                new TableChoice(
                        Optional.of("Customer"),
                        false,
                        List.of("mail"),
                        Map.of("no", "String"),
                        Map.of());
        var orders =
                new TableChoice(
                        Optional.of("Purchase"),
                        true,
                        List.of("id"),
                        Map.of(),
                        Map.of("client_no", "BOUGHT_BY"));
        return Proposal.of(
                List.of(
                        file("clients.csv", CLIENTS, Map.of("email", "mail"), clients),
                        file(
                                "orders.csv",
                                ORDERS.replace(",1,", ",a@x,").replace(",2,", ",b@x,"),
                                Map.of(),
                                orders)),
                ImportOptions.DEFAULT,
                folder);
    }

    @Test
    void choicesReplaceNamesTypesKeysAndReferences() throws IOException {
        assertThat(Schemas.print(proposal().schema()))
                .isEqualTo(
                        """
                        node Customer @description("file clients.csv") {
                            no: String?
                            email: String @description("column mail") @key
                        }

                        node Purchase @description("file orders.csv") {
                            id: I64 @key
                            item: String?
                        }

                        edge BOUGHT_BY: Purchase -> Customer @card(0..1) @description("column client_no")
                        """);
    }

    /** Otherwise newer files would add a property for each column that was renamed. */
    @Test
    void laterFilesFindRenamedColumns() throws IOException {
        InputFile newer =
                new InputFile(
                        Files.writeString(folder.resolve("clients.csv"), CLIENTS),
                        Map.of(),
                        Set.of(),
                        Set.of(),
                        Optional.empty(),
                        TableChoice.NONE,
                        InputFile.Progress.NONE);

        Proposal later =
                Proposal.of(List.of(newer), proposal().schema(), ImportOptions.DEFAULT, folder);

        assertThat(later.tables().getFirst().columns())
                .extracting(ProposedTable.Column::property)
                .containsExactly("no", "email");
    }

    private static TableChoice nodes(String type) {
        return new TableChoice(Optional.of(type), true, List.of(), Map.of(), Map.of());
    }

    private Proposal parts(TableChoice first, TableChoice second) throws IOException {
        return Proposal.of(
                List.of(
                        file("part-1.csv", CLIENTS, Map.of(), first),
                        file("part-2.csv", CLIENTS, Map.of(), second)),
                ImportOptions.DEFAULT,
                folder);
    }

    @Test
    void typeOfAnyFileAppliesToItsTable() throws IOException {
        assertThat(parts(TableChoice.NONE, nodes("Customer")).tables())
                .extracting(ProposedTable::type)
                .containsExactly("Customer");
    }

    @Test
    void filesOfOneTableCannotHaveDifferentTypes() {
        assertThatThrownBy(() -> parts(nodes("Customer"), nodes("Supplier")))
                .hasMessageContaining(
                        "part-1.csv, part-2.csv with different types [Customer, Supplier]");
    }

    @Test
    void filesOfOneTableCannotHaveDifferentEndpoints() {
        assertThatThrownBy(() ->
                        parts(
                                TableChoice.NONE.withEnds(List.of("no", "mail")),
                                TableChoice.NONE.withEnds(List.of("mail", "no"))))
                .hasMessageContaining("different endpoints [[no, mail], [mail, no]]");
    }

    @Test
    void fileNameDoesNotOverrideTheChosenType() throws IOException {
        var schema = proposal().schema();
        var suppliers = List.of(file("clients.csv", CLIENTS, Map.of(), nodes("Supplier")));

        assertThatThrownBy(() -> Proposal.of(suppliers, schema, ImportOptions.DEFAULT, folder))
                .hasMessageContaining("clients.csv as Supplier: the schema maps it to Customer");
    }
}
