"""Python client for Hedgerow, a fleet of typed, versioned property graphs with Cypher.

>>> import hedgerow
>>> db = hedgerow.connect()
>>> db.graph("flights").query("MATCH (a:Airport) RETURN count(*)").scalar()
3376
"""

from importlib import import_module as _import
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from . import aio as aio
    from ._api import *  # noqa: F403
else:
    # `open` starts the server first, and imports the rest of the package while it waits.
    from ._open import open as open

    def __getattr__(name):
        # `from . import models` asks here too, while the modules of the API are half imported.
        if name in ("aio", "models"):
            return _import(f".{name}", __name__)
        if name == "__all__" or not name.startswith("_"):
            api = _import("._api", __name__)
            globals().update({each: getattr(api, each) for each in ["__all__", *api.__all__]})
        if name not in globals():
            raise AttributeError(f"module {__name__!r} has no attribute {name!r}")
        return globals()[name]

    def __dir__():
        return __getattr__("__all__")
