# Sourced by ./check and .ci/run: measures their stages, and keeps each stage's output.

# cpu_seconds PID: prints the CPU time of the children that this shell has waited for.
cpu_seconds() {
    awk -v ticks="$(getconf CLK_TCK)" '{ sub(/.*\) /, ""); printf "%.0f\n", ($14 + $15) / ticks }' "/proc/$1/stat"
}

# timed LABEL COMMAND...: prints the command's wall and CPU time, and returns its status. It also adds them to the file OUTAGE_STAGE_TIMES.
# The CPU time includes a background job that ends meanwhile, but no process that outlives its parent.
timed() {
    local label=$1 shell=$BASHPID began=$SECONDS cpu_before status=0
    shift
    cpu_before=$(cpu_seconds $shell)

    "$@" || status=$?

    local wall=$((SECONDS - began)) cpu=$(($(cpu_seconds $shell) - cpu_before))
    echo "   $label: $wall s ($cpu s of CPU)"
    [ -z "${OUTAGE_STAGE_TIMES-}" ] || printf '%s\t%s\t%s\n' "$label" $wall $cpu >>"$OUTAGE_STAGE_TIMES"
    return $status
}

# logged NAME COMMAND...: writes the command's output to build/NAME.out.
logged() {
    "${@:2}" >"$here/build/$1.out" 2>&1
}
