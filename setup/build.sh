# Sourced by ./play and ./check: builds a preset quietly, and shows the progress on a terminal.
# It runs in macOS's bash, too, which is 3.2.

cores() {
    nproc 2>/dev/null || getconf _NPROCESSORS_ONLN # macOS has no nproc
}

# expected_seconds PRESET: the time of a first build of the program, from its CPU time in docs/contributing/figures.md.
expected_seconds() {
    local cpu=213
    [ "$1" = release ] || cpu=240
    echo $(((cpu / $(cores) + 14) / 10 * 10))
}

# show_progress LOG EXPECTED: rewrites one line every second, for as long as the script runs.
# The percentage counts the build's steps. The last step optimizes the simulator and takes half of the time, so the line names it.
show_progress() {
    local began=$SECONDS step
    while sleep 1 && kill -0 $$ 2>/dev/null; do
        step=$(sed -n 's/^\[ *\([0-9]*%\)\].*/\1/p' "$1" | tail -n 1)
        case $step in
        '') step=configuring ;;
        99% | 100%) step="optimizing and linking" ;;
        *) step="compiling, $step" ;;
        esac
        printf '\r  %d s%s: %s\033[K' $((SECONDS - began)) "${2:+ of about $2 s}" "$step" >&2
    done
}

# try_build PRESET [TARGET...]: configures and builds, with all output in build/PRESET.log.
try_build() {
    local preset=$1 log="$here/build/$1.log" expected="" generator="" progress="" status=0
    shift
    mkdir -p "$here/build"
    : >"$log"
    if [ ! -e "$here/build/$preset/outage" ]; then
        [ "$*" != outage ] || expected=$(expected_seconds "$preset")
        echo "Building ($preset)${expected:+; the first build takes about $expected seconds} ..." >&2
    fi
    if [ -t 2 ]; then
        show_progress "$log" "$expected" &
        progress=$!
    fi
    # A folder that exists keeps its generator.
    [ -e "$here/build/$preset/CMakeCache.txt" ] || ! command -v ninja >/dev/null || generator=-GNinja
    (cd "$here" && cmake --preset "$preset" $generator &&
        NINJA_STATUS="[%p] " cmake --build --preset "$preset" -j "$(cores)" ${1:+--target "$@"}) >"$log" 2>&1 || status=$?
    if [ -n "$progress" ]; then
        { kill "$progress" && wait "$progress"; } 2>/dev/null || true
        printf '\r\033[K' >&2
    fi
    return $status
}

# print_source_errors PRESET: compiles each file that the log's diagnostics name on its own, and prints the first one's errors.
# It fails if they all compile, because the batches are then to blame.
print_source_errors() (
    cd "$here/build/$1" 2>/dev/null || exit
    for file in $(grep -oE '(lab|sim)/[A-Za-z0-9_/]+\.c:' "../$1.log" | tr -d : | awk '!seen[$0]++' | head -n 8); do
        # A file is either compiled alone or included by a batch, whose command has the right options.
        unit=$(grep -lF "$file\"" batches/*.c 2>/dev/null | head -n 1)
        command=$(grep -F -- "/${unit:-$file}" compile_commands.json |
            sed -n 's/^ *"command": "\(.*\) -o .*/\1/p' | sed 's/\\\(.\)/\1/g' | head -n 1)
        [ -n "$command" ] || continue
        if ! errors=$(eval "$command"' -o /dev/null -c "$here/$file"' 2>&1); then
            echo "$errors" >&2
            exit 0
        fi
    done
    exit 1
)

# build PRESET [TARGET...]: like try_build, but a failure shows the log and ends the script.
build() {
    try_build "$@" && return
    tail -n 40 "$here/build/$1.log" >&2
    echo "The build failed; the full log is in $here/build/$1.log" >&2
    exit 3
}
