package dev.hedgerow.egress;

import java.nio.file.Path;
import java.util.List;

/** The destinations that the operator of this node allows, and the cipher of their credentials. */
public record Egress(
        Secrets secrets,
        AllowedHosts webhookHosts,
        AllowedLocations sourceLocations,
        AllowedLocations exportLocations,
        Databases databases) {
    /**
     * What sources may use to read a database.
     *
     * @param drivers JAR files of JDBC drivers
     * @param parameters of JDBC URLs: {@code name} allows one, and {@code name=value} sets it
     */
    public record Databases(AllowedHosts hosts, List<Path> drivers, List<String> parameters) {}
}
