package dev.hedgerow.client;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The certificates that a client accepts.
 *
 * @param authorities a PEM file with authorities, whose certificates must have the host name of the
 *     URL; the public authorities of Java if empty
 * @param servers files with the certificates of servers on this machine, which are accepted for
 *     every host name. They are read for each connection, because servers replace them.
 */
public record TrustedCertificates(Optional<Path> authorities, List<Path> servers) {
    /** The public authorities of Java. */
    public static final TrustedCertificates PUBLIC =
            new TrustedCertificates(Optional.empty(), List.of());

    public TrustedCertificates {
        servers = List.copyOf(servers);
    }
}
