package dev.hedgerow.imports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.hedgerow.files.Row;
import dev.hedgerow.files.RowSource;
import dev.hedgerow.harness.Repository;
import dev.hedgerow.kernel.HedgerowException;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Dialects, chosen references and other formats, down to the rows. {@link ProposalCasesTest} has
 * their schemas.
 */
class SteeredImportTest {
    private static final Dialect SKIP =
            new Dialect(
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    Optional.empty(),
                    true,
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    Map.of(),
                    Optional.empty());

    @TempDir Path folder;

    private static InputFile input(Path path) {
        return InputFile.parse(path.toString(), List.of(), InputFile.Progress.NONE);
    }

    private InputFile file(String name, String text) throws IOException {
        return input(Files.writeString(folder.resolve(name), text));
    }

    private static InputFile ref(InputFile file, String column, String target) {
        var all = new HashMap<>(file.choice().references());
        all.put(column, InputFile.TableColumn.parse(target));
        return file.with(file.choice().withReferences(all), file.dialect());
    }

    private static InputFile key(InputFile file, String... columns) {
        return file.with(file.choice().withKey(List.of(columns)), file.dialect());
    }

    private static InputFile ends(InputFile file, String from, String to) {
        return file.with(file.choice().withEnds(List.of(from, to)), file.dialect());
    }

    private static InputFile skip(InputFile file) {
        return file.with(file.choice(), SKIP);
    }

    private Proposal propose(InputFile... files) throws IOException {
        return Proposal.of(
                List.of(files), ImportOptions.DEFAULT, Files.createTempDirectory(folder, "out"));
    }

    private static TargetGraph stored(Proposal first) {
        return (types, action) -> {
            for (RowSource source : first.rows().get()) {
                try (source) {
                    for (var row = source.next(); row.isPresent(); row = source.next()) {
                        if (types.contains(
                                row.get() instanceof Row.NodeRow node
                                        ? node.type()
                                        : ((Row.EdgeRow) row.get()).type())) {
                            action.accept(row.get(), true);
                        }
                    }
                }
            }
        };
    }

    private Proposal after(Proposal first, InputFile... files) throws IOException {

        var options =
                new ImportOptions(
                        ImportOptions.RepeatedKeys.LAST,
                        ImportOptions.MissingNodes.CREATE,
                        false,
                        Optional.of(stored(first)));
        return Proposal.of(
                List.of(files), first.schema(), options, Files.createTempDirectory(folder, "out"));
    }

    /** With single quotes. */
    private static String rows(Proposal proposal) {
        return ConvertedText.of(proposal).replace('"', '\'');
    }

    private List<String> violations(InputFile... files) {
        return catchThrowableOfType(HedgerowException.class, () -> propose(files))
                .violations()
                .stream()
                .map(each -> each.toString().replace(folder + "/", ""))
                .toList();
    }

    @Test
    void referenceCanBeChosenLaterAndByAnotherColumn() throws IOException {
        InputFile staff = file("raw_staff.csv", "id,Nick Name\n1,a\n2,b\n");
        InputFile shops = file("raw_shops.csv", "id,head\n7,b\n8,a\n");
        InputFile chosen = ref(shops, "head", "staff.Nick Name");
        String edge = "'HasHead','from':7,'to':2";
        Proposal plain = propose(staff, shops);

        assertThat(rows(plain)).doesNotContain("HasHead");
        assertThat(rows(propose(staff, chosen))).contains(edge);
        assertThat(rows(after(plain, chosen))).contains(edge, "'head':'b'");
        assertThat(rows(after(propose(staff, chosen), shops)))
                .contains(edge)
                .doesNotContain("delete");
        assertThatThrownBy(() -> propose(file("raw_staff.csv", "id,Nick Name\n1,a\n2,a\n"), chosen))
                .hasMessageContaining("several nodes have 'a'");
    }

    @Test
    void choiceIsObeyedOrRejected() throws IOException {
        InputFile shops = file("shops.csv", "id\n1\n2\n");
        InputFile sales = file("sales.csv", "id,shop_id\n7,1\n8,1\n");
        assertThat(propose(shops, ref(sales, "shop_id", "")).schema().edges()).isEmpty();
        assertThatThrownBy(() -> propose(shops, ref(sales, "shop", "shops")))
                .hasMessageContaining("the columns are [id, shop_id]");
        assertThatThrownBy(() -> propose(shops, ref(sales, "shop_id", "towns")))
                .hasMessageContaining("[Shop, Sale]");
        assertThatThrownBy(() -> propose(key(sales, "shop")))
                .hasMessageContaining("no column 'shop'");
        assertThatThrownBy(() -> after(propose(shops, sales), key(sales, "shop_id")))
                .hasMessageContainingAll("Cannot change the key of Sale", "only as relationships");
        assertThatThrownBy(() -> after(propose(shops, sales), ends(sales, "id", "shop_id")))
                .hasMessageContainingAll(
                        "conflict with the schema", "Sale has nodes", "Remove Sale");
        assertThatThrownBy(() -> ref(ends(sales, "id", "shop_id"), "id", ""))
                .hasMessageContaining("Cannot import the rows as relationships");
    }

    @Test
    void referenceOfAGraphIsCorrected() throws IOException {
        InputFile sales = file("sales.csv", "id,shop_id\n7,1\n8,1\n");
        Proposal first = propose(file("shops.csv", "id\n1\n2\n"), sales);

        Proposal other = after(first, ref(sales, "shop_id", "Stall"));
        Proposal none = after(first, ref(sales, "shop_id", ""));

        assertThat(other.schema().edges())
                .singleElement()
                .matches(edge -> edge.to().name().equals("Stall"));
        assertThat(rows(other)).contains("'type':'Stall'").doesNotContain("shop_id", "delete");
        assertThat(none.schema().edges()).isEmpty();
        assertThat(none.problems())
                .anyMatch(each -> each.kind() == RowProblem.Kind.DROPPED_EDGE && each.rows() == 2);
        assertThat(rows(none)).contains("'shop_id':1");
    }

    @Test
    void offeredOptionMakesTeamsAndTheirMatches() throws IOException {
        InputFile matches =
                file(
                        "matches.csv",
                        "goals,away_team,home_team,city\n1,a,b,x\n2,b,c,y\n0,c,a,z\n1,a,c,x\n");
        InputFile teams = ref(ref(matches, "home_team", "Team"), "away_team", "Team");

        assertThat(propose(matches).problems())
                .extracting(each -> each.column() + "=" + each.type())
                .containsExactly("away_team,home_team=Team", "city=City", "row_number=Match");
        assertThat(rows(propose(ends(teams, "home_team", "away_team"))))
                .contains("'edge':'Match','from':'b','to':'a'", "'type':'Team'");
        assertThat(propose(ends(matches, "city", "goals")).tables().getFirst().ends())
                .containsExactly("Node", "Node");
        assertThat(
                        propose(ref(ref(matches, "city", "City"), "home_team", "Team"))
                                .tables()
                                .getFirst()
                                .ends())
                .isEmpty();
    }

    @Test
    void chosenListsAreSplitInLaterFilesToo() throws IOException {
        Proposal first =
                propose(
                        ref(
                                file("films.csv", "id,cast\n1,\"Lee, Ann; Bob\"\n2,\n"),
                                "cast",
                                "[Person]"));

        assertThat(rows(first)).contains("'to':'Lee, Ann'", "'to':'Bob'");
        assertThat(rows(after(first, file("films.csv", "id,cast\n2,\"Doe, Jo\"\n"))))
                .contains("'from':2,'to':'Doe, Jo'");
    }

    @Test
    void everyValueOfAColumnBecomesANode() throws IOException {
        Proposal numbers = propose(ref(file("a.csv", "id,code\n1,7\n"), "code", "Code"));

        assertThat(rows(propose(ref(file("b.csv", "id,land\n1,NA\n2,DE\n"), "land", "Land"))))
                .contains("'to':'NA'");
        assertThat(rows(after(numbers, file("a.csv", "id,code\n1,A7\n")))).contains("'to':'A7'");
        assertThat(
                        rows(
                                propose(
                                        ref(
                                                file(
                                                        "c.jsonl",
                                                        "{\"id\": 1, \"cast\": [\"a\", null]}"),
                                                "cast",
                                                "[P]"))))
                .contains("'to':'a'");
        assertThat(rows(propose(ref(file("d.csv", "id,cast\n1,a/b;c\n"), "cast", "[P/]"))))
                .contains("'to':'b;c'");
    }

    @Test
    void syncCreatesTheNodesOfNewValues() throws IOException {
        Proposal first = propose(ref(file("a.csv", "id,land\n1,DE\n"), "land", "Land"));

        var sync =
                new ImportOptions(
                        ImportOptions.RepeatedKeys.LAST,
                        ImportOptions.MissingNodes.SKIP,
                        true,
                        Optional.of(stored(first)));

        Proposal second =
                Proposal.of(
                        List.of(file("a.csv", "id,land\n1,FR\n")),
                        first.schema(),
                        sync,
                        Files.createTempDirectory(folder, "out"));

        assertThat(rows(second)).contains("'to':'FR'", "'name':'FR'");
    }

    @Test
    void emptyRowsAreSkippedAndShortOnesCounted() throws IOException {
        Proposal proposal = propose(file("a.csv", ",,\nid,name,age\n1,Ann,5\n,,\n2,Bob\n"));

        assertThat(proposal.tables().getFirst().rows()).isEqualTo(2);
        assertThat(proposal.problems())
                .singleElement()
                .matches(each ->
                        each.kind() == RowProblem.Kind.SHORT_ROW
                                && each.examples().equals(List.of("line 5")));
    }

    /** Each column has only keys of shops.csv, and its own ids. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "shop",
                "shops",
                "has_shop",
                "shop_number",
                "shop_size_id",
                "target",
                "owner",
                "manager_id",
                "row_id",
                "other_sale_id"
            })
    void smallIntegersAreNoReferenceWithoutANameThatSaysSo(String column) throws IOException {
        InputFile shops = file("shops.csv", "row_id\n1\n2\n3\n");

        assertThat(
                        propose(shops, file("sales.csv", "id," + column + "\n1,2\n2,3\n3,1\n"))
                                .schema()
                                .edges())
                .isEmpty();
    }

    @Test
    void newEdgeDoesNotDeleteOthersOfItsDay() throws IOException {
        String header = "from_town_id,to_town_id,day\n";
        Proposal first =
                propose(
                        file("towns.csv", "id\n1\n2\n3\n"),
                        file(
                                "trips.csv",
                                header + "1,2,2026-01-01\n1,2,2026-01-02\n2,3,2026-01-02\n"));
        assertThat(first.schema().edge("Trip").orElseThrow().key()).hasSize(1);
        assertThat(rows(after(first, file("trips.csv", header + "3,1,2026-01-02\n"))))
                .doesNotContain("delete");
    }

    @Test
    void badRowsOfAllFilesAreNamedOrSkippedWithTheirText() throws IOException {
        InputFile a = file("a.csv", "id,name\r\n1,x,\"y\nz\"\r\n2,ok\r\n3,x,y");
        InputFile b = file("b.jsonl", "{\"id\": 1}\nnone\n");
        assertThat(violations(a, b))
                .satisfiesExactly(
                        first ->
                                assertThat(first)
                                        .contains("a.csv:2", "(2 rows)", "--skip-bad-rows"),
                        second -> assertThat(second).contains("b.jsonl:2"));

        Proposal skipped = propose(skip(a), skip(b));
        assertThat(skipped.tables()).extracting(ProposedTable::rows).containsExactly(1L, 1L);
        assertThat(
                        input(skipped.rejected().orElseThrow()).first(9).stream()
                                .map(row -> row.get("line") + " " + row.get("text")))
                .containsExactly("2 1,x,\"y\nz\"", "5 3,x,y", "2 none");
    }

    @Test
    void decimalCommaInTheFirstLineIsNoSeparator() throws IOException {
        assertThat(file("a.csv", "id;1.453,02;name\n1;2,5;x\n").first(1).getFirst()).hasSize(3);
    }

    @Test
    void errorThatHidesTheRestOfAFileIsNotSkipped() throws IOException {
        assertThat(
                        violations(
                                skip(file("a.csv", "id,name\n1,\"x\n2,y\n")),
                                skip(file("b.json", "[{\"id\": 1},")),
                                skip(file("c.graphml", "<graphml><graph><node id='1'/>"))))
                .hasSize(3);
    }

    @Test
    void valuesOfExcelAndPostgresqlKeepTheirMeaning() throws IOException {
        Charset windows = Dialect.charset("windows-1252");
        InputFile excel =
                input(
                        Files.writeString(
                                folder.resolve("a.csv"),
                                "id;name;at;share\n1;Müller;2/1/2026 12:05 AM;12%\n",
                                windows));
        InputFile marked =
                file(
                        "b.csv",
                        "\ufeffid,name,at,tags\n1,Bär,2026-03-01 08:00:00+02,\"{a,\"\"b,\\\\c\"\"}\"\n");
        var dialect =
                new Dialect(
                        Optional.of(windows),
                        Optional.empty(),
                        Optional.empty(),
                        List.of(),
                        Optional.of(false),
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Map.of(),
                        Optional.empty());

        assertThat(violations(excel)).singleElement().asString().contains("--encoding");
        assertThatThrownBy(() -> propose(marked.with(marked.choice(), dialect)))
                .hasMessageContainingAll("b.csv must be UTF-8", "got windows-1252", "--encoding");
        assertThat(rows(propose(excel.with(excel.choice(), dialect), marked)))
                .contains(
                        "'Müller','at':'2026-02-01T00:05:00Z','share':12",
                        "'Bär','at':'2026-03-01T06:00:00Z','tags':['a','b,\\\\c']");
    }

    /** PyArrow wrote the file. */
    @Test
    void parquetKeepsItsTypes() throws IOException {
        Proposal proposal =
                propose(
                        input(
                                Repository.file(
                                        "graphs/imports/src/test/resources/dev/hedgerow/imports/parquet/declared.parquet")));
        assertThat(proposal.tables().getFirst().columns())
                .extracting(ProposedTable.Column::type)
                .containsExactly(
                        "I64",
                        "String",
                        "F64",
                        "F32",
                        "Vector(2)",
                        "[F64]",
                        "[I64]",
                        "Uuid",
                        "Json");
        assertThat(rows(proposal)).contains("'vector':[0.5,0.1]", "'extra':5", "'extra':{'a':1}");
    }

    @Test
    void otherFormatsAreNamed() {
        assertThatThrownBy(() -> propose(file("a.json", "{\n \"nodes\": []\n}")))
                .hasMessageContaining("is one JSON document");
        assertThatThrownBy(() -> propose(file("a.xml", "<?xml version='1.0'?><rows/>")))
                .hasMessageContaining("is XML, but neither GraphML");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '§',
            textBlock =
                    """
                    a.json => {"rows": [{"id": 1}, {"id": 2}]} => one JSON document
                    a.net => *Vertices 1\\n1 "A" => Pajek
                    a.txt => digraph g {\\n a -> b\\n} => Graphviz
                    a.md => Calm, warm\\nDry, cold => Markdown
                    a.txt => The hives were calm.\\nOlaf comes. => an unknown format
                    a.txt => Hello there, this is a note.\\nThat is all, folks. => an unknown format
                    a.txt => nodedef>name VARCHAR,label VARCHAR\\na,A => GDF
                    a.json => {"elements": {"nodes": [{"data": {"id": "a"}}]}} => Cytoscape
                    a.json => {"data": [], "directed": true, "elements": {"nodes": [{"data": {"id": "a"}}]}} => Cytoscape
                    a.json => [{"data": {"id": "a"}}, {"data": {"id": "b"}}] => Cytoscape
                    a.json => {"id": 1, "outE": {"k": [{"inV": 2}]}}\\n{"id": 2} => GraphSON
                    a.json => {"id": {"@type": "g:Int32", "@value": 1}} => GraphSON
                    a.json => {"graph": {"nodes": {"a": {}}, "edges": [{"source": "a"}]}} => one JSON document
                    a.json => [{"@id": "a:a", "a:b": [{"@id": "a:c"}]}] => JSON-LD
                    a.jsonld => {"@context": {}} => JSON-LD
                    a => DZV1(abc => bolt://
                            a => #!/bin/sh\\necho a, b => a script
                    a.sql => SELECT a, b FROM c => is SQL
                    a.csv => version https://git-lfs.github.com/spec/v1\\nsize 7 => Git LFS
                    a.parquet => version https://git-lfs.github.com/spec/v1\\nsize 7 => Git LFS
                    """)
    void formatWithoutAReaderIsRejectedByName(String name, String text, String format) {
        assertThatThrownBy(() -> propose(file(name, text.translateEscapes())))
                .hasMessageContaining(format);
    }

    @Test
    void tableOfAKuzuExportIsRejected() throws IOException {
        file("copy.cypher", "");
        file("schema.cypher", "");

        assertThatThrownBy(() -> propose(file("Hive.csv", "a.id\n1\n")))
                .hasMessageContaining("Kuzu");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            textBlock =
                    """
                            a.csv => full name\\nAnn Lee
                            a.txt => #id\\tsize\\n1\\t2
                            a.csv => match,create table\\n1,2
                            a.csv => Match (ID),Home\\n1,2
                            a.csv => graph [id],nodes\\n1,2
                            a.tsv => id\\tName, first\\n1\\tAnn
                            a.jsonl => {"type":"node","id":"n1","labels":["gpu"],"zone":"a"}
                            a.json => {"type": "node", "id": 1}
                            a.jsonl => {"id": 1, "nodes": [{"id": 2}]}
                    a.csv => {"a": 1, "b": 2}
                    a.json => id,name\\n1,Ann
                    a.parquet => id,name\\n1,Ann
                    """)
    void tableThatResemblesAnotherFormatIsRead(String name, String text) throws IOException {
        assertThat(
                        rows(propose(file(name, text.translateEscapes())))
                                .lines()
                                .filter(line -> !line.isBlank()))
                .hasSize(1);
    }

    @Test
    void graphMlReadsNoEntitiesAndNoEndlessElement() throws IOException {
        Path secret = Files.writeString(folder.resolve("secret"), "hush");
        String graph =
                "<graphml><graph><node id='1' labels=':A'><data key='x'>%s</data></node></graph></graphml>";
        assertThat(rows(propose(file("a.xml", graph.formatted("&lt;")))))
                .contains("'type':'A'", "'x':'<'");
        assertThat(
                        violations(
                                file(
                                        "a.graphml",
                                        "<!DOCTYPE graphml [<!ENTITY e SYSTEM '%s'>]>"
                                                        .formatted(secret.toUri())
                                                + graph.formatted("&e;"))))
                .singleElement()
                .asString()
                .contains("cannot be read")
                .doesNotContain("hush");
        assertThat(violations(file("a.graphml", graph.formatted("x".repeat(5 << 20)))))
                .singleElement()
                .asString()
                .contains("too long");
    }

    @Test
    void edgeOfARejectedNodeIsRejected() throws IOException {
        assertThat(
                        violations(
                                file("n.csv", "~id,~label,age:Int\n1,p,5\n2,p,old\n"),
                                file("e.csv", "~id,~from,~to,~label\n9,1,2,k\n")))
                .satisfiesExactly(
                        node -> assertThat(node).contains("n.csv:3", "'age' is not a valid int"),
                        edge -> assertThat(edge).contains("e.csv:2", "is not a node in any file"));
    }

    @Test
    void fileWithoutAValidRowIsNotSkipped() throws IOException {
        assertThat(
                        violations(
                                skip(file("a.csv", "id,name\n1,x\n")),
                                skip(file("b.csv", "id,name\n1,x,y\n2,x,y\n"))))
                .singleElement()
                .asString()
                .contains("b.csv:2", "(2 rows)")
                .doesNotContain("--skip-bad-rows");
    }

    @Test
    void separatorOverridesTheFirstLine() throws IOException {
        InputFile file = file("a.dat", "id^name, first\n1^Lee, Ann\n");
        var dialect =
                new Dialect(
                        Optional.empty(),
                        Optional.of(Dialect.separatorOf("^")),
                        Optional.empty(),
                        List.of(),
                        Optional.empty(),
                        false,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        Map.of(),
                        Optional.empty());

        assertThat(rows(propose(file.withShared(dialect)))).contains("'name_first':'Lee, Ann'");
        assertThatThrownBy(() -> Dialect.separatorOf("::")).hasMessageContaining("one character");
        assertThatThrownBy(
                        () -> propose(file("a.jsonl", "{\"id\": 1}").with(file.choice(), dialect)))
                .hasMessageContaining("not a CSV file");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            quoteCharacter = '§',
            textBlock =
                    """
                    Source,Target,Label\\na,b,x\\nb,c,y => 'from':'a','to':'b'
                    weight,target_id,source_id\\n5,2,1\\n6,4,3 => 'from':1,'to':2
                    node1,node2\\n1,2\\n3,4 => 'from':1,'to':2
                    from,to\\n1,2\\n2,3 => 'from':1,'to':2
                    head,relation,tail\\na,r,b\\nb,r,c => 'from':'a','to':'b'
                    protein1,protein2,score\\na,b,1\\nb,c,2 => 'from':'a','to':'b'
                    1,2\\n1,3\\n2,3 => 'from':1,'to':2
                    a,b\\nb,c\\nb,d => 'from':'a','to':'b'
                    src,dst\\n1,x\\n1,x => 'from':'1','to':'x'
                    """)
    void loneTableOfEdgesGetsANodeForEachEnd(String text, String edge) throws IOException {
        InputFile links = file("links.csv", text.translateEscapes());
        Proposal first = propose(links);

        assertThat(first.tables().getFirst().ends()).containsExactly("Node", "Node");
        assertThat(rows(first)).contains(edge, "'type':'Node'");
        assertThat(rows(after(first, links))).contains(edge).doesNotContain("'type':'Node'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiterString = " => ",
            textBlock =
                    """
                    from_year,to_year,rate\\n2000,2001,5\\n2001,2002,6
                    start,end\\n1,2\\n2,3
                    phone1,phone2\\na,b\\nc,d
                    1,2\\n2,1\\n3,1
                    Id,Label\\na,a\\nb,b\\nc,c\\nd,d\\ne,e\\nf,f\\ng,g\\nh,h\\ni,i\\nj,Jay
                    id,original_id\\n1,1\\n2,2
                    """)
    void rangesAndCopiesOfTheKeyAreNoEdges(String text) throws IOException {
        assertThat(propose(file("a.csv", text.translateEscapes())).schema().edges()).isEmpty();
    }

    @Test
    void tablesOfGephiAreNodesAndEdges() throws IOException {
        InputFile nodes = file("nodes.csv", "Id,Label\na,a\nb,b\nc,c\n");
        InputFile edges = file("edges.csv", "Source,Target,Id,Label\na,b,0,x\nb,c,1,y\nc,d,2,z\n");
        Proposal proposal = propose(nodes, edges);

        assertThat(proposal.schema().nodes()).hasSize(1);
        assertThat(proposal.schema().edges()).hasSize(1);
        assertThat(rows(proposal)).contains("'id':'a','label':'a'", "'from':'c','to':'d'");
        assertThat(propose(ref(edges, "Source", "")).schema().edges()).isEmpty();
    }

    @Test
    void firstLineWhoseValueRecursIsInDoubt() throws IOException {
        assertThat(propose(file("a.csv", "Ann,Bob,x\nBob,Cid,y\n")).problems())
                .extracting(RowProblem::kind)
                .contains(RowProblem.Kind.UNCLEAR_HEADER);
    }

    @Test
    void smallIntegersAreOfferedOnlyWithAFittingName() throws IOException {
        Proposal proposal =
                propose(
                        file("users.csv", "id\n1\n2\n"),
                        file("categories.csv", "id\n1\n2\n"),
                        file("depots.csv", "id\n4711\n9020\n"),
                        file(
                                "parts.csv",
                                "id,country_id,user_type_id,owner,cat_id,site_id\n7,1,1,1,1,4711\n8,2,2,2,2,9020\n"));
        assertThat(proposal.problems())
                .filteredOn(each -> each.kind() == RowProblem.Kind.POSSIBLE_REFERENCE)
                .map(each -> each.column() + each.examples())
                .containsExactly("owner[User]", "cat_id[Category]", "site_id[Depot]");
    }

    private InputFile races() throws IOException {
        return key(
                file("races.csv", "season,round,name\n1,2,a\n2,1,b\n1,1,c\n"), "season", "round");
    }

    @Test
    void compositeReferenceIsRememberedAndCanBeChosenLater() throws IOException {
        InputFile laps = file("laps.csv", "id,y,r\n5,1,2\n6,2,2\n7,1,\n8,1,NA\n");
        InputFile chosen = ref(laps, "y+r", "races");
        Proposal first = propose(races(), chosen);
        for (Proposal each :
                List.of(
                        first,
                        after(propose(races()), chosen),
                        after(propose(races(), laps), chosen))) {
            assertThat(rows(each))
                    .contains(
                            "'HasRace','from':5,'to':[1,2]",
                            "'season':2,'round':2",
                            "'id':7,'y':1");
            assertThat(each.tables().getLast().references())
                    .containsExactly(new ProposedTable.Reference("y+r", "HasRace", "Race", 2, 1));
            assertThat(each.losses()).isEmpty();
        }
        assertThat(rows(after(first, laps))).doesNotContain("delete", "'season'");
        assertThat(after(first, ref(laps, "y+r", "")).schema().edges()).isEmpty();
        assertThat(rows(after(first, file("laps.csv", "id,y,r\n5,2,1\n"))))
                .contains("'from':5,'to':[2,1]");
    }

    @Test
    void compositeEndsCanShareAColumn() throws IOException {
        InputFile teams =
                key(file("teams.csv", "league,code\na+b,c\na,b+c\na,d\n"), "league", "code");
        InputFile games =
                file("games.csv", "league,home,away,goals\na+b,c,c,1\na,b+c,b+c,2\na,b+c,d,3\n");
        InputFile chosen = ref(ref(games, "league+home", "teams"), "league+away", "teams");
        Proposal first = propose(teams, chosen);
        assertThat(first.problems()).isEmpty();
        assertThat(rows(after(first, games)))
                .contains("'from':['a','b+c'],'to':['a','d']")
                .doesNotContain("league")
                .hasLineCount(3);
        assertThat(rows(propose(teams, ends(chosen, "league+away", "league+home"))))
                .contains("'from':['a','d']");
    }

    @ParameterizedTest
    @CsvSource({
        "round+season,races,in that order",
        "id+season+round,races,must match its key",
        "season+nope,races,the columns are",
        "season+round,Other,name one of",
        "season+round,[Race],only a file or type",
        "season,races,a+b"
    })
    void compositeReferenceMustFitTheKey(String columns, String target, String message) {
        assertThatThrownBy(() ->
                        propose(
                                races(),
                                ref(file("laps.csv", "id,season,round\n5,1,2\n"), columns, target)))
                .hasMessageContaining(message);
    }

    @Test
    void listThatRepeatsANodeMakesOneEdge() throws IOException {
        Proposal first =
                propose(
                        file("tags.csv", "id\n1\n2\n3\n"),
                        file("posts.csv", "id,tag_ids\n7,\"{1,2,3,3}\"\n8,{1}\n"));
        assertThat(rows(first).lines().filter(line -> line.contains("HasTag"))).hasSize(4);
    }
}
