import org.neo4j.dbms.api.DatabaseManagementServiceBuilder;

/** Runs Neo4j Community in the directory of the argument, until the input ends. */
void main(String[] arguments) throws IOException {
    Path home = Path.of(arguments[0]);
    var _ =
            new DatabaseManagementServiceBuilder(home)
                    .loadPropertiesFromFile(home.resolve("neo4j.conf"))
                    .build();
    IO.println("Started.");
    var _ = System.in.read();
    Runtime.getRuntime().halt(0);
}
