"""Builds the documentation as a site, and serves it. A broken link fails the build."""

import argparse
import contextlib
import functools
import http.server
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import yaml

import python_api
import rest_api

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[1]
SITE = ROOT / "target/site"
CODE = re.compile(r"(?ms)^```.*?^```|`[^`\n]*`")
RELATIVE_LINK = re.compile(r"]\((?![a-z]+:)([^)#\s]+)")
INDEX_ENTRY = re.compile(r"- \[(.+?)]\((.+?)\): (.+)")


def copy_linked(pages):
    """Copies the README and all that it leads to. The paths stay, so that links need no rewriting."""
    waiting = [ROOT / "README.md"]
    while waiting:
        file = waiting.pop()
        name = file.relative_to(ROOT)
        if (pages / name).exists():
            continue
        (pages / name).parent.mkdir(parents=True, exist_ok=True)
        if file.suffix != ".md":
            shutil.copy(file, pages / name)
            continue
        text = file.read_text("utf-8")
        for link in RELATIVE_LINK.findall(CODE.sub("", text)):
            target = (file.parent / link).resolve()
            if not target.is_file() or not target.is_relative_to(ROOT):
                sys.exit(f"hedgerow: {name} links to {link}, which is not a file in the repository: correct the link")
            waiting.append(target)
        (pages / name).write_text(unescape_bars(text), "utf-8")


def unescape_bars(text):
    """GitHub needs a backslash before a bar in the code of a table, and Python-Markdown would show it."""
    return re.sub(r"(?m)^\|.*", lambda row: CODE.sub(lambda code: code[0].replace("\\|", "|"), row[0]), text)


def read_index():
    """Returns the navigation and the sections of llms.txt, from the headings and lists of docs/README.md."""
    tabs = {"Home": [{"Hedgerow": "README.md"}, {"All pages": "docs/README.md"}]}
    sections = {"Home": ["README.md"]}
    for line in (ROOT / "docs/README.md").read_text("utf-8").splitlines():
        if line.startswith("## "):
            tab = line[3:]
            group = tabs[tab] = []
        elif line.startswith("### "):
            group = []
            tabs[tab].append({line[4:]: group})
        elif line.startswith("- "):
            if not (entry := INDEX_ENTRY.fullmatch(line)):
                sys.exit(f"hedgerow: docs/README.md has '{line}': write '- [Title](page.md): summary'")
            path = os.path.normpath("docs/" + entry[2])
            group.append({entry[1].replace("`", ""): path})
            sections.setdefault(tab, []).append({path: entry[3]})
    return tabs, sections


def build(url):
    shutil.rmtree(SITE, ignore_errors=True)
    pages = SITE / "pages"
    copy_linked(pages)
    for asset in "site.css", "favicon.svg":
        shutil.copy(HERE / asset, pages)
    tabs, sections = read_index()
    for tab, generated in ("Python API", python_api.pages(ROOT)), ("REST API", rest_api.pages(ROOT)):
        for title, path, text in generated:
            (pages / path).parent.mkdir(exist_ok=True)
            (pages / path).write_text(f"# {title}\n\n{text}\n", "utf-8")
            tabs.setdefault(tab, []).append({title: path})
            sections.setdefault(tab, []).append(path)

    config = yaml.safe_load((HERE / "config.yaml").read_text("utf-8"))
    config |= {"site_url": url, "nav": [{tab: entries} for tab, entries in tabs.items()]}
    config["plugins"]["llmstxt"]["sections"] = sections
    handler = config["plugins"]["mkdocstrings"]["handlers"]["python"]
    handler["paths"] = [str(ROOT / python_api.SOURCES)]
    handler["options"]["extensions"] = [python_api.__file__]
    (SITE / "mkdocs.yml").write_text(yaml.safe_dump(config, sort_keys=False), "utf-8")
    if subprocess.run([sys.executable, "-B", "-m", "zensical", "build", "--strict"], cwd=SITE).returncode:
        sys.exit("hedgerow: the site was not built: correct the problems above")
    # Angle brackets around an address are valid Markdown, but simple readers of llms.txt would keep them.
    llms = SITE / "html/llms.txt"
    llms.write_text(re.sub(r"]\(<(\S+)>\)", r"](\1)", llms.read_text("utf-8")), "utf-8")


class QuietHandler(http.server.SimpleHTTPRequestHandler):
    extensions_map = dict.fromkeys([".java", ".md", ".pg", ".py", ".txt", ".yaml"], "text/plain; charset=utf-8")

    def log_message(self, *_):
        pass


def serve(port):
    """Takes the port first, because llms.txt has absolute links."""
    handler = functools.partial(QuietHandler, directory=SITE / "html")
    try:
        server = http.server.ThreadingHTTPServer(("127.0.0.1", port), handler)
    except (OSError, OverflowError) as error:
        sys.exit(f"hedgerow: cannot listen on port {port} ({error}): choose another with --port")
    url = f"http://127.0.0.1:{server.server_port}/"
    build(url)
    print(f"hedgerow: the documentation is at {url} until Ctrl-C", flush=True)
    with contextlib.suppress(KeyboardInterrupt):
        server.serve_forever()


def main():
    parser = argparse.ArgumentParser(prog="./hedgerow docs", description=__doc__)
    where = parser.add_mutually_exclusive_group()
    where.add_argument("--port", type=int, default=7400, help="serve on this port of loopback; default: 7400")
    where.add_argument("--url", help="only build, for this public address, into target/site/html")
    options = parser.parse_args()
    if options.url is None:
        serve(options.port)
    else:
        build(options.url)
        print(SITE / "html")


if __name__ == "__main__":
    main()
