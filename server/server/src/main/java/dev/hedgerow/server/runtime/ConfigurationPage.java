package dev.hedgerow.server.runtime;

/** Generates the reference of the configuration from the settings. */
public final class ConfigurationPage {
    private ConfigurationPage() {}

    /** The content of {@code docs/reference/configuration.md}. */
    public static String markdown() {
        var page =
                new StringBuilder(
                        """
                        # Configuration of a server

                        `hedgerow config reference` generates this page.

                        A setting is a flag of `hedgerow up` (`--port 7420`), an environment variable (`HEDGEROW_PORT=7420`), or a line in
                        the file that `--config FILE` names (`port = 7420`).
                        Flags override the environment, and the environment overrides the file. If any setting is invalid, the server reports
                        all problems and does not start. `hedgerow config show` prints the effective values and their sources.

                        Durations (`ms`, `s`, `m`, `h`, `d`), sizes (`B`, `KiB`, `MiB`, `GiB`, `TiB`) and percentages (`%`) require their unit.

                        | setting | default | values | description |
                        |---|---|---|---|
                        """);
        for (ServerOption serverOption : ServerOption.values()) {
            page.append(
                    "| `%s` | `%s` | %s | %s |%n"
                            .formatted(
                                    serverOption.key(),
                                    serverOption.fallback(),
                                    serverOption.accepts(),
                                    serverOption.meaning()));
        }
        return page.append(
                        """

                        The launcher reads these variables:

                        | variable | default | description |
                        |---|---|---|
                        | `JAVA_HOME` | detected | The Java 25 installation. |
                        | `HEDGEROW_HEAP` | [a quarter of the memory](server.md#memory) | The Java heap of the server, such as `4g`, at least `64m`. The store (`store-memory`) and the JVM (about 90 MiB) need additional memory. Also applies to `import` and `load`, which use at least `256m`, and by default at most `1g`. |
                        | `HEDGEROW_JAVA_OPTS` | | Additional JVM options. |

                        Commands read these variables:

                        | variable | description |
                        |---|---|
                        | `HEDGEROW_URL` | The address of the server. Default: a server on this machine. |
                        | `HEDGEROW_TOKEN` | The access token. Default: the token in the data directory of that server. |
                        | `HEDGEROW_CA` | A PEM file with the CA certificates that the command trusts for TLS. Default: Java's trust store. Servers on this machine need none. |
                        | `HEDGEROW_GRAPH` | The graph that `.` refers to. Default: the graph of `hedgerow use`. |
                        | `NO_COLOR` | Disables bold and faint text. |
                        """)
                .toString();
    }
}
