package dev.hedgerow.egress;

import dev.hedgerow.kernel.Failure;
import dev.hedgerow.kernel.HedgerowException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;

/**
 * The hosts that a setting of the server allows. An entry without a port allows the default port of
 * each protocol. A name whose address is not a public one is allowed only if that address is an
 * entry too.
 */
public final class AllowedHosts {
    private final String setting;
    private final List<URI> entries;

    /**
     * @param setting the name of the setting, for errors
     * @throws IllegalArgumentException for an entry that is not {@code HOST} or {@code HOST:PORT}
     */
    public AllowedHosts(String setting, List<String> entries) {
        this.setting = setting;
        this.entries = entries.stream().map(AllowedHosts::entry).toList();
    }

    /**
     * Allows exactly the host of a URL that the operator has named in a request, whatever its
     * addresses are.
     */
    public AllowedHosts only(URI url) throws UnknownHostException {
        var all = new ArrayList<>(List.of(url.getRawAuthority()));
        for (InetAddress address : InetAddress.getAllByName(url.getHost())) {
            all.add(
                    address instanceof Inet6Address
                            ? "[" + address.getHostAddress() + "]"
                            : address.getHostAddress());
        }
        return new AllowedHosts(setting, all);
    }

    private static URI entry(String text) {
        try {
            var entry = new URI("//" + text);
            if (entry.getHost() != null
                    && entry.getUserInfo() == null
                    && text.equals(entry.getRawAuthority())) {
                return entry;
            }
        } catch (URISyntaxException _) {
            // The error below covers this case.
        }
        throw new IllegalArgumentException("'%s' is not HOST or HOST:PORT".formatted(text));
    }

    /**
     * The address to connect to. Connect to it and not to the name, which can resolve differently
     * the next time (DNS rebinding). It blocks while the name is resolved.
     *
     * @param port negative for {@code defaultPort}
     * @throws HedgerowException FORBIDDEN
     */
    public InetSocketAddress resolve(String host, int port, int defaultPort)
            throws UnknownHostException {
        int actual = port < 0 ? defaultPort : port;
        if (entries.stream()
                .noneMatch(each ->
                        each.getHost().equalsIgnoreCase(host)
                                && actual == (each.getPort() < 0 ? defaultPort : each.getPort()))) {
            throw HedgerowException.of(
                    Failure.FORBIDDEN,
                    "The server may not connect to %.255s:%d. Its operator can allow hosts with the setting %s."
                            .formatted(host, actual, setting));
        }
        for (InetAddress address : InetAddress.getAllByName(host)) {
            if (isPublic(address)
                    || entries.stream().anyMatch(each -> isLiteralOf(each.getHost(), address))) {
                return new InetSocketAddress(address, actual);
            }
        }
        throw HedgerowException.of(
                Failure.FORBIDDEN,
                "The server may not connect to %s, because its address is not public. Its operator can add that address to the setting %s."
                        .formatted(host, setting));
    }

    /** Resolves the host and port of an HTTP or HTTPS URL. */
    public InetSocketAddress resolve(URI url) throws UnknownHostException {
        return resolve(url.getHost(), url.getPort(), url.getScheme().equals("https") ? 443 : 80);
    }

    /** Whether the setting permits {@link #resolve}, as far as the name can be resolved now. */
    public boolean allows(String host, int port, int defaultPort) {
        try {
            var _ = resolve(host, port, defaultPort);
            return true;
        } catch (UnknownHostException _) {
            return true;
        } catch (HedgerowException _) {
            return false;
        }
    }

    private static boolean isLiteralOf(String host, InetAddress address) {
        try {
            return InetAddress.ofLiteral(host).equals(address);
        } catch (IllegalArgumentException _) {
            return false;
        }
    }

    /**
     * Classifies an address by the special-purpose registries of RFC 6890. Of IPv6, only global
     * unicast that embeds no IPv4 address is public.
     */
    static boolean isPublic(InetAddress address) {
        byte[] bytes = address.getAddress();
        int first = bytes[0] & 0xFF;
        int second = bytes[1] & 0xFF;
        if (bytes.length > 4) {
            boolean isTunnel =
                    first == 0x20
                            && (second == 2 || (second == 1 && bytes[2] == 0 && bytes[3] == 0));
            return first >>> 5 == 1 && !isTunnel;
        }
        boolean isReserved =
                first == 0
                        || first >= 224
                        || (first == 100 && second >>> 6 == 1)
                        || (first == 198 && second >>> 1 == 9)
                        || (first == 192 && second == 0 && bytes[2] == 0);
        return !(isReserved
                || address.isLoopbackAddress()
                || address.isLinkLocalAddress()
                || address.isSiteLocalAddress());
    }
}
