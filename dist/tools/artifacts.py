"""Writes the archive, the wheels, the SBOM and their checksums (docs/internals/clients.md).

They are for this kind of machine, from the built distribution and the JDK of JAVA_HOME. Windows
gets only wheels, and runs this script without `package`. Entries are sorted, and have fixed times
and modes. For pip's build from source, it writes one wheel with the content of all.
"""

import argparse
import base64
import gzip
import hashlib
import io
import json
import os
import platform
import re
import shutil
import struct
import subprocess
import sys
import tarfile
import tempfile
import zipfile
from collections.abc import Iterable
from datetime import datetime
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
POM = (ROOT / "pom.xml").read_text("utf-8")
VERSION = re.findall(r"^  <version>(.*)</version>", POM, re.MULTILINE)[0]
TIME = datetime.fromisoformat(re.findall(r"outputTimestamp>(.*)<", POM)[0])
# PyPI rejects local versions, so no third-party package can satisfy a dependency on ours.
WHEEL_VERSION = VERSION.replace("-SNAPSHOT", "+snapshot")
CLIENT_VERSION = "clients/python/src/hedgerow/_version.py"
SUMMARY = "Summary: A graph database with branches"
#: PyPI's limit.
WHEEL_BYTES_MAX = 100_000_000

ONNX = re.compile(r"lib/(hedgerow-onnx|onnxruntime-.*|tokenizers-.*)\.jar")
EC2 = re.compile(r"lib/(hedgerow-ec2|ec2-.*)\.jar")
NATIVE = re.compile(r".*\.(so|a|dylib|jnilib|dll)")
#: Native libraries that no supported machine loads. The TLS of the JDK replaces tcnative.
UNSUPPORTED = re.compile(r"(?i)musl|android|freebsd|sunos|tcnative|(darwin|mac|osx).*x86")
#: Debug symbols, and all of the tokenizers but their JNI binding.
UNUSED = {
    "onnxruntime-": re.compile(r".*\.dSYM/"),
    "tokenizers-": re.compile(r"(?!native/lib/(linux|osx)-|.*/jni/(TokenizersLibrary|CharSpan)\.)"),
}
#: java.se, because libraries load classes by reflection, which jdeps cannot see. Then what we and
#: libraries use of the JDK itself, the character sets of imports, and jcmd and JFR for operators.
MODULES = (
    "java.se,jdk.unsupported,jdk.management,jdk.net,jdk.httpserver,jdk.zipfs,jdk.security.auth,"
    "jdk.incubator.vector,jdk.charsets,jdk.jcmd,jdk.jfr"
)

MACHINE = f"{platform.system().lower()}-{platform.machine().lower()}"
IS_WINDOWS = sys.platform == "win32"
#: The tag of the wheels, and the names of the native libraries. RocksDB needs GLIBCXX_3.4.22 and
#: CXXABI_1.3.11, which manylinux promises from 2_27 on. ONNX Runtime needs that glibc.
PLATFORMS = {
    "linux-x86_64": ("manylinux_2_27_x86_64", r"(linux64|x86_64|amd64|x64).*\.so$"),
    "linux-aarch64": ("manylinux_2_27_aarch64", r"linux.*(aarch.?64|arm64)"),
    "darwin-arm64": ("macosx_14_0_arm64", r"osx|darwin|mac"),
    "windows-amd64": ("win_amd64", r"(win64|x86_64|amd64|x64).*\.dll$"),
}

#: The content of files, and whether they are executable, by their paths.
Files = dict[str, tuple[bytes, bool]]


def read(folder: Path, prefix: str = "") -> Files:
    """Follows links, which wheels cannot have."""
    return {
        prefix + file.relative_to(folder).as_posix(): (
            file.read_bytes(),
            bool(file.stat().st_mode & 0o100),
        )
        for file in folder.rglob("*")
        if file.is_file()
    }


def run(*command: object) -> None:
    subprocess.run(list(map(str, command)), stdout=sys.stderr, check=True)


def java_runtime(staging: Path, linked: Path | None) -> Files:
    runtime = staging / "runtime"
    if linked:
        shutil.copytree(linked, runtime)
    else:
        # The output of jlink 25 depends on the order of Set.of, which is random except in a JVM
        # that records a cache.
        own = ["-J-XX:AOTMode=record", f"-J-XX:AOTConfiguration={staging / 'unused'}"]
        own += ["-J-Xlog:disable", "-J-XX:TieredStopAtLevel=1"]
        options = ["--add-modules", MODULES, "--no-header-files", "--no-man-pages"]
        # Every start reads java.base, and train.py patches it.
        options.append(r"--compress=zip-6:filter=regex:/(?!java\.base/).*")
        run(Path(os.environ["JAVA_HOME"], "bin/jlink"), *own, *options, "--output", runtime)
    if IS_WINDOWS:
        java = runtime / "bin/java.exe"
        java.write_bytes(with_utf8_code_page(java.read_bytes()))
    # The class archives of the JDK, for commands and for a server. Unlike those that build on them,
    # they are reproducible.
    run(runtime / "bin/java", "-Xshare:dump")
    run(runtime / "bin/java", "-XX:+UseCompactObjectHeaders", "-Xshare:dump")
    return read(runtime, "runtime/")


def with_utf8_code_page(executable: bytes) -> bytes:
    """The JVM and RocksDB use the ANSI code page (docs/internals/clients.md).

    In the manifest, the setting takes the place of those for displays, so no offset changes.
    """
    setting = (
        b'<activeCodePage xmlns="http://schemas.microsoft.com/SMI/2019/WindowsSettings">'
        b"UTF-8</activeCodePage>"
    )
    displays = re.search(rb"(?s)<dpi1:dpiAware>.*</dpi2:dpiAwareness>", executable)
    if not displays or len(displays[0]) < len(setting):
        sys.exit("hedgerow: the manifest of java.exe has changed: adapt artifacts.py")
    changed = bytearray(executable.replace(displays[0], setting.ljust(len(displays[0]))))
    # The vendor's signature no longer fits. This is its entry in the data directory of PE32+.
    entry = struct.unpack_from("<I", changed, 0x3C)[0] + 168
    signature, _ = struct.unpack_from("<II", changed, entry)
    struct.pack_into("<II", changed, entry, 0, 0)
    return bytes(changed[: signature or None])


def write_archive(output: Path, name: str, files: Files) -> Path:
    archive = output / f"{name}.tar.gz"
    with (
        gzip.GzipFile(archive, "wb", compresslevel=6, mtime=0) as compressed,
        tarfile.open(fileobj=compressed, mode="w") as tar,
    ):
        for path, (content, is_executable) in sorted(files.items()):
            entry = tarfile.TarInfo(f"{name}/{path}")
            entry.size, entry.mtime = len(content), int(TIME.timestamp())
            entry.mode = 0o755 if is_executable else 0o644
            tar.addfile(entry, io.BytesIO(content))
    return archive


def zipped(files: Iterable[tuple[str, tuple[bytes, bool]]]) -> bytes:
    buffer = io.BytesIO()
    with zipfile.ZipFile(buffer, "w") as archive:
        for path, (content, is_executable) in files:
            entry = zipfile.ZipInfo(path, TIME.timetuple()[:6])
            entry.external_attr = (0o100755 if is_executable else 0o100644) << 16
            archive.writestr(entry, content, zipfile.ZIP_DEFLATED)
    return buffer.getvalue()


def is_needed(jar: str, entry: str) -> bool:
    if any(jar.startswith(f"lib/{name}") and unused.match(entry) for name, unused in UNUSED.items()):
        return False
    if not NATIVE.fullmatch(entry):
        return True
    return bool(re.search(PLATFORMS[MACHINE][1], entry, re.I)) and not UNSUPPORTED.search(entry)


def for_this_machine(files: Files) -> Files:
    """Drops the native libraries of other machines from all jars."""
    result = dict(files)
    for path in filter(lambda each: each.endswith(".jar"), files):
        with zipfile.ZipFile(io.BytesIO(files[path][0])) as jar:
            kept = [name for name in jar.namelist() if is_needed(path, name)]
            if kept != jar.namelist():
                result[path] = (zipped((name, (jar.read(name), False)) for name in kept), False)
    return result


def with_rocksdb_unpacked(files: Files) -> Files:
    """Takes RocksDB's library out of its jar, so that no data directory needs a copy."""
    (path,) = [each for each in files if each.startswith("lib/rocksdbjni-")]
    with zipfile.ZipFile(io.BytesIO(files[path][0])) as jar:
        (library,) = filter(NATIVE.fullmatch, jar.namelist())
        rest = zipped((name, (jar.read(name), False)) for name in jar.namelist() if name != library)
        # the name that System.loadLibrary looks for
        file = library.removeprefix("lib") if IS_WINDOWS else library.replace(".jnilib", ".dylib")
        return files | {path: (rest, False), f"lib/native/{file}": (jar.read(library), True)}


def trained_cache(staging: Path, installed: Files) -> Files:
    """Runs `train.py` on what the wheels install."""
    home = staging / "hedgerow_server"
    for path, (content, is_executable) in installed.items():
        (home / path).parent.mkdir(parents=True, exist_ok=True)
        (home / path).write_bytes(content)
        (home / path).chmod(0o755 if is_executable else 0o644)
    # a wheel of pure Python can be imported as it is
    client = next((staging / "wheels").glob("hedgerow_client-*.whl"))
    command = [sys.executable, "-B", str(ROOT / "dist/tools/train.py"), str(home)]
    environment = os.environ | {"PYTHONPATH": f"{client}{os.pathsep}{staging}"}
    subprocess.run(command, env=environment, stdout=sys.stderr, check=True)
    return read(home / "cache", "cache/")


def dist_info(name: str, version: str, metadata: list[str], entry_points: str = "") -> Files:
    """The directory that describes a wheel, without its RECORD."""
    tag, _ = PLATFORMS[MACHINE]
    head = ["Metadata-Version: 2.4", f"Name: {name}", f"Version: {version}"]
    texts = {
        "METADATA": [*head, "Requires-Python: >=3.14", *metadata],
        "WHEEL": ["Wheel-Version: 1.0", "Root-Is-Purelib: false", f"Tag: py3-none-{tag}"],
    }
    if name == "hedgerow":
        command = ["[console_scripts]", "hedgerow = hedgerow_server:main"]
        texts["entry_points.txt"] = [*command, *entry_points.splitlines()]
    directory = f"{name.replace('-', '_')}-{version}.dist-info"
    return {
        f"{directory}/{file}": ("\n".join([*lines, ""]).encode(), False)
        for file, lines in texts.items()
    }


def in_package(files: Files) -> Files:
    """All wheels install into the package `hedgerow_server`, which so becomes a distribution."""
    return {f"hedgerow_server/{path}": file for path, file in files.items()}


def write_wheel(folder: Path, name: str, files: Files, metadata: list[str]) -> None:
    wheel = zip_wheel(folder, in_package(files), dist_info(name, WHEEL_VERSION, metadata))
    if (size := wheel.stat().st_size) > WHEEL_BYTES_MAX:
        sys.exit(f"hedgerow: the wheel {name} has {size:,} bytes, above PyPI's limit")


def zip_wheel(folder: Path, files: Files, info: Files) -> Path:
    stem, _, _ = next(iter(info)).partition(".dist-info/")
    entries = [*sorted(files.items()), *info.items()]
    record = ""
    for path, (content, _) in entries:
        digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).rstrip(b"=")
        record += f"{path},sha256={digest.decode()},{len(content)}\n"
    path = f"{stem}.dist-info/RECORD"
    folder.mkdir(exist_ok=True)
    wheel = folder / f"{stem}-py3-none-{PLATFORMS[MACHINE][0]}.whl"
    wheel.write_bytes(zipped([*entries, (path, (f"{record}{path},,\n".encode(), False))]))
    return wheel


def parts_of_wheels(folder: Path, server: Files, runtime: Files) -> tuple[Files, Files, Files]:
    """The server with its command, the AOT cache, and ONNX. The folder has the client's wheel."""
    if not (folder / f"hedgerow_client-{WHEEL_VERSION}-py3-none-any.whl").exists():
        sys.exit(f"hedgerow: set VERSION in {CLIENT_VERSION} to {WHEEL_VERSION}")
    onnx = {path: file for path, file in server.items() if ONNX.fullmatch(path)}
    own = {
        path: file
        for path, file in server.items()
        if re.match(r"bin/|lib/|examples/|LICENSE|NOTICE", path)
        and not (path in onnx or EC2.fullmatch(path))
    }
    own = with_rocksdb_unpacked(own)
    own["__init__.py"] = ((ROOT / "dist/src/hedgerow_server.py").read_bytes(), False)
    if IS_WINDOWS:
        del own["bin/hedgerow"]
        own["windows.py"] = ((ROOT / "dist/src/windows.py").read_bytes(), False)
    return own, trained_cache(folder.parent, own | runtime), onnx


def one_wheel_info(entry_points: str = "") -> Files:
    """The version names the commit, or pip would take a newer commit for the installed one."""
    version = WHEEL_VERSION
    if (ROOT / ".git").exists() and shutil.which("git"):
        head = ["git", "-C", str(ROOT), "rev-parse", "--verify", "--quiet", "HEAD"]
        if commit := subprocess.run(head, capture_output=True, text=True).stdout[:12]:
            version += f"{'.' if '+' in version else '+'}g{commit}"
    metadata = [
        f"{SUMMARY}: the client, the server, the command and their Java",
        "License-Expression: Apache-2.0 AND MIT AND GPL-2.0-only WITH Classpath-exception-2.0",
        # An extra can only add other packages, so the wheel always contains the embeddings.
        "Provides-Extra: embeddings",
    ]
    return dist_info("hedgerow", version, metadata, entry_points)


def write_one_wheel(output: Path, folder: Path, server: Files, runtime: Files) -> Path:
    """Writes all parts as one wheel, because pip would look for any other wheel on PyPI."""
    own, cache, onnx = parts_of_wheels(folder, server, runtime)
    files = in_package(own | runtime | cache | onnx)
    with zipfile.ZipFile(next(folder.glob("hedgerow_client-*.whl"))) as client:
        names = [name for name in client.namelist() if name.startswith("hedgerow/")]
        files |= {name: (client.read(name), False) for name in names}
        entry_points = client.read(f"hedgerow_client-{WHEEL_VERSION}.dist-info/entry_points.txt")
    return zip_wheel(output, files, one_wheel_info(entry_points.decode()))


def write_wheels(folder: Path, server: Files, runtime: Files) -> None:
    own, cache, onnx = parts_of_wheels(folder, server, runtime)
    metadata = [
        f"{SUMMARY}: the server and the command",
        "License-Expression: Apache-2.0",
        f"Requires-Dist: hedgerow-client=={WHEEL_VERSION}",
        f"Requires-Dist: hedgerow-runtime=={WHEEL_VERSION}",
        f"Requires-Dist: hedgerow-cache=={WHEEL_VERSION}",
    ]
    extra = [
        "Provides-Extra: embeddings",
        f'Requires-Dist: hedgerow-embeddings=={WHEEL_VERSION}; extra == "embeddings"',
    ]
    write_wheel(folder, "hedgerow", own, metadata if IS_WINDOWS else metadata + extra)
    metadata = [
        "Summary: The Java runtime of Hedgerow",
        "License-Expression: GPL-2.0-only WITH Classpath-exception-2.0",
    ]
    write_wheel(folder, "hedgerow-runtime", runtime, metadata)
    metadata = [
        "Summary: Loaded classes for a quick start of Hedgerow",
        "License-Expression: Apache-2.0 AND GPL-2.0-only WITH Classpath-exception-2.0",
    ]
    write_wheel(folder, "hedgerow-cache", cache, metadata)
    if IS_WINDOWS or not onnx:
        return
    metadata = [
        "Summary: ONNX Runtime and tokenizers for the embedding models of Hedgerow",
        "License-Expression: Apache-2.0 AND MIT",
    ]
    write_wheel(folder / "embeddings", "hedgerow-embeddings", onnx, metadata)


def write_sbom(file: Path, runtime: Files) -> None:
    """Adds the runtime and the packages in the console to the jars that Maven has listed."""
    sbom = json.loads((ROOT / "dist/target/bom.json").read_bytes())
    java = re.findall(r'JAVA_VERSION="(.*)"', runtime["runtime/release"][0].decode())[0]
    more = {("generic", "openjdk", java): "GPL-2.0-only WITH Classpath-exception-2.0"}
    lock = json.loads((ROOT / "server/console/package-lock.json").read_bytes())
    for path, package in lock["packages"].items():
        if path and not package.get("dev"):
            name = path.rpartition("node_modules/")[2]
            more["npm", name, package["version"]] = package["license"]
    for (kind, name, version), licence in sorted(more.items()):
        sbom["components"].append(
            {
                "type": "library" if kind == "npm" else "platform",
                "name": name,
                "version": version,
                "purl": f"pkg:{kind}/{name.replace('@', '%40')}@{version}",
                "licenses": [{"expression": licence}],
            }
        )
    file.write_text(json.dumps(sbom, indent=1) + "\n", "utf-8")


def require_supported_machine() -> None:
    if MACHINE not in PLATFORMS:
        sys.exit(f"hedgerow: the native libraries are for {', '.join(PLATFORMS)}, not {MACHINE}")


def main(staging: Path, given: argparse.Namespace) -> None:
    output, is_slim, others = given.output, given.slim, given.typescript
    if any(not file.name.endswith(f"-{VERSION}.tgz") for file in others):
        sys.exit(f"hedgerow: set the version in clients/typescript/package.json to {VERSION}")
    require_supported_machine()
    built = read(ROOT / "dist/target/hedgerow")
    # these class archives belong to the JVM that wrote them
    server = {path: file for path, file in built.items() if not path.endswith(".jsa")}
    if is_slim:
        server = {path: f for path, f in server.items() if not (ONNX.match(path) or EC2.match(path))}
    server = for_this_machine(server)
    runtime = java_runtime(staging, given.runtime)

    (staging / "wheels").mkdir()
    shutil.copy(given.client, staging / "wheels")
    if given.one_wheel:
        print(write_one_wheel(output, staging / "wheels", server, runtime))
        return
    write_wheels(staging / "wheels", server, runtime)
    shutil.rmtree(output / "wheels", ignore_errors=True)
    wheels = (staging / "wheels").rename(output / "wheels")
    sbom = output / f"hedgerow-{VERSION}.cdx.json"
    write_sbom(sbom, runtime)
    name = f"hedgerow-{VERSION}-{MACHINE}" + ("-slim" if is_slim else "")
    archives = [] if IS_WINDOWS else [write_archive(output, name, server | runtime)]

    (output / "SHA256SUMS").write_text(
        "".join(
            f"{hashlib.sha256(file.read_bytes()).hexdigest()}  "
            f"{file.relative_to(output).as_posix()}\n"
            for file in [*archives, *others, sbom, *sorted(wheels.rglob("*.whl"))]
        ),
        newline="\n",
    )
    print(f"hedgerow: the wheels are in {wheels}", file=sys.stderr)
    print(*archives)


parser = argparse.ArgumentParser(description=__doc__)
parser.add_argument("output", type=Path)
parser.add_argument("client", type=Path, help="the wheel of clients/python")
parser.add_argument("--typescript", type=Path, nargs=1, default=[], help="its tarball in the output")
parser.add_argument("--runtime", type=Path, help="a Java runtime to take instead of linking one")
parser.add_argument("--slim", action="store_true", help="leave the optional modules out")
parser.add_argument("--one-wheel", action="store_true", help="write only that, and print its path")
if __name__ == "__main__":
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="package.", dir=options.output.absolute()) as folder:
        main(Path(folder), options)
