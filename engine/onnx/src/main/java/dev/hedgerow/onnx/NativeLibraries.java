package dev.hedgerow.onnx;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import dev.hedgerow.embeddings.ProviderFailure;
import dev.hedgerow.kernel.Failure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Loads the native libraries of ONNX Runtime and of Hugging Face Tokenizers from their jars, once
 * for a process. They are copied to the server's own directory, because the temporary one is often
 * mounted {@code noexec}.
 */
final class NativeLibraries {
    private static final ReentrantLock LOCK = new ReentrantLock();

    @GuardedBy("LOCK")
    private static boolean isLoaded;

    private NativeLibraries() {}

    static void load(Path directory) throws IOException {
        LOCK.lock();
        try {
            if (!isLoaded) {
                extractAndLoad(directory.toAbsolutePath());
                isLoaded = true;
            }
        } finally {
            LOCK.unlock();
        }
    }

    @SuppressWarnings("restricted")
    @GuardedBy("LOCK")
    private static void extractAndLoad(Path directory) throws IOException {
        String system = System.getProperty("os.name").startsWith("Mac") ? "osx" : "linux";
        String processor = System.getProperty("os.arch");
        boolean isX64 = processor.equals("amd64") || processor.equals("x86_64");
        String onnx = "/ai/onnxruntime/native/%s-%s/".formatted(system, isX64 ? "x64" : processor);
        Files.createDirectories(directory);
        var _ = extract(onnx, "onnxruntime", directory);
        var _ = extract(onnx, "onnxruntime4j_jni", directory);
        System.setProperty("onnxruntime.native.path", directory.toString());
        String tokenizers =
                "/native/lib/%s-%s/cpu/".formatted(system, isX64 ? "x86_64" : processor);
        System.load(extract(tokenizers, "tokenizers", directory).toString());
    }

    private static Path extract(String resources, String library, Path directory)
            throws IOException {
        String name = System.mapLibraryName(library);
        try (InputStream content = NativeLibraries.class.getResourceAsStream(resources + name)) {
            if (content == null) {
                throw new ProviderFailure(
                        Failure.WRONG_STATE,
                        "local models do not run on this platform. Use an endpoint URL in the setting 'embedding-models'.");
            }
            Files.copy(content, directory.resolve(name), StandardCopyOption.REPLACE_EXISTING);
        }
        return directory.resolve(name);
    }
}
