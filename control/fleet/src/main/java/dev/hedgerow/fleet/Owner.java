package dev.hedgerow.fleet;

import dev.hedgerow.fleet.registry.FieldLimits;

/** The owner of a graph in the fleet's registry. Its name is unique in the tenant. */
public record Owner(String tenant, String name) {
    public Owner {
        FieldLimits.text("a tenant", tenant);
        FieldLimits.text("an owner", name);
    }

    @Override
    public String toString() {
        return tenant + "/" + name;
    }
}
