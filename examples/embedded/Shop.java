import dev.hedgerow.database.Change;
import dev.hedgerow.database.Database;
import dev.hedgerow.database.DatabaseException;
import dev.hedgerow.database.MergeOutcome;
import dev.hedgerow.database.Row;
import dev.hedgerow.database.Search;
import dev.hedgerow.database.Session;
import java.nio.file.Path;
import java.util.Map;

/** Hedgerow in a program, without a server. docs/tutorial/embedded.md explains it. */
void main(String[] arguments) {
    try (Database db = Database.open(Path.of(arguments[0]))) {
        if (db.graphs().contains("shop")) {
            IO.println("The shop exists already: name a new directory");
            return;
        }
        Session main = db.createGraph("shop");
        main.run("CREATE CONSTRAINT FOR (p:Plant) REQUIRE p.name IS UNIQUE");
        main.run("CREATE FULLTEXT INDEX notes FOR (p:Plant) ON EACH [p.note]");

        String add = "CREATE (:Plant {name: $name, price: $price, note: $note})";
        main.run(add, Map.of("name", "Hazel", "price", 12, "note", "Nuts in autumn"));
        String before = main.head();
        try {
            main.run(add, Map.of("name", "Hazel", "price", 1, "note", ""));
        } catch (DatabaseException e) {
            IO.println("second Hazel: " + e.code());
        }

        Session spring = main.createBranch("spring");
        try (var tx = spring.begin()) {
            tx.run(add, Map.of("name", "Hawthorn", "price", 9, "note", "White flowers in May"));
            tx.run("MATCH (p:Plant {name: 'Hazel'}) SET p.price = 10");
            tx.commit();
        }
        list("main", main);
        list("spring", spring);
        for (Change change : spring.diff("main")) {
            if (change instanceof Change.Updated(var old, var now)) {
                IO.println("price: " + old.property("price") + " -> " + now.property("price"));
            }
        }

        if (main.merge("spring") instanceof MergeOutcome.Merged) {
            list("merged", main);
        }
        list("before", db.session("shop@" + before));

        for (var hit : main.search(Search.of("flowers", 3)).hits()) {
            IO.println("flowers: " + hit.entity().property("name"));
        }
    }
}

void list(String title, Session session) {
    for (Row row :
            session.run("MATCH (p:Plant) RETURN p.name AS name, p.price AS price ORDER BY name")) {
        IO.println(title + ": " + row.string("name") + " " + row.integer("price"));
    }
}
