"""The version. It is not read from metadata, because two distributions contain this package."""

VERSION = "0.1.0"
