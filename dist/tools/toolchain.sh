# shellcheck shell=bash disable=SC2154
# Finds JDK 25, Maven and Node.js for ./hedgerow, which defines $root, say and die. What the machine lacks is
# installed into .toolchain: the JDK and Node.js from conda-forge if micromamba is on the path, all else from its maker.
# Nothing is used before its checksum is verified.

toolchain=$root/.toolchain

conda_jdk='openjdk==25.0.2=h1602c4f_26[sha256=703aa71462f1b7b8804e1ba6f2663073c47808c693e8a912eb0ce3191ebe90fb]'
conda_node='nodejs==26.10.0=ha5cdc1e_0[sha256=ea1ae98c7352198d6d6a4027f4a60d2b634e05d5fd6f0b97e72fc6c16712b2c7]'
temurin_release=https://github.com/adoptium/temurin25-binaries/releases/download/jdk-25.0.3%2B9
temurin_version=25.0.3_9
maven_archive=https://archive.apache.org/dist/maven/maven-3/3.10.3/binaries/apache-maven-3.10.3-bin.tar.gz
maven_sha256=b1700e1b386c37af31b844749c33b478b7074646af6bd7f399eede47538176a1
node_version=v26.15.1

is_jdk_25() {
    [[ -x $1/bin/javac ]] && grep -qs '^JAVA_VERSION="25[."]' "$1/release"
}

# Earlier updates can lose the wake-up of a virtual thread (JDK-8369227, JDK-8370887).
is_patched() {
    is_jdk_25 "$1" && ! grep -qsE '^JAVA_VERSION="25(\.0\.[12])?"' "$1/release"
}

# jlink needs JMOD files, or a JDK that can link from its run-time image (JEP 493).
is_linkable() {
    is_patched "$1" && [[ -d $1/jmods || $("$1/bin/jlink" --help) == *'run-time image enabled'* ]]
}

# Exports JAVA_HOME for the first JDK that satisfies the predicate $1, or fails.
find_jdk() {
    local directory on_path
    on_path=$(command -v javac) || on_path=''
    for directory in "${JAVA_HOME:-}" "${on_path%/bin/javac}" /usr/lib/jvm/* /opt/java/* /opt/jdk* \
        {"",~}/Library/Java/JavaVirtualMachines/*/Contents/Home /opt/homebrew/opt/openjdk*/libexec/*/Contents/Home \
        ~/.sdkman/candidates/java/* ~/.jdks/* "$toolchain"/{conda-jdk/lib/jvm,temurin,temurin/Contents/Home}; do
        if "$1" "$directory"; then
            export JAVA_HOME=$directory
            return 0
        fi
    done
    return 1
}

require_jdk() {
    if is_jdk_25 "${JAVA_HOME:-}" || find_jdk is_patched || find_jdk is_jdk_25; then
        return
    fi
    if can_use_conda; then install_from_conda conda-jdk "$conda_jdk" --no-deps; else install_temurin; fi
    find_jdk is_jdk_25 || die "the JDK in $toolchain is incomplete: delete the directory and try again"
}

require_linkable_jdk() {
    find_jdk is_linkable && return
    install_temurin
    find_jdk is_linkable || die "jlink cannot use the JDK in $toolchain: set JAVA_HOME to a JDK 25.0.3 or later with jmods"
}

# Sets $mvn to the first Maven of version 3.10 or later, or fails.
find_maven() {
    local version recent='Maven (3\.[1-9][0-9]|4\.)'
    for mvn in "$(command -v mvn)" "$toolchain/maven/bin/mvn"; do
        [[ -x $mvn ]] || continue
        version=$("$mvn" -B --version 2>/dev/null) || continue
        [[ $version =~ $recent ]] && return 0
    done
    return 1
}

require_maven() {
    if ! find_maven; then
        install_archive maven "$maven_archive" "$maven_sha256"
        find_maven || die "the Maven in $toolchain does not start: delete the directory and try again"
    fi
    trust_system_authorities
}

has_node() {
    command -v npm >/dev/null && node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null
}

# Puts Node.js 26 or later and its npm on the path.
require_node() {
    local bundle
    has_node && return
    export PATH=$toolchain/node/bin:$PATH
    if [[ -z ${NODE_EXTRA_CA_CERTS:-} ]] && bundle=$(system_authorities); then
        export NODE_EXTRA_CA_CERTS=$bundle
    fi
    has_node && return
    if can_use_conda; then install_from_conda node "$conda_node"; else install_node; fi
    hash -r
    has_node || die "the Node.js in $toolchain does not start: delete the directory and try again"
}

# Prints the file with the certificate authorities of the machine, or fails. A JDK or Node.js of ours
# has its own, but a proxy's authority is only in this file.
system_authorities() {
    local bundle
    for bundle in "${SSL_CERT_FILE:-}" /etc/ssl/certs/ca-certificates.crt /etc/pki/tls/certs/ca-bundle.crt; do
        [[ -r $bundle ]] && printf '%s\n' "$bundle" && return
    done
    return 1
}

trust_system_authorities() {
    local bundle
    [[ $JAVA_HOME == "$toolchain"/* ]] || return 0
    bundle=$(system_authorities) || return 0
    [[ $toolchain/trusted -nt $bundle ]] || "$JAVA_HOME/bin/java" "$root/dist/tools/ImportAuthorities.java" "$bundle"
    touch "$toolchain/trusted"
}

# The pinned builds are for Linux on x86-64.
can_use_conda() {
    [[ $(uname -sm) == 'Linux x86_64' ]] && command -v micromamba >/dev/null
}

# Installs the package $2 into the directory $1, with further options for micromamba. It verifies the
# checksum in the spec, and for dependencies those in the channel's index.
install_from_conda() {
    say "installing ${2%%\[*} from conda-forge into $toolchain/$1"
    rm -rf "${toolchain:?}/$1" "$toolchain/trusted"
    local output
    output=$(MAMBA_ROOT_PREFIX=$toolchain/micromamba CONDA_PKGS_DIRS=$toolchain/micromamba/pkgs \
        micromamba create --yes "${@:3}" --channel conda-forge --prefix "$toolchain/$1" "$2" 2>&1) || {
        printf '%s\n' "$output" >&2
        rm -rf "${toolchain:?}/$1"
        die "micromamba could not install ${2%%\[*}: check the network, or install it yourself"
    }
}

install_temurin() {
    local platform url sum
    case $(uname -sm) in
        'Linux x86_64') platform=x64_linux sum=69264a7a211bf5029830d07bc3370f879769d62ebc5b5488e90c9343a2da0e1f ;;
        'Linux aarch64') platform=aarch64_linux sum=3e4287cb98870ba824ed698854bdc27cff984254caf66dd12cc291e7bfdde26b ;;
        'Darwin arm64') platform=aarch64_mac sum=7baab4d69a15554e119b86ff78d40e3fdc28819b5b322955c913cebfe3f6a37c ;;
        *) die "there is no JDK 25 for $(uname -sm) to download: install one and set JAVA_HOME" ;;
    esac
    url=$temurin_release/OpenJDK25U-jdk_${platform}_hotspot_$temurin_version.tar.gz
    rm -f "$toolchain/trusted"
    install_archive temurin "$url" "$sum"
}

install_node() {
    local release=https://nodejs.org/dist/$node_version platform archive sum
    case $(uname -sm) in
        'Linux x86_64') platform=linux-x64 ;;
        'Linux aarch64') platform=linux-arm64 ;;
        'Darwin arm64') platform=darwin-arm64 ;;
        *) die "there is no Node.js for $(uname -sm) to download: install version 26 or later, with npm" ;;
    esac
    archive=node-$node_version-$platform.tar.gz
    sum=$(download "$release/SHASUMS256.txt" | sed -n "s/  $archive\$//p")
    install_archive node "$release/$archive" "$sum"
}

# Unpacks the archive at $2 into the directory $1, if its SHA-256 is $3.
install_archive() {
    local partial=$toolchain/$1.partial actual
    say "installing $2 into $toolchain/$1"
    rm -rf "$partial" "${toolchain:?}/$1"
    mkdir -p "$partial/content"
    download "$2" >"$partial/archive.tar.gz"
    actual=$(if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi <"$partial/archive.tar.gz")
    if [[ ${actual%% *} != "$3" ]]; then
        rm -rf "$partial"
        die "$2 has the SHA-256 ${actual%% *} instead of $3, and was deleted: try again, or install it yourself"
    fi
    tar -xzf "$partial/archive.tar.gz" -C "$partial/content" --strip-components 1
    mv "$partial/content" "$toolchain/$1"
    rm -rf "$partial"
}

download() {
    if command -v curl >/dev/null; then
        curl --fail --location --silent --show-error --retry 3 --proto '=https' "$1"
    elif command -v wget >/dev/null; then
        wget --quiet -O - "$1"
    else
        die "downloading $1 needs curl or wget: install one of them"
    fi || die "could not download $1: check the network, or install JDK 25, Maven and Node.js yourself"
}
