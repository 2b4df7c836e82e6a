# Sourced by ./play and ./check: builds a preset quietly, and shows its progress.
# It runs in macOS's bash, too, which is 3.2.

cores() {
    nproc 2>/dev/null || getconf _NPROCESSORS_ONLN # macOS has no nproc
}

# expected_seconds CPU-SECONDS: prints the time that a build of this size takes here, in tens of seconds.
# The callers' figures are those of docs/contributing/figures.md.
expected_seconds() {
    echo $((($1 / $(cores) + 14) / 10 * 10))
}

# show_progress EXPECTED DESCRIBE...: reports what the command DESCRIBE prints, for as long as the script runs.
# A terminal gets one line that changes every second. A log, such as that of `docker run`, gets a line every 20 seconds.
show_progress() {
    local began=$SECONDS logged=$SECONDS expected=$1
    shift
    while sleep 1 && kill -0 $$ 2>/dev/null; do
        if [ -t 2 ]; then
            printf '\r  %d s%s: %s\033[K' $((SECONDS - began)) "${expected:+ of about $expected s}" "$("$@")" >&2
        elif [ $((SECONDS - logged)) -ge "${OUTAGE_BUILD_REPORT_SECONDS:-20}" ]; then
            logged=$SECONDS
            printf '  %d s%s: %s\n' $((SECONDS - began)) "${expected:+ of about $expected s}" "$("$@")" >&2
        fi
    done
}

# stop_progress PID: ends show_progress, and removes its line.
stop_progress() {
    { kill "$1" && wait "$1"; } 2>/dev/null || true
    [ ! -t 2 ] || printf '\r\033[K' >&2
}

# describe_build_step LOG: the percentage counts the build's steps. The last one optimizes the simulator and is the longest, so it has a name.
describe_build_step() {
    local percent
    percent=$(sed -n 's/^\[ *\([0-9]*%\)\].*/\1/p' "$1" | tail -n 1)
    case $percent in
    '') echo configuring ;;
    99% | 100%) echo "optimizing and linking" ;;
    *) echo "compiling, $percent" ;;
    esac
}

# configure_preset PRESET: runs CMake in the checkout.
# The cache holds the paths of the compiler and the libraries, which an upgrade can move, so a failure starts without it.
configure_preset() {
    cmake --preset "$1" || cmake --preset "$1" --fresh
}

# build PRESET [TARGET...]: configures and builds, with all output in build/PRESET.log. A failure shows the log and ends the script.
build() {
    local preset=$1 log="$here/build/$1.log" expected="" progress status=0
    shift
    mkdir -p "$here/build"
    : >"$log"
    if [ ! -e "$here/build/$preset/outage" ]; then
        [ "$preset $*" != "release outage" ] || expected=$(expected_seconds 150)
        echo "Building ($preset)${expected:+; the first build takes about $expected seconds} ..." >&2
    fi
    show_progress "$expected" describe_build_step "$log" >/dev/null &
    progress=$!
    (cd "$here" && configure_preset "$preset" &&
        NINJA_STATUS="[%p] " cmake --build --preset "$preset" -j "$(cores)" ${1:+--target "$@"}) >"$log" 2>&1 || status=$?
    stop_progress $progress
    [ $status != 0 ] || return 0

    tail -n 40 "$log" >&2
    echo "The build failed; the full log is in $log" >&2
    exit 3
}
