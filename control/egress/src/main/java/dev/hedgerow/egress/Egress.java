package dev.hedgerow.egress;

/** The destinations that the operator of this node allows, and the cipher of their credentials. */
public record Egress(
        Secrets secrets,
        AllowedHosts webhookHosts,
        AllowedLocations sourceLocations,
        AllowedLocations exportLocations) {}
