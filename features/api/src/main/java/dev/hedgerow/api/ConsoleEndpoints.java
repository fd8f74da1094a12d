package dev.hedgerow.api;

/** The console. All of its views are one page, which reads the path itself. */
public interface ConsoleEndpoints {

    /** A script, style, font or example, of the version that the page names. */
    Endpoint<NoParameters, String> CONSOLE_FILE =
            Endpoint.get("/assets/{version}/{file}", NoParameters.class, String.class)
                    .as("text/css")
                    .orAs("text/javascript", String.class)
                    .orAs("text/csv", String.class)
                    .orAs("text/plain", String.class)
                    .orAs("font/woff2", byte[].class)
                    .withoutToken();

    Endpoint<NoParameters, String> CONSOLE = page("/");
    Endpoint<NoParameters, String> CONSOLE_OPERATIONS = page("/operations");
    Endpoint<NoParameters, String> CONSOLE_OPERATION = page("/operations/{name}");
    Endpoint<NoParameters, String> CONSOLE_QUERIES = page("/queries");
    Endpoint<NoParameters, String> CONSOLE_FLEET = page("/fleet");
    Endpoint<NoParameters, String> CONSOLE_TABLES = page("/tables");
    Endpoint<NoParameters, String> CONSOLE_TABLE = page("/tables/{name}");
    Endpoint<NoParameters, String> CONSOLE_ACCESS = page("/access");
    Endpoint<NoParameters, String> CONSOLE_AUDIT = page("/audit");
    Endpoint<NoParameters, String> CONSOLE_BACKUPS = page("/backups");
    Endpoint<NoParameters, String> CONSOLE_GRAPH = page("/g/{name}");
    Endpoint<NoParameters, String> CONSOLE_VIEW = page("/g/{name}/{view}");
    Endpoint<NoParameters, String> CONSOLE_ITEM = page("/g/{name}/{view}/{type}");
    Endpoint<NoParameters, String> CONSOLE_NODE = page("/g/{name}/{view}/{type}/{key}");

    private static Endpoint<NoParameters, String> page(String path) {
        return Endpoint.get(path, NoParameters.class, String.class).as("text/html").withoutToken();
    }
}
