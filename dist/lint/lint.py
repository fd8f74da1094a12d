"""The part of `./hedgerow lint` that finds the files, and checks all but Java.

Every file of the clone is checked, unless .gitignore names its directory or exemptions.txt names
the file. Linters get all files, and type checkers those that are no tests.
"""

import argparse
import json
import os
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterator
from pathlib import Path

HERE = Path("dist/lint")
CONSOLE = Path("server/console")
TOOLS = ("ruff", "mypy", "oxlint", "tsc", "error-prone")
LANGUAGES = {
    "python": {".py", ".pyi", ".ipynb"},
    "typescript": {".ts", ".tsx", ".mts", ".cts", ".js", ".jsx", ".mjs", ".cjs"},
    "java": {".java"},
}
TEST = re.compile(r"^testing/|(^|/)(tests?/|test_[^/]*$|conftest\.py$)|\.test\.\w+$")
#: Error Prone accepts all Java tests of this commit.
CLEAN_COMMIT = "2547b6408b4ab5412b930dd5b79e3797273f0801"

#: The files that a tool leaves out, by the tool's name.
Exemptions = dict[str, set[Path]]


def language_of(file: Path) -> str | None:
    if not file.suffix:
        with file.open("rb") as content:
            return "python" if re.match(rb"#!.*python", content.readline(200)) else None
    return next((name for name, suffixes in LANGUAGES.items() if file.suffix in suffixes), None)


def all_files() -> Iterator[Path]:
    """Does not ask Git, because a tree of sources need not be a repository."""
    lines = Path(".gitignore").read_text("utf-8").splitlines()
    ignored = {".git", *(line[:-1] for line in lines if line.endswith("/"))}
    for directory, below, names in os.walk("."):
        is_virtual_environment = "pyvenv.cfg" in names
        below[:] = [] if is_virtual_environment else sorted(set(below) - ignored)
        yield from filter(Path.is_file, (Path(directory, name) for name in sorted(names)))


def read_exemptions() -> Exemptions:
    listing = HERE / "exemptions.txt"
    exemptions: Exemptions = {tool: set() for tool in TOOLS}
    for line in listing.read_text("utf-8").splitlines():
        if not line or line.startswith("#"):
            continue
        tool, _, name = line.partition(" ")
        if tool.partition("/")[0] not in TOOLS or not Path(name).is_file():
            sys.exit(
                f"hedgerow: a line of {listing} must be one of {', '.join(TOOLS)} and an existing"
                f" file, got '{line}': correct or remove it"
            )
        exemptions.setdefault(tool, set()).add(Path(name))
    return exemptions


def unchanged_java_tests() -> set[Path]:
    """The Java tests that are unchanged since CLEAN_COMMIT; none without Git or that commit."""

    def git(*words: str) -> set[str]:
        command = ["git", *words, "--name-only", "-z", CLEAN_COMMIT]
        return set(subprocess.check_output(command, stderr=subprocess.PIPE, text=True).split("\0"))

    try:
        unchanged = git("ls-tree", "-r") - git("diff", "--no-renames", "--relative")
    except (OSError, subprocess.CalledProcessError):
        return set()
    return {Path(name) for name in unchanged if "/src/test/java/" in name}


def without(files: list[Path], exempt: set[Path]) -> list[Path]:
    return [file for file in files if file not in exempt]


def sources(files: list[Path]) -> list[Path]:
    return [file for file in files if not TEST.search(file.as_posix())]


def passes(tool: str, *command: str | Path) -> bool:
    """Shows the output only of a command that fails."""
    result = subprocess.run(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    if result.returncode:
        output = result.stdout.decode(errors="replace")
        print(f"{output}hedgerow: {tool} failed", file=sys.stderr, flush=True)
    return not result.returncode


def import_root(file: Path) -> Path:
    return next(folder for folder in file.parents if not (folder / "__init__.py").exists())


def check_python(files: list[Path], exempt: Exemptions) -> list[bool]:
    python = [sys.executable, "-m"]
    results = [passes("Ruff", *python, "ruff", "check", *without(files, exempt["ruff"]))]
    # Scripts import their neighbours, and those of two directories may have the same name.
    programs = defaultdict(list)
    for file in without(sources(files), exempt["mypy"]):
        has_stub = file.suffix == ".py" and file.with_suffix(".pyi").exists()
        if file.suffix != ".ipynb" and not has_stub:
            programs[import_root(file)].append(file)
    return results + [passes("mypy", *python, "mypy", *each) for each in programs.values()]


def check_typescript(files: list[Path], exempt: Exemptions) -> list[bool]:
    programs = CONSOLE / "node_modules/.bin"
    # The project file is below the console, so that tsc finds the console's type packages.
    project = CONSOLE / "target/lint.tsconfig.json"
    settings = {
        "extends": "../tsconfig.json",
        "compilerOptions": {"checkJs": True},
        "include": [],
        "files": [str(file.absolute()) for file in without(sources(files), exempt["tsc"])],
    }
    project.parent.mkdir(exist_ok=True)
    project.write_text(json.dumps(settings), "utf-8")
    linted = without(files, exempt["oxlint"])
    return [
        passes("Oxlint", programs / "oxlint", "--deny-warnings", *linted),
        passes("tsc", programs / "tsc", "--project", project),
        # The client resolves its modules as Node.js does, and the console as a bundler does.
        passes("tsc", programs / "tsc", "--project", "clients/typescript"),
        passes("Prettier", "npm", "--prefix", CONSOLE, "run", "prettier", "--", "--check"),
    ]


def list_java(files: list[Path], exempt: Exemptions) -> list[bool]:
    """Lint.java reads this list, in a JVM that Maven starts."""
    listed = "".join(f"{file}\n" for file in without(files, exempt["error-prone"]))
    Path("target/lint-java.txt").write_text(listed, "utf-8")
    return []


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("languages", nargs="+", choices=LANGUAGES)
    parser.add_argument("--quick", action="store_true", help="leave out unchanged Java tests")
    options = parser.parse_args()
    os.chdir(Path(__file__).resolve().parents[2])
    exempt = read_exemptions()
    if options.quick:
        exempt["error-prone"] |= unchanged_java_tests()
    files = defaultdict(list)
    for file in all_files():
        files[language_of(file)].append(file)
    checks = {"java": list_java, "python": check_python, "typescript": check_typescript}
    results = [each for name in options.languages for each in checks[name](files[name], exempt)]
    sys.exit(0 if all(results) else 1)


if __name__ == "__main__":
    main()
