import java.security.cert.CertificateFactory;

/** Adds the certificates of a PEM bundle to the trust store of the JDK that runs this program. */
void main(String... args) throws Exception {
    var file = Path.of(System.getProperty("java.home"), "lib", "security", "cacerts");
    char[] password = "changeit".toCharArray(); // the JDK's documented default
    var store = KeyStore.getInstance(file.toFile(), password);
    try (var bundle = Files.newInputStream(Path.of(args[0]))) {
        for (var certificate :
                CertificateFactory.getInstance("X.509").generateCertificates(bundle)) {
            if (store.getCertificateAlias(certificate) == null) {
                store.setCertificateEntry("system-" + store.size(), certificate);
            }
        }
    }
    // a new file, because the old one can be a hard link into a package cache
    var replacement = file.resolveSibling("cacerts.new");
    try (var out = Files.newOutputStream(replacement)) {
        store.store(out, password);
    }
    Files.move(replacement, file, StandardCopyOption.ATOMIC_MOVE);
}
