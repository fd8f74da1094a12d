package dev.hedgerow.api;

/** The server itself. */
public interface ServerEndpoints {

    /** Shows the versions of the server and its parts. */
    Endpoint<NoParameters, ServerStatus.Version> VERSION =
            Endpoint.get("/v1/version", NoParameters.class, ServerStatus.Version.class)
                    .withoutToken();

    /**
     * Fails only if the server needs a restart: after an I/O error of its log, or if its requests
     * make no progress.
     */
    Endpoint<NoParameters, ServerStatus.Health> HEALTH =
            Endpoint.get("/healthz", NoParameters.class, ServerStatus.Health.class).withoutToken();

    /** Succeeds while the server accepts requests. */
    Endpoint<NoParameters, ServerStatus.Health> READINESS =
            Endpoint.get("/readyz", NoParameters.class, ServerStatus.Health.class).withoutToken();

    /** Metrics in the text format of Prometheus. */
    Endpoint<NoParameters, String> METRICS =
            Endpoint.get("/metrics", NoParameters.class, String.class)
                    .as("text/plain")
                    .withoutToken();

    /** The OpenAPI document of all endpoints. */
    Endpoint<NoParameters, String> OPENAPI =
            Endpoint.get("/openapi.yaml", NoParameters.class, String.class)
                    .as("application/yaml")
                    .withoutToken();
}
