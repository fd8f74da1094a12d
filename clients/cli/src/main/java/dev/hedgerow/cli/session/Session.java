package dev.hedgerow.cli.session;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.hedgerow.cli.terminal.Styled;
import dev.hedgerow.cli.terminal.Table;
import dev.hedgerow.cli.terminal.Terminal;
import dev.hedgerow.cli.terminal.TextFormat;
import dev.hedgerow.client.Address;
import dev.hedgerow.client.ClientException;
import dev.hedgerow.client.HedgerowClient;
import dev.hedgerow.client.ManagedServer;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.Platform;
import dev.hedgerow.kernel.Reason;
import dev.hedgerow.kernel.ShellWords;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One run of the command: its options, the server it talks to, and where it prints. */
public final class Session {
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(10);

    private final Options options;
    private final Terminal terminal;
    private final Environment world;
    private final Map<String, String> environment;
    private @Nullable Address address;
    private @Nullable HedgerowClient server;
    private @Nullable ManagedServer managed;

    /** The URL of the saved login, once {@link #server} uses it. */
    private Optional<String> signedIn = Optional.empty();

    /** The login with which this command began. A later one of another user does not replace it. */
    private final AtomicReference<@Nullable SavedLogin> login = new AtomicReference<>();

    private final ReentrantLock renewal = new ReentrantLock();

    public Session(
            Options options,
            Terminal terminal,
            Environment world,
            Map<String, String> environment) {
        this.options = options;
        this.terminal = terminal;
        this.world = world;
        this.environment = environment;
    }

    public Terminal terminal() {
        return terminal;
    }

    public Environment environment() {
        return world;
    }

    /** A variable of the environment. */
    public Optional<String> variable(String name) {
        return Optional.ofNullable(environment.get(name));
    }

    /** The client for the server. The first call finds the server. */
    public HedgerowClient server() {
        HedgerowClient found = server;
        if (found == null) {
            found =
                    managed(Map.of())
                            .map(each -> each.client(Optional.empty()))
                            .orElseGet(this::connect);
            server = found;
        }
        return found;
    }

    private HedgerowClient connect() {
        HedgerowClient client = HedgerowClient.connect(address(), world, RETRY_TIMEOUT);
        signedIn = login();
        return signedIn.isPresent() ? client.withTokens(this::loginToken) : client;
    }

    private Optional<SavedLogin> savedLogin() {
        return Optional.ofNullable(
                login.updateAndGet(known ->
                        known == null
                                ? SavedLogin.read(SavedLogin.file(this)).orElse(null)
                                : known));
    }

    /** A valid token of the login. A provider can refuse a refresh token that was used twice. */
    private String loginToken() {
        renewal.lock();
        try {
            SavedLogin current =
                    savedLogin()
                            .orElseThrow()
                            .current(SavedLogin.file(this), world.clock().instant());
            login.set(current);
            return current.token();
        } finally {
            renewal.unlock();
        }
    }

    /** Whether {@link #server} acts as the person of {@code hedgerow auth login}. */
    public boolean isSignedIn() {
        return options.open.isEmpty() && login().isPresent() && Files.exists(SavedLogin.file(this));
    }

    /** A further client for the same server, which asks for its token at each request. */
    public HedgerowClient server(Supplier<String> tokens) {
        return HedgerowClient.connect(address(), world, RETRY_TIMEOUT).withTokens(tokens);
    }

    /** A server cannot tell an ended session from an unknown token, but this command can. */
    public Exception explained(Exception failure) {
        return signedIn.isPresent()
                        && failure instanceof ClientException e
                        && e.code().equals(Failure.UNAUTHENTICATED.code())
                        && !Reason.CREDENTIAL.in(e.context()).equals(Optional.of("password"))
                ? SavedLogin.ended(signedIn.get())
                : failure;
    }

    /**
     * The server of {@code hedgerow auth login}, unless the command names a token or another
     * server.
     */
    private Optional<String> login() {
        Address.AddressOptions wish = options.wish();
        if (wish.data().isPresent()
                || wish.token()
                        .or(() -> variable("HEDGEROW_TOKEN"))
                        .filter(text -> !text.isBlank())
                        .isPresent()) {
            return Optional.empty();
        }
        Optional<String> named =
                wish.url().or(() -> variable("HEDGEROW_URL")).filter(text -> !text.isBlank());
        return savedLogin()
                .map(SavedLogin::url)
                .filter(url ->
                        named.isEmpty() || Address.urls(named.get()).contains(Address.url(url)));
    }

    /**
     * The credential with which {@link #server} may read an origin for the user: a password, or
     * else the token of a login at exactly that origin's server.
     *
     * @throws HedgerowException FORBIDDEN if there is one, and the user has not let that server
     *     have it
     */
    public Optional<String> credentialFor(String origin, Optional<String> password) {
        Optional<String> signedInAt =
                savedLogin().map(SavedLogin::url).filter(url -> origin.startsWith(url + "/"));
        if (options.open.isEmpty() && password.or(() -> signedInAt).isPresent()) {
            ForwardedCredential forwarding = ForwardedCredential.of(this, origin);
            if (password.isPresent() || !signedInAt.equals(Optional.of(forwarding.server()))) {
                forwarding.require(
                        this, password.isPresent() ? "HEDGEROW_SOURCE_PASSWORD" : "your sign-in");
            }
        }
        return password.or(() -> signedInAt.map(_ -> loginToken()));
    }

    /** A client for a server that sends this token, or none. */
    public HedgerowClient connect(String url, Optional<String> token) {
        return HedgerowClient.connect(
                Address.find(
                                new Address.AddressOptions(
                                        Optional.of(url), Optional.empty(), Optional.empty()),
                                environment)
                        .withToken(token),
                world,
                RETRY_TIMEOUT);
    }

    Address address() {
        Address found = address;
        if (found == null) {
            Address.AddressOptions wish = options.wish();
            found =
                    Address.find(
                            new Address.AddressOptions(
                                    wish.url()
                                            .or(() ->
                                                    variable("HEDGEROW_URL").isPresent()
                                                            ? Optional.empty()
                                                            : login()),
                                    wish.token(),
                                    wish.data()),
                            environment);
            address = found;
        }
        return found;
    }

    /** The graph of commands that name none. */
    public CurrentGraph current() {
        return new CurrentGraph(
                environment,
                () -> options.open.map(this::absolute).orElseGet(() -> address().url().toString()));
    }

    public boolean json() {
        return options.json();
    }

    /** Prints the response as JSON or as text. */
    public <T> int answer(T value, Consumer<T> print) {
        if (json()) {
            lines(JsonOutput.MAPPER.writeValueAsString(value));
        } else {
            print.accept(value);
        }
        return 0;
    }

    /** Prints one line, whatever characters the text has. */
    public void print(String text) {
        terminal.out().println(text);
    }

    public void print(Styled text) {
        terminal.out().println(text);
    }

    /** Prints a document whose strings are quoted or escaped already, with its line breaks. */
    public void lines(String document) {
        terminal.out().lines(document);
    }

    /** Prints an empty line, and then one with the text. */
    public void paragraph(String text) {
        print("");
        print(text);
    }

    /** Whether a person reads the output, and can answer a question. */
    public boolean canAsk() {
        return terminal.live() && !json();
    }

    /** Asks a question. Returns the answer in lower case; empty at the end of the input. */
    public Optional<String> ask(String question) throws IOException {
        terminal.out().printf("%n%s ", question);
        terminal.out().flush();
        return Optional.ofNullable(
                        new BufferedReader(new InputStreamReader(terminal.in(), UTF_8)).readLine())
                .map(typed -> typed.strip().toLowerCase(Locale.ROOT));
    }

    /** Prints the table, or the sentence when it has no rows. */
    public void table(Table table, String nothing) {
        if (table.isEmpty()) {
            print(nothing);
        } else {
            table.print(terminal);
        }
    }

    /** Prints the warnings of a response on standard error. */
    public void warn(Optional<List<String>> warnings) {
        warnings.orElse(List.of())
                .forEach(each -> terminal().err().println("warning: " + TextFormat.plain(each)));
    }

    /** Says on standard error which servers have not confirmed a revocation. */
    public void warnOfUnconfirmed(Optional<List<String>> servers) {
        servers.ifPresent(names ->
                terminal()
                        .err()
                        .printf(
                                "Not confirmed by %s. The change takes effect there after token-cache-grace at the latest.%n",
                                String.join(", ", names)));
    }

    /** Says on standard error which cells are missing in a list. */
    public void warnOfSilent(Optional<List<String>> cells) {
        cells.ifPresent(names ->
                terminal()
                        .err()
                        .println(
                                "The list is incomplete: no answer from the cells "
                                        + String.join(", ", names)));
    }

    /**
     * The server of {@code --open}, which is held until {@link #release}.
     *
     * @param settings of the server; they count at the first call
     */
    public Optional<ManagedServer> managed(Map<String, String> settings) {
        if (managed == null && options.open.isPresent()) {
            if (!options.wish().equals(Address.AddressOptions.NONE)) {
                throw HedgerowException.of(
                        Failure.INVALID_REQUEST,
                        "--open cannot be combined with --url, --token or --data");
            }
            var fixed = new HashMap<>(settings);
            // another process may restart the server
            fixed.replaceAll((key, value) ->
                    key.matches(".*-(folders|locations?|drivers)") && !value.equals("none")
                            ? Stream.of(value.split(",", -1))
                                    .map(each -> each.contains("://") ? each : absolute(each))
                                    .collect(Collectors.joining(","))
                            : value);
            managed =
                    new ManagedServer(
                            Versions.launcher(),
                            Versions.own(),
                            Path.of(absolute(options.open.get())),
                            fixed,
                            world);
        }
        return Optional.ofNullable(managed);
    }

    /**
     * A command for the user that runs as printed, on the same server or directory.
     *
     * @see ShellWords#of
     */
    public String command(String literal, Object... arguments) {
        var server = new ArrayList<Object>();
        options.url.ifPresent(
                url -> server.addAll(List.of("--url", UsageErrors.withoutPasswords(url))));
        options.data.ifPresent(data -> server.addAll(List.of("--data", data)));
        options.open.ifPresent(open -> server.addAll(List.of("--open", absolute(open))));
        return ShellWords.of("hedgerow " + ShellWords.of(literal, arguments), server);
    }

    /** {@link #command} within a sentence. */
    public String quotedCommand(String literal, Object... arguments) {
        return ShellWords.inQuotes(command(literal, arguments));
    }

    /**
     * Whether {@code --open} names a directory without a database, which {@link #managed} would
     * create.
     */
    public boolean opensNewDirectory() {
        return options.open
                .filter(path -> ManagedServer.isNew(Path.of(absolute(path))))
                .isPresent();
    }

    /** The configuration of an agent passes through no shell, which would expand the tilde. */
    private String absolute(String path) {

        return Path.of(
                        path.startsWith("~/") || path.startsWith("~" + File.separator)
                                ? home() + path.substring(1)
                                : path)
                .toAbsolutePath()
                .normalize()
                .toString();
    }

    public Path home() {
        return Platform.home(environment);
    }

    /** Closes the client, and ends the hold of {@code --open}. */
    public void release() {
        if (server != null) {
            server.close();
        }
        if (managed != null) {
            managed.close();
        }
    }

    /** Whether {@code --open} was given. */
    public boolean opensDirectory() {
        return options.open.isPresent();
    }

    /** Whether {@code --url} was given. */
    public boolean namesServer() {
        return options.wish().url().isPresent();
    }
}
