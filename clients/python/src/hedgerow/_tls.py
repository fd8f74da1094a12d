"""The certificates that a client accepts."""

from __future__ import annotations

import re
import ssl
from contextlib import suppress
from pathlib import Path
from typing import Any

from ._address import Address
from .errors import InvalidRequestError

_CERTIFICATE = re.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----")


class _NodeContext(ssl.SSLContext):
    """Accepts the certificates of servers on this machine, which are in their files.

    The files are read for each connection, because servers replace them.
    """

    files: tuple[Path, ...] = ()

    def wrap_socket(self, *args: Any, **options: Any) -> ssl.SSLSocket:
        """Begins a connection."""
        for file in self.files:
            with suppress(OSError, ssl.SSLError):
                if first := _CERTIFICATE.search(file.read_text("latin-1")):
                    self.load_verify_locations(cadata=first.group())
        return super().wrap_socket(*args, **options)


def context(address: Address) -> ssl.SSLContext | None:
    """The settings of the connections with TLS, if there are any."""
    if not any(url.startswith("https:") for url in address.urls):
        return None
    if address.ca:
        try:
            return ssl.create_default_context(cafile=address.ca)
        except OSError as error:
            raise InvalidRequestError(
                f"Cannot load the CA certificates in {address.ca} ({error})",
                code="invalid_request",
                fix="ca and HEDGEROW_CA must name a PEM file",
            ) from error
    if not address.certificates:
        return ssl.create_default_context()
    servers = _NodeContext(ssl.PROTOCOL_TLS_CLIENT)
    servers.files = address.certificates
    # the exact certificate is known, so it needs neither an authority nor a host name
    servers.check_hostname = False
    servers.verify_flags |= ssl.VERIFY_X509_PARTIAL_CHAIN
    return servers
