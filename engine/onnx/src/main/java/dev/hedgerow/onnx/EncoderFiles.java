package dev.hedgerow.onnx;

import dev.hedgerow.embeddings.ModelSettings;
import dev.hedgerow.embeddings.ProviderFailure;
import dev.hedgerow.kernel.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A model in the directory layout of Sentence Transformers. The options of the operator override
 * its settings.
 *
 * @param tokenizer the content of {@code tokenizer.json}
 * @param pooling {@code mean}, {@code cls}, or what is not supported
 * @param maxTokens of a text, with the special ones
 */
record EncoderFiles(
        Path network,
        String tokenizer,
        String pooling,
        int maxTokens,
        String queryPrefix,
        String textPrefix) {
    static final String NETWORK = "onnx/model.onnx";
    static final String TOKENIZER = "tokenizer.json";
    private static final String MODULES = "modules.json";
    private static final String POOLING = "1_Pooling/config.json";
    private static final String LENGTH = "sentence_bert_config.json";
    private static final String PROMPTS = "config_sentence_transformers.json";

    /** The optional files. */
    static final List<String> SETTINGS = List.of(MODULES, POOLING, LENGTH, PROMPTS);

    /** Attention needs quadratic memory, so a longer context has to be asked for. */
    private static final int TOKENS_MAX = 512;

    static EncoderFiles read(Path directory, ModelSettings settings) throws IOException {
        String network = settings.option("file").orElse(NETWORK);
        for (String name : List.of(network, TOKENIZER)) {
            if (!Files.isRegularFile(directory.resolve(name))) {
                throw new ProviderFailure(Failure.WRONG_STATE, "its directory has no file " + name);
            }
        }
        JsonNode prompts = json(directory, PROMPTS).path("prompts");
        int trainedTokens = json(directory, LENGTH).path("max_seq_length").asInt(TOKENS_MAX);
        return new EncoderFiles(
                directory.resolve(network),
                Files.readString(directory.resolve(TOKENIZER)),
                pooling(directory, settings),
                settings.number("max-tokens").orElse(Math.min(trainedTokens, TOKENS_MAX)),
                settings.option("query-prefix").orElse(prompts.path("query").asString("")),
                settings.option("text-prefix")
                        .orElse(
                                prompts.path("document")
                                        .asString(prompts.path("passage").asString(""))));
    }

    private static String pooling(Path directory, ModelSettings settings) {
        for (JsonNode module : json(directory, MODULES)) {
            String type = module.path("type").asString("");
            if (!type.matches(".*\\.(Transformer|Pooling|Normalize)")) {
                return type;
            }
        }
        JsonNode declared = json(directory, POOLING);
        String modes =
                declared.properties().stream()
                        .filter(each ->
                                each.getKey().startsWith("pooling_mode_")
                                        && each.getValue().asBoolean(false))
                        .map(each -> each.getKey().replaceAll("pooling_mode_|_tokens?$", ""))
                        .collect(Collectors.joining(" and "));
        return settings.option("pooling")
                .orElse(modes.isEmpty() ? declared.path("pooling_mode").asString("mean") : modes);
    }

    private static JsonNode json(Path directory, String name) {
        Path file = directory.resolve(name);
        return Files.exists(file)
                ? JsonMapper.shared().readTree(file)
                : JsonMapper.shared().missingNode();
    }
}
