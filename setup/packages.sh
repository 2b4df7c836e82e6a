# Sourced by ./play and ./check: names the packages that are missing, of Debian or Homebrew, and installs them.
# Nothing here starts a service.  When nothing is missing, no network is used.
# It runs in macOS's bash, too, which is 3.2.

PLAY_PACKAGES="gcc libc6-dev make ninja-build cmake pkg-config libncurses-dev libuv1-dev libmd4c-dev libunistring-dev libsqlite3-dev libyaml-dev zlib1g-dev liblua5.1-0-dev lua-cjson-dev lua-bitop-dev"
TEST_PACKAGES="$PLAY_PACKAGES libjansson-dev libcmocka-dev libvterm-dev mold python3 cmark-gfm"
CHECK_PACKAGES="$TEST_PACKAGES git clang clang-format clang-tidy libclang-rt-14-dev tshark redis-tools python3-markdown-it flake8 mypy"
BREW_PACKAGES="cmake ninja pkgconf ncurses libuv md4c libunistring sqlite libyaml zlib" # for PLAY_PACKAGES on a Mac

missing_packages() {
    for package in "$@"; do
        # A package may be listed once for each architecture.
        dpkg-query -W -f='${db:Status-Status}\n' "$package" 2>/dev/null | grep -x installed >/dev/null || printf '%s ' "$package"
    done
}

# What was installed now, so that it can be removed again (docs/install.md).
note_installed() {
    mkdir -p "$here/build"
    printf '%s\n' "$@" >>"$here/build/installed-packages.txt"
}

# install_on_mac PACKAGE...: the lab alone is built there.  Homebrew needs Apple's compiler, so that is there with it.
install_on_mac() {
    local prefix formula missing=""
    if [ "$*" != "$PLAY_PACKAGES" ]; then
        echo "Only the program itself can be built on macOS. This step needs Debian 12 or a Debian container; see docs/install.md" >&2
        exit 2
    fi
    if ! command -v brew >/dev/null; then
        command -v cmake >/dev/null && command -v pkg-config >/dev/null && return 0
        echo "This needs Homebrew (https://brew.sh), or a manual installation of: $BREW_PACKAGES" >&2
        exit 2
    fi
    prefix=$(brew --prefix)
    for formula in $BREW_PACKAGES; do
        [ -d "$prefix/opt/$formula" ] || missing="$missing $formula"
    done
    [ -z "$missing" ] && return 0
    echo "Installing missing Homebrew packages:$missing" >&2
    # shellcheck disable=SC2086
    if ! brew install --formula $missing >&2; then
        echo "brew could not install:$missing" >&2
        echo "Check your network connection, then try: brew install --formula$missing" >&2
        exit 2
    fi
    # shellcheck disable=SC2086
    note_installed $missing
}

# install_packages PACKAGE...: says what it installs, with sudo where the user is not root.
install_packages() {
    if [ "$(uname)" = Darwin ]; then
        install_on_mac "$@"
        return
    fi
    if ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null; then
        command -v cmake >/dev/null && command -v pkg-config >/dev/null && return 0
        echo "This needs Debian 12 (or a Debian container; see docs/install.md), or a manual installation of: $*" >&2
        exit 2
    fi
    local missing root=""
    missing=$(missing_packages "$@")
    [ -z "$missing" ] && return 0
    echo "Installing missing Debian packages: $missing" >&2
    if [ "$(id -u)" != 0 ]; then
        if ! command -v sudo >/dev/null; then
            echo "You are not root and sudo is not available. Run this as root, then try again:" >&2
            echo "    apt-get update && apt-get install --no-install-recommends $missing" >&2
            exit 2
        fi
        root="sudo"
    fi
    local log="$here/build/install.log"
    mkdir -p "$here/build"
    # shellcheck disable=SC2086
    if ! { $root apt-get update -qq &&
        $root env DEBIAN_FRONTEND=noninteractive apt-get -o DPkg::Lock::Timeout=300 install -y -qq --no-install-recommends $missing; } >"$log" 2>&1; then
        tail -n 15 "$log" >&2
        echo "apt-get could not install: $missing (the full log is in $log)" >&2
        echo "Check your network connection, then try: apt-get update && apt-get install $missing" >&2
        exit 2
    fi
    # shellcheck disable=SC2086
    note_installed $missing
}
