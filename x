#!/usr/bin/env bash
# The entry point for all tasks. `./x help` lists the commands.
#
# This script only installs what a build needs (compiler, libclang, pinned toolchain, the RocksDB library). It then
# calls the `xtask` crate, which contains the automation.
set -euo pipefail
root=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
cd "$root"

# RocksDB: exact crate version and features must match the workspace's Cargo.toml (`./x tidy` checks it).
rocksdb_version=0.25.0
rocksdb_features=bindgen-runtime,multi-threaded-cf,zstd

say() { printf './x: %s\n' "$*" >&2; }

# Runs a command as root. Without the rights for that, prints it for the user and exits.
as_root() {
    if [ "$(id -u)" = 0 ]; then "$@"
    elif command -v sudo >/dev/null && sudo -n true 2>/dev/null; then sudo -n "$@"
    else
        say "this needs root; run it yourself, then run ./x again:"
        printf '    %s\n' "${*: -1}" >&2
        exit 2
    fi
}

# debian PACKAGE REASON: installs one Debian package.
debian() {
    say "installing $1 ($2)"
    command -v apt-get >/dev/null || { say "apt-get is not available; install the equivalent of Debian's '$1' ($2), then run ./x again"; exit 2; }
    as_root sh -c "apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq $1 >/dev/null"
}

# Looks for the names that bindgen accepts. libclang-cpp.so is a different library.
have_libclang() {
    local name
    for name in 'libclang.so*' 'libclang-[0-9]*.so*'; do
        compgen -G "/usr/lib/llvm-*/lib/$name" >/dev/null || compgen -G "/usr/lib/*/$name" >/dev/null && return
    done
    [ -n "${LIBCLANG_PATH:-}" ]
}

bootstrap_tools() {
    command -v flock >/dev/null || debian util-linux "flock guards the RocksDB cache"
    command -v c++ >/dev/null || debian g++ "RocksDB and ring are compiled from C and C++"
    have_libclang || debian libclang-dev "bindgen needs it to read RocksDB's C header"
    if ! command -v cargo >/dev/null && [ -x "$HOME/.cargo/bin/cargo" ]; then PATH="$HOME/.cargo/bin:$PATH"; fi
    if ! command -v cargo >/dev/null; then
        debian rustup "the Rust toolchain manager" || {
            say "cargo is missing, and this distribution has no rustup package; install rustup from https://rustup.rs, then run ./x again"
            exit 2
        }
    fi
    local wanted
    wanted=$(sed -n 's/^channel = "\(.*\)"/\1/p' rust-toolchain.toml)
    if command -v rustup >/dev/null && ! rustup run "$wanted" rustc --version >/dev/null 2>&1; then
        say "installing Rust $wanted (the version that rust-toolchain.toml pins)"
        rustup toolchain install "$wanted" --profile minimal -c rustfmt -c clippy
    fi
}

# Builds librocksdb.a once per version, feature set and compiler. It is stored outside the clone, so that all clones,
# profiles, sanitizers and clippy runs share it.
bootstrap_rocksdb() {
    local cache key dir build
    cache=${THRONG_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/throng}
    key="rocksdb-$rocksdb_version-$(printf '%s|%s|%s|v3' "$rocksdb_features" "$(c++ -dumpfullversion -dumpversion)" "$(uname -m)" | cksum | cut -d' ' -f1)"
    dir=$cache/$key
    mkdir -p "$cache"
    if [ ! -s "$dir/librocksdb.a" ]; then
        exec 9>"$cache/$key.lock"
        flock -n 9 || { say "another ./x is building RocksDB; waiting for it"; flock 9; }
        if [ ! -s "$dir/librocksdb.a" ]; then
            say "building RocksDB $rocksdb_version once into $dir (2 to 3 minutes on two cores)"
            build=$cache/$key.build
            rm -rf "$build" && mkdir -p "$build" "$dir"
            if ! bash xtask/rocksdb.sh "$(crate_sources librocksdb-sys)" "$(crate_sources zstd-sys)" "$build" 9>&-; then
                say "that failed; building RocksDB file by file, as its crate does (takes about six times as long)"
                rocksdb_by_crate "$build" 9>&-
            fi
            mv "$build/librocksdb.a" "$dir/librocksdb.a"
            rm -rf "$build"
        fi
        exec 9>&-
    fi
    export ROCKSDB_LIB_DIR=$dir ROCKSDB_STATIC=1
}

# crate_sources NAME: prints the folder of a crate. Cargo downloads it if it is missing.
crate_sources() {
    cargo metadata --format-version 1 --locked --quiet |
        grep -o '"manifest_path":"[^"]*/'"$1"'-[^"]*"' | cut -d'"' -f4 | xargs dirname
}

# rocksdb_by_crate FOLDER: compiles the library with the crate's own build script, and stores it in FOLDER.
rocksdb_by_crate() {
    mkdir -p "$1/src"
    : >"$1/src/lib.rs"
    cat >"$1/Cargo.toml" <<EOF
[package]
name = "throng-rocksdb-cache"
version = "0.0.0"
edition = "2021"
[dependencies]
rocksdb = { version = "=$rocksdb_version", default-features = false, features = ["${rocksdb_features//,/\",\"}"] }
[workspace]
EOF
    cp rust-toolchain.toml "$1/"
    (cd "$1" && env -u ROCKSDB_LIB_DIR -u ROCKSDB_STATIC CARGO_TARGET_DIR="$1/target" nice -n 5 cargo build --release -q)
    find "$1/target/release/build" -name librocksdb.a -size +1M -exec mv {} "$1/librocksdb.a" \; -quit
    [ -s "$1/librocksdb.a" ] || { say "the RocksDB build produced no librocksdb.a in $1"; exit 1; }
}

# The independent clients and the conformance suites need Python.
bootstrap_python() {
    if ! python3 -c 'import ensurepip, venv' 2>/dev/null; then
        debian python3-venv "independent clients and conformance suites need it"
    fi
}

# The accounts of clusters are in PostgreSQL.
bootstrap_postgres() {
    PATH=$PATH:/usr/sbin:/sbin
    if ! command -v pgbouncer >/dev/null; then
        debian "--no-install-recommends pgbouncer" "tests the database of accounts behind a pooler"
        as_root sh -c "service pgbouncer stop; update-rc.d pgbouncer disable" >/dev/null 2>&1 || true
    fi
    compgen -G "/usr/lib/postgresql/*/bin/initdb" >/dev/null || command -v initdb >/dev/null && return
    debian "--no-install-recommends postgresql" "tests the database of accounts"
    as_root sh -c "service postgresql stop; update-rc.d postgresql disable" >/dev/null 2>&1 || true # as for nginx, below
}

# npm builds the web client and installs Bun, on which one of the independent clients runs.
bootstrap_npm() {
    command -v npm >/dev/null || debian "--no-install-recommends npm" "builds the web client, and installs Bun, which has an independent QUIC implementation"
}

# Fault injection uses tools of the operating system, as root and in separate namespaces.
bootstrap_chaos() {
    PATH=$PATH:/usr/sbin:/sbin
    command -v unshare >/dev/null && command -v fsfreeze >/dev/null || debian util-linux "creates namespaces and freezes file systems"
    command -v ip >/dev/null || debian iproute2 "connects nodes in network namespaces"
    command -v curl >/dev/null || debian curl "logs in, in the operations guide"
    command -v jq >/dev/null || debian jq "reads JSON, in the guide to polls"
    if ! command -v nginx >/dev/null; then
        debian nginx-light "tests clients behind a reverse proxy"
        as_root sh -c "service nginx stop; update-rc.d nginx disable" >/dev/null 2>&1 || true # Debian starts services when it installs them
    fi
    command -v nft >/dev/null || debian nftables "cuts links between nodes"
    command -v mkfs.ext4 >/dev/null || debian e2fsprogs "creates small disks that can be filled"
    [ -e /usr/lib/fiu/fiu_posix_preload.so ] || debian fiu-utils "makes syncs fail"
}

# The alerts are tested in a real Prometheus. Their faults need namespaces, and strace to delay single threads.
bootstrap_prometheus() {
    PATH=$PATH:/usr/sbin:/sbin
    command -v unshare >/dev/null || debian util-linux "creates namespaces"
    command -v ip >/dev/null || debian iproute2 "sets up the network of a namespace"
    command -v strace >/dev/null || debian "--no-install-recommends strace" "makes syncs slow"
    command -v curl >/dev/null || debian curl "guesses passwords"
    command -v openssl >/dev/null || debian openssl "makes a certificate expire"
    if ! command -v prometheus-node-exporter >/dev/null; then
        debian "--no-install-recommends prometheus-node-exporter" "exports the time of the last backup"
        as_root sh -c "service prometheus-node-exporter stop; update-rc.d prometheus-node-exporter disable" >/dev/null 2>&1 || true
    fi
    command -v prometheus >/dev/null && command -v promtool >/dev/null && return
    debian "--no-install-recommends prometheus" "scrapes nodes and evaluates the alerts"
    as_root sh -c "service prometheus stop; update-rc.d prometheus disable" >/dev/null 2>&1 || true # as for nginx, above
}

bootstrap_pebble() {
    command -v pebble-challtestsrv >/dev/null || debian "--no-install-recommends pebble" "a certificate authority for tests of ACME"
}

bootstrap_alertmanager() {
    command -v prometheus-alertmanager >/dev/null && return
    debian "--no-install-recommends prometheus-alertmanager" "posts to a webhook, in the guide to bots"
    as_root sh -c "service prometheus-alertmanager stop; update-rc.d prometheus-alertmanager disable" >/dev/null 2>&1 || true
}

# Pages are tested in a real browser. Browsers also throttle hidden pages, which no other client does.
bootstrap_browser() {
    command -v chromium >/dev/null || debian "--no-install-recommends chromium" "tests the web client and the chat app"
    command -v turnserver >/dev/null && return
    debian "--no-install-recommends coturn" "relays the media of calls in tests"
    as_root sh -c "PATH=\$PATH:/usr/sbin; service coturn stop; update-rc.d coturn disable" >/dev/null 2>&1 || true # as for nginx, above
}

# Packages are made with Debian's tools, and the image takes its root certificates from Debian's package.
bootstrap_package() {
    bootstrap_npm
    command -v dpkg-deb >/dev/null || { say "packages can be built only on Debian or a derivative"; exit 2; }
    [ -d /usr/share/ca-certificates/mozilla ] || debian ca-certificates "the image has root certificates"
    command -v libdeflate-gzip >/dev/null || debian libdeflate-tools "compresses the image"
}

bootstrap_image() {
    PATH=$PATH:/usr/sbin:/sbin
    hash bwrap umoci ip pgrep 2>/dev/null || debian "--no-install-recommends bubblewrap umoci iproute2 procps" "unpack and run the image"
}

bootstrap_installations() {
    bootstrap_python; bootstrap_postgres; bootstrap_npm; bootstrap_image
    hash debootstrap systemd-nspawn skopeo 2>/dev/null ||
        debian "--no-install-recommends debootstrap systemd-container skopeo" "boot a fresh Debian, and read the image"
}

# Power cuts are recorded in a virtual machine. Its kernel is unpacked next to RocksDB and not installed.
bootstrap_guest() {
    local dir package name
    PATH=$PATH:/usr/sbin:/sbin
    dir=${THRONG_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/throng}/guest
    for name in qemu-system-x86_64 busybox dmsetup cpio mkfs.ext4; do
        command -v "$name" >/dev/null && continue
        debian "--no-install-recommends qemu-system-x86 busybox-static dmsetup cpio e2fsprogs" "power cuts are recorded in a virtual machine"
        break
    done
    if [ ! -d "$dir" ]; then
        say "unpacking the guest's kernel into $dir"
        rm -rf "$dir.part" && mkdir -p "$dir.part"
        apt-cache show linux-image-cloud-amd64 >/dev/null 2>&1 || as_root apt-get update -qq
        package=$(apt-cache depends linux-image-cloud-amd64 | sed -n 's/^ *Depends: //p' | head -n 1)
        (cd "$dir.part" && apt-get download -qq "$package" && dpkg -x ./*.deb . && rm ./*.deb)
        mv "$dir.part" "$dir"
    fi
    export THRONG_GUEST=$dir
}

bootstrap_tools
# A target directory shared between clones would run another clone's code.
unset CARGO_TARGET_DIR
case ${1:-help} in
    rocksdb) bootstrap_rocksdb; say "RocksDB library: $ROCKSDB_LIB_DIR"; exit 0 ;;
    env) bootstrap_rocksdb; printf 'export ROCKSDB_LIB_DIR=%q ROCKSDB_STATIC=1\n' "$ROCKSDB_LIB_DIR"; exit 0 ;;
    help|-h|--help|tidy|seed|sim|spec|fuzz|advisories) ;; # nothing here links RocksDB
    package) bootstrap_package; bootstrap_rocksdb ;;
    package-check) bootstrap_installations ;;
    ci-package) bootstrap_npm; bootstrap_image; bootstrap_rocksdb ;;
    ci)
        bootstrap_image
        bootstrap_python; bootstrap_postgres; bootstrap_npm; bootstrap_browser; bootstrap_chaos; bootstrap_guest
        bootstrap_prometheus; bootstrap_alertmanager; bootstrap_pebble; bootstrap_rocksdb
        export THRONG_PROGRAMS=$root/target/debug # the suites use what `cargo test` has built
        ;;
    night)
        bootstrap_package; bootstrap_installations
        bootstrap_python; bootstrap_npm; bootstrap_browser; bootstrap_chaos; bootstrap_guest; bootstrap_rocksdb
        command -v "${FIREFOX_BIN:-firefox-esr}" >/dev/null || debian firefox-esr "tests WebTransport in a second browser"
        ;;
    http) bootstrap_python; bootstrap_postgres; bootstrap_pebble; bootstrap_rocksdb ;;
    peers|phones|tls) bootstrap_python; bootstrap_npm; bootstrap_rocksdb ;;
    web) bootstrap_npm; bootstrap_browser; bootstrap_rocksdb ;;
    autobahn) bootstrap_python; bootstrap_rocksdb ;;
    readme) bootstrap_python; bootstrap_postgres; bootstrap_npm; bootstrap_chaos; bootstrap_alertmanager; bootstrap_rocksdb ;;
    chaos) bootstrap_npm; bootstrap_browser; bootstrap_chaos; bootstrap_rocksdb ;;
    prometheus) bootstrap_prometheus; bootstrap_rocksdb ;;
    power) bootstrap_guest; bootstrap_rocksdb ;;
    *) bootstrap_rocksdb ;;
esac
exec cargo run --quiet --locked --package xtask -- "$@"
