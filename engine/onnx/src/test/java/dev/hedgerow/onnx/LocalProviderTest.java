package dev.hedgerow.onnx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import com.sun.net.httpserver.HttpServer;
import dev.hedgerow.embeddings.Model;
import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.Models;
import dev.hedgerow.harness.SystemTier;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.ResourceAccount;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * A real model from the hub, or from the mirror in {@code HF_ENDPOINT}. The expected numbers are
 * every 64th element of the vectors that the Python packages {@code onnxruntime} and {@code
 * tokenizers} compute.
 */
@SystemTier
@Timeout(600)
final class LocalProviderTest {
    private static final String NAME = "Xenova/all-MiniLM-L6-v2";
    private static final String SENTENCE = "This is an example sentence";
    private static final URI NO_HUB = URI.create("http://127.0.0.1:1");
    @TempDir static Path downloads;
    private static Path files;
    @TempDir Path folder;

    @BeforeAll
    static void download() {
        URI hub =
                ModelSettings.baseUrl(
                        System.getenv().getOrDefault("HF_ENDPOINT", "https://huggingface.co"));
        var reports = new ArrayList<String>();
        try (Models models = models(NAME, hub, downloads)) {
            models.require(Optional.of(NAME)).prepare(reports::add);
        }
        assertThat(reports).isNotEmpty();
        files = downloads.resolve("Xenova+all-MiniLM-L6-v2+main+onnx+model.onnx");
    }

    private static Models models(String description, URI hub, Path directory) {
        return Models.of(
                ModelSettings.parse(List.of(description)), hub, directory, Environment.system());
    }

    private static float[] sample(Models models, String text, Model.Purpose purpose) {
        float[] vector =
                models.require(Optional.empty())
                        .embed(List.of(text), purpose, ResourceAccount.UNLIMITED)
                        .getFirst();
        assertThat(vector).hasSize(384);
        return new float[] {
            vector[0], vector[64], vector[128], vector[192], vector[256], vector[320]
        };
    }

    @Test
    void downloadedModelNeedsNoHubAndEqualsPython() {
        try (Models models = models(NAME, NO_HUB, downloads)) {
            assertThat(sample(models, SENTENCE, Model.Purpose.STORED_TEXT))
                    .containsExactly(
                            new float[] {
                                0.067657f, 0.141205f, 0.028001f, -0.031554f, -0.043186f, -0.016800f
                            },
                            within(1e-4f));
            assertThat(sample(models, "Größe: naïve 東京 🦔 café", Model.Purpose.QUERY))
                    .containsExactly(
                            new float[] {
                                0.077149f, 0.012747f, -0.036764f, 0.003977f, 0.006168f, 0.022642f
                            },
                            within(1e-4f));
            assertThat(sample(models, "hedge rows ".repeat(1_000), Model.Purpose.STORED_TEXT))
                    .containsExactly(
                            new float[] {
                                0.020624f, 0.013172f, -0.031190f, -0.013410f, -0.113277f, -0.053663f
                            },
                            within(1e-4f));
        }
    }

    @Test
    void directoryDeclaresPoolingAndPrompts() throws IOException {
        Files.createSymbolicLink(folder.resolve("onnx"), files.resolve("onnx"));
        Files.copy(files.resolve("tokenizer.json"), folder.resolve("tokenizer.json"));
        Files.writeString(
                folder.resolve("config_sentence_transformers.json"),
                "{\"prompts\": {\"query\": \"query: \"}}");
        Path pooling = Files.createDirectory(folder.resolve("1_Pooling")).resolve("config.json");
        Files.writeString(pooling, "{\"pooling_mode_max_tokens\": true}");
        try (Models models = models(folder.toString(), NO_HUB, downloads)) {
            assertThatThrownBy(() -> sample(models, SENTENCE, Model.Purpose.QUERY))
                    .hasMessageContaining("it needs 'max'");
            Files.writeString(
                    pooling,
                    "{\"pooling_mode_cls_token\": true, \"pooling_mode_mean_tokens\": false}");
            assertThat(sample(models, SENTENCE, Model.Purpose.QUERY))
                    .containsExactly(
                            new float[] {
                                0.019467f, -0.003858f, 0.041979f, -0.005962f, -0.001097f, -0.034610f
                            },
                            within(1e-4f));
        }
    }

    @Test
    void damagedFilesAreAnError() throws IOException {
        Files.writeString(folder.resolve("model.onnx"), "no network");
        Files.writeString(folder.resolve("tokenizer.json"), "no tokenizer");
        try (Models models = models(folder + ";file=model.onnx", NO_HUB, downloads)) {
            assertThatThrownBy(() -> sample(models, SENTENCE, Model.Purpose.QUERY))
                    .hasMessageContaining("cannot be loaded");
            Files.copy(
                    files.resolve("tokenizer.json"),
                    folder.resolve("tokenizer.json"),
                    StandardCopyOption.REPLACE_EXISTING);
            assertThatThrownBy(() -> sample(models, SENTENCE, Model.Purpose.QUERY))
                    .hasMessageContaining("ONNX Runtime cannot load it");
        }
    }

    @Test
    void downloadWithAWrongChecksumLeavesNothing() throws IOException {
        HttpServer hub =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        hub.createContext(
                "/",
                exchange -> {
                    try (exchange) {
                        if (exchange.getRequestURI().getPath().equals("/cdn")) {
                            exchange.sendResponseHeaders(200, 1);
                            exchange.getResponseBody().write('x');
                        } else {
                            exchange.getResponseHeaders().add("X-Linked-ETag", "0".repeat(64));
                            exchange.getResponseHeaders().add("Location", "/cdn");
                            exchange.sendResponseHeaders(302, -1);
                        }
                    }
                });
        hub.start();
        try (Models models =
                models(
                        NAME,
                        URI.create("http://127.0.0.1:" + hub.getAddress().getPort()),
                        folder)) {
            assertThatThrownBy(() -> sample(models, SENTENCE, Model.Purpose.QUERY))
                    .hasMessageContaining("wrong checksum");
            assertThat(folder).isEmptyDirectory();
        } finally {
            hub.stop(0);
        }
    }
}
