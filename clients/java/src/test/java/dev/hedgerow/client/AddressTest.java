package dev.hedgerow.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AddressTest {
    @TempDir Path home;

    @Test
    void environmentNamesTheServer() {
        var environment =
                Map.of(
                        "HEDGEROW_URL", "http://10.0.0.1:7/",
                        "HEDGEROW_TOKEN", "t\n",
                        "HOME", home.toString());

        Address address = Address.find(Address.AddressOptions.NONE, environment);

        assertThat(address.url()).hasToString("http://10.0.0.1:7");
        assertThat(address.token()).contains("t");
    }

    @Test
    void serverThatRunsHereIsFoundWithItsToken() throws IOException {
        Path data = running("1", "http://127.0.0.1:5", ProcessHandle.current().pid());
        Files.writeString(data.resolve("token"), "s3cret\n");

        Address address =
                Address.find(Address.AddressOptions.NONE, Map.of("HOME", home.toString()));

        assertThat(address.url()).hasToString("http://127.0.0.1:5");
        assertThat(address.token()).contains("s3cret");
    }

    @Test
    void fileOfADeadProcessIsIgnored() throws IOException {
        running("1", "http://127.0.0.1:5", Long.MAX_VALUE);

        Address address =
                Address.find(Address.AddressOptions.NONE, Map.of("HOME", home.toString()));

        assertThat(address.url()).isEqualTo(Address.DEFAULT_URL);
    }

    @Test
    void severalLocalServersNeedAnAddress() throws IOException {
        running("1", "http://127.0.0.1:5", ProcessHandle.current().pid());
        running("2", "http://127.0.0.1:6", ProcessHandle.current().parent().orElseThrow().pid());

        assertThatThrownBy(() ->
                        Address.find(Address.AddressOptions.NONE, Map.of("HOME", home.toString())))
                .hasMessageContaining("--url");
    }

    @Test
    void dataFolderNamesItsServer() throws IOException {
        running("1", "http://127.0.0.1:5", ProcessHandle.current().pid());
        Path data =
                running(
                        "2",
                        "http://127.0.0.1:6",
                        ProcessHandle.current().parent().orElseThrow().pid());
        var addressOptions =
                new Address.AddressOptions(Optional.empty(), Optional.empty(), Optional.of(data));

        Address address = Address.find(addressOptions, Map.of("HOME", home.toString()));

        assertThat(address.url()).hasToString("http://127.0.0.1:6");
    }

    @Test
    void dataDirectoryCannotChangeTheRegisteredAddress() throws IOException {
        Path data = running("1", "http://127.0.0.1:5", ProcessHandle.current().pid());
        Path file = data.resolve("server.json");
        Files.writeString(file, Files.readString(file).replace(":5", ":666"));

        assertThat(of(data).url()).hasToString("http://127.0.0.1:5");
    }

    @Test
    void unregisteredDirectoryHasNoServer() throws IOException {
        Path data = running("1", "http://127.0.0.1:5", ProcessHandle.current().pid());
        Path cloned = Files.createDirectory(home.resolve("cloned"));
        for (String text :
                List.of(Files.readString(data.resolve("server.json")), "null", "{}", "[")) {
            Files.writeString(cloned.resolve("server.json"), text);

            assertThatThrownBy(() -> of(cloned)).hasMessageContaining("No server is running");
        }
    }

    private Address of(Path data) {
        return Address.find(
                new Address.AddressOptions(Optional.empty(), Optional.empty(), Optional.of(data)),
                Map.of("HOME", home.toString()));
    }

    @Test
    void invalidUrlIsRefused() {
        var addressOptions =
                new Address.AddressOptions(
                        Optional.of("localhost:7420"), Optional.empty(), Optional.empty());

        assertThatThrownBy(() -> Address.find(addressOptions, Map.of()))
                .hasMessageContaining("expected http://HOST:PORT");
    }

    private Path running(String name, String url, long pid) throws IOException {
        Path data = Files.createDirectories(home.resolve("data" + name));
        String text =
                "{\"url\": \"%s\", \"data\": \"%s\", \"pid\": %d, \"startedAt\": \"x\"}"
                        .formatted(url, data, pid);
        Path servers = Files.createDirectories(home.resolve(".hedgerow/servers"));
        Files.writeString(servers.resolve(pid + ".json"), text);
        Files.writeString(data.resolve("server.json"), text);
        return data;
    }
}
