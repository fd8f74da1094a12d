package dev.hedgerow.server.runtime;

import dev.hedgerow.cluster.Cluster;
import dev.hedgerow.cluster.ClusterSetup;
import dev.hedgerow.cluster.ServerCertificate;
import dev.hedgerow.kernel.Environment;
import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import dev.hedgerow.kernel.ShellWords;
import dev.hedgerow.server.runtime.ServerConfiguration.CertificateFiles;
import dev.hedgerow.server.runtime.ServerConfiguration.TlsOptions;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * The certificate of this server's ports. It is in files, which an administrator or the cluster
 * replaces while the server runs. New connections use the new one, and others continue.
 *
 * <p>A server that has just joined a cluster has no certificate until it can read the store. Until
 * then, connections fail.
 */
public final class ServerTls implements Supplier<SSLContext>, AutoCloseable {
    private static final Logger LOG = System.getLogger(ServerTls.class.getName());
    private static final Duration CHECKED = Duration.ofSeconds(10);

    private final CertificateFiles files;
    private final boolean isOfCluster;
    private final List<String> names;
    private final Environment environment;
    private volatile Used used;
    private String reported = "";
    private volatile boolean isClosed;

    private record Used(Optional<ServerCertificate> certificate, SSLContext context) {
        static Used of(ServerCertificate certificate) {
            return new Used(Optional.of(certificate), certificate.context());
        }
    }

    private ServerTls(
            CertificateFiles files,
            boolean isOfCluster,
            List<String> names,
            Environment environment) {
        this.files = files;
        this.isOfCluster = isOfCluster;
        this.names = names;
        this.environment = environment;
        used = isOfCluster ? ofEarlierStart() : Used.of(read());
    }

    /** The certificate of the cluster from the last start, until there is a new one. */
    private Used ofEarlierStart() {
        if (Files.exists(files.certificate())) {
            try {
                return Used.of(read());
            } catch (HedgerowException e) {
                LOG.log(Level.INFO, "Requesting a new certificate: {0}", e.getMessage());
            }
        }
        return new Used(Optional.empty(), withoutCertificate());
    }

    /**
     * Reads the certificate of a server that starts; empty if it uses no TLS.
     *
     * @throws HedgerowException INVALID_CONFIGURATION if the files cannot be used, or the server
     *     has neither files nor a cluster
     */
    public static Optional<ServerTls> of(
            ServerConfiguration configuration, Environment environment) {
        return configuration
                .listening()
                .tls()
                .map(options -> of(options, configuration, environment));
    }

    private static ServerTls of(
            TlsOptions options, ServerConfiguration configuration, Environment environment) {
        if (options.files().isPresent()) {
            return new ServerTls(options.files().get(), false, List.of(), environment);
        }
        Path data = configuration.data();
        if (!ClusterSetup.isMember(data) && configuration.cluster().join().isEmpty()) {
            throw HedgerowException.of(
                    Failure.INVALID_CONFIGURATION,
                    "--tls needs a certificate: set --tls-certificate and --tls-key, or run %s to create a certificate authority"
                            .formatted(ShellWords.cited("hedgerow cluster init --data", data)));
        }
        var names = new ArrayList<>(options.names());
        names.add(configuration.bind());
        configuration.cell().host().ifPresent(names::add);
        Path file = Cluster.forClients(data);
        return new ServerTls(new CertificateFiles(file, file), true, names, environment);
    }

    private static SSLContext withoutCertificate() {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[0], null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    private ServerCertificate read() {
        return ServerCertificate.read(files.certificate(), files.key());
    }

    /** The settings for a new connection. */
    @Override
    public SSLContext get() {
        return used.context();
    }

    /** The file with the certificate that clients see. */
    public Path certificate() {
        return files.certificate();
    }

    /** Gets a new certificate from the cluster, and looks for new ones from now on. */
    public void start(ServerRuntime runtime, MeterRegistry meters) {
        if (isOfCluster) {
            // also because its names may have changed
            runtime.certify(names);
            used = Used.of(read());
        }
        Gauge.builder("hedgerow.tls.certificate.left", this::secondsLeft)
                .description("Time until the certificate for clients expires")
                .baseUnit("seconds")
                .strongReference(true)
                .register(meters);
        environment
                .threads()
                .start(
                        "certificates",
                        () -> {
                            while (!isClosed) {
                                environment.clock().sleep(CHECKED);
                                check(() -> runtime.certify(names));
                            }
                        });
    }

    private long secondsLeft() {
        return used.certificate()
                .map(ServerCertificate::expires)
                .map(end -> Duration.between(environment.clock().instant(), end).toSeconds())
                .orElse(0L);
    }

    /**
     * Uses the certificate in the files, if it is a new one. If it cannot be used, for example
     * because only one of two files is written, the server continues with the one that it has.
     *
     * @param renewal gets a new one from the cluster
     */
    void check(Runnable renewal) {
        Instant now = environment.clock().instant();
        Optional<ServerCertificate> present = used.certificate();
        try {
            if (isOfCluster && present.filter(each -> !each.isDue(now)).isEmpty()) {
                renewal.run();
            }
            ServerCertificate read = read();
            if (!present.equals(Optional.of(read))) {
                used = Used.of(read);
                LOG.log(
                        Level.INFO,
                        "New connections use a certificate that is valid until {0}",
                        read.expires());
            }
            reported = "";
        } catch (HedgerowException e) {
            String message = String.valueOf(e.getMessage());
            if (!message.equals(reported)) {
                reported = message;
                LOG.log(
                        Level.WARNING,
                        "Keeping the current certificate, which is valid until {0}: {1}",
                        present.map(ServerCertificate::expires).orElse(now),
                        message);
            }
        }
    }

    @Override
    public void close() {
        isClosed = true;
    }
}
