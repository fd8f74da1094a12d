package dev.hedgerow.server.runtime;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.System.Logger.Level;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/**
 * The ports that a managed server had last, in the file {@code ports} of its directory. The next
 * start takes them again if they are free, so that drivers can reconnect. That of HTTP is not among
 * them: while the directory is closed, another user could listen there, and take over the console's
 * origin. The file is only a hint: a server starts although it is damaged or cannot be written.
 */
public final class KeptPorts {
    static final String FILE = "ports";

    private static final System.Logger LOG = System.getLogger(KeptPorts.class.getName());

    private final Optional<Path> file;
    private final Properties ports = new Properties();

    /**
     * @param directory empty for a server that is not managed, which keeps no ports
     */
    public KeptPorts(Optional<Path> directory) {
        file = directory.map(path -> path.resolve(FILE));
        if (file.filter(Files::exists).isPresent()) {
            try (InputStream input = Files.newInputStream(file.get())) {
                ports.load(input);
            } catch (IOException | IllegalArgumentException e) {
                LOG.log(
                        Level.WARNING,
                        "Cannot read the previously used ports, so they will change",
                        e);
            }
        }
    }

    /**
     * Returns the address to listen at.
     *
     * @param requested the value of the setting; only 0, which means any port, is replaced
     */
    public InetSocketAddress choose(ServerOption setting, String host, int requested) {
        String former = ports.getProperty(setting.key());
        if (requested == 0 && former != null) {
            try (var probe = new ServerSocket()) {
                var address = new InetSocketAddress(host, Integer.parseInt(former));
                probe.bind(address);
                return address;
            } catch (IOException | IllegalArgumentException e) {
                LOG.log(
                        Level.INFO,
                        "The previously used {0} {1} is not available: {2}",
                        setting.key(),
                        former,
                        e.getMessage());
            }
        }
        return new InetSocketAddress(host, requested);
    }

    /** Records the port that the server listens at. */
    public void keep(ServerOption setting, int port) {
        String text = Integer.toString(port);
        if (file.isPresent() && !text.equals(ports.setProperty(setting.key(), text))) {
            try (OutputStream output = Files.newOutputStream(file.get())) {
                ports.store(output, null);
            } catch (IOException e) {
                LOG.log(
                        Level.WARNING,
                        "Cannot save the ports, so they will change at the next start",
                        e);
            }
        }
    }
}
