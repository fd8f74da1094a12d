"""The pages of the Python reference: one for each public module, which mkdocstrings fills from the docstrings."""

import itertools
import re

import griffe

SOURCES = "clients/python/src"
FIRST = ["local", "client", "graph", "result", "draft", "transaction", "reviews", "memory"]
INTERNAL = {"AgentTokens", "ProgressBar"}
TITLES = {"local": "Open a directory", "stored": "Stored queries", "pytest_plugin": "Fixtures for pytest"}


class SphinxMarkup(griffe.Extension):
    """Reads the two forms of Sphinx that the client uses: roles, and `#:` comments above fields."""

    def on_instance(self, *, obj, agent, **_):
        if obj.is_attribute and not obj.docstring:
            above = map(str.strip, reversed(agent.code.splitlines()[: obj.lineno - 1]))
            comment = [line[3:] for line in itertools.takewhile(lambda line: line.startswith("#:"), above)]
            # Without a docstring, mkdocstrings would hide the field of a record.
            if comment or (obj.parent.is_class and "Attributes:" not in getattr(obj.parent.docstring, "value", "")):
                obj.docstring = griffe.Docstring(" ".join(reversed(comment)), parent=obj)
        if obj.docstring:
            obj.docstring.value = re.sub(r":(?:attr|class|exc|func|meth|mod):`~?", "`", obj.docstring.value)


def pages(root):
    """Yields the title, path and Markdown of each page."""
    package = griffe.load("hedgerow", search_paths=[root / SOURCES], try_relative_path=False)
    exported = [package["_api"][name].final_target for name in package["_api"].exports]
    others = sorted(name for name in package.modules if not name.startswith("_") and name not in FIRST)
    others.remove("aio")  # it repeats the other pages
    for name in FIRST + others:
        module = package.modules[name]
        # Classes such as Reviews are not exported, because only an attribute of a graph leads to them.
        shown = [
            member
            for member in module.members.values()
            if not (member.is_alias or member.is_private or member.is_attribute or member.name in INTERNAL)
            if member.is_class or member in exported or name == "pytest_plugin"
        ]
        if name == "local":
            shown.append(package["_open.open"])
        if shown:
            text = "\n\n".join(f"::: {each.path}" for each in sorted(shown, key=lambda each: each.is_class))
            if name == "graph":
                text += "\n    options: {inherited_members: true, show_bases: false, members_order: alphabetical}"
            yield TITLES.get(name, name.capitalize()), f"python/{name}.md", text
