# Runs one server for clients on this machine: docker compose --file dist/compose.yaml up --wait
name: hedgerow

services:
  hedgerow:
    image: hedgerow
    # No registry has this image, and a stranger could publish its name.
    pull_policy: build
    build:
      context: ..
      dockerfile: dist/Dockerfile
    environment:
      # Tokens travel in plaintext, so the ports are published only on loopback.
      HEDGEROW_INSECURE: "true"
    ports:
      - 127.0.0.1:7420:7420
      - 127.0.0.1:7687:7687
    volumes:
      - data:/var/lib/hedgerow
    restart: unless-stopped
    stop_grace_period: 60s

volumes:
  data:
