# From the root of the repository: docker build --file dist/Dockerfile --tag hedgerow .
ARG BASE=debian:13-slim
ARG BUILD_BASE=python:3.15-slim-trixie

FROM $BUILD_BASE AS build
# With --build-arg ARCHIVE=dist/target/hedgerow-….tar.gz, the image has that archive, and nothing is compiled.
ARG ARCHIVE
RUN [ -n "$ARCHIVE" ] || { apt-get update && apt-get install --yes --no-install-recommends ca-certificates curl libatomic1; }
WORKDIR /source
COPY . .
RUN archive=${ARCHIVE:-$(./hedgerow package)} \
    && mkdir /opt/hedgerow \
    && tar -xzf "$archive" -C /opt/hedgerow --strip-components 1

FROM $BASE
COPY --from=build /opt/hedgerow /opt/hedgerow
RUN apt-get update && apt-get install --yes --no-install-recommends curl && rm -r /var/lib/apt/lists/* \
    && useradd --no-create-home --uid 7420 --home-dir /var/lib/hedgerow hedgerow \
    && install --directory --owner hedgerow --mode 700 /var/lib/hedgerow
# Kubernetes can tell only from a number that this is not root.
USER 7420
WORKDIR /var/lib/hedgerow
# Commands convert files in /tmp, which must be writable also under a read-only root.
VOLUME /var/lib/hedgerow /tmp
# A server that listens beyond loopback needs TLS or HEDGEROW_INSECURE=true; the operator has to choose.
ENV PATH=/opt/hedgerow/bin:$PATH HEDGEROW_DATA=/var/lib/hedgerow HEDGEROW_BIND=0.0.0.0
# Commands keep their class archive there, and not in the home, which is the data directory.
ENV XDG_CACHE_HOME=/tmp/cache
EXPOSE 7420 7421 7687
# server.json has the scheme and the port, however they were set. The check sends no token, so it need not verify the certificate.
HEALTHCHECK --interval=10s --timeout=5s --start-period=2m \
    CMD curl --fail --silent --show-error --insecure --noproxy '*' "$(grep -Eo 'https?://[^"]+' "$HEDGEROW_DATA/server.json")/readyz"
ENTRYPOINT ["hedgerow"]
CMD ["up"]
