# Sourced by start and measure, after say.sh and with $here and $data set: starts servers of the chat with `serve`, and stops them.
. "$here/setup/packages.sh"
. "$here/setup/chat.sh"

declare -A pids ports=([nginx]=8080 [chat-1]=8081 [chat-2]=8082 [mysql]=3307 [redis-1]=6381 [redis-2]=6382
    [sentinel-1]=26381 [sentinel-2]=26382 [sentinel-3]=26383 [prometheus]=9090)

listens() {
    [ -n "$(ss -Hltn "sport = $1")" ]
}

require_free_ports() {
    local name port
    install_packages iproute2
    for name in "$@"; do
        port=${ports[$name]}
        listens "$port" || continue
        say "Port $port is in use, but $name needs it. To find the program, run: ss -ltnp sport = $port" \
            "${name}에 필요한 $port 포트가 사용 중입니다. 사용 중인 프로그램 확인: ss -ltnp sport = $port" >&2
        exit 2
    done
}

# launch NAME...: starts these servers together, and waits until they listen.
launch() {
    local name deadline=$((SECONDS + 300))
    say "Starting $*" "시작하는 중: $*"
    for name in "$@"; do
        # Ctrl-C reaches only this script, but the server also ends if the script is killed.
        CHAT_DATA=$data setsid setpriv --pdeathsig TERM "$here/examples/chat/serve" "$name" >"$data/$name.log" 2>&1 &
        pids[$name]=$!
    done

    for name in "$@"; do
        until listens "${ports[$name]}"; do
            if ! kill -0 "${pids[$name]}" 2>/dev/null || [ $SECONDS -gt $deadline ]; then
                tail -n 15 "$data/$name.log" >&2
                say "$name did not start. See $data/$name.log" "$name 시작에 실패했습니다. 로그: $data/$name.log" >&2
                exit 1
            fi
            sleep 0.3
        done
    done
}

stop_all() {
    local pid file running
    trap '' INT TERM HUP
    running=$(jobs -p)
    # A locked pid file also reveals a server that you restarted with `serve`.
    for file in "$data"/*/pid; do
        [ ! -e "$file" ] || flock --nonblock "$file" true || running+=" $(<"$file")"
    done

    for pid in $(printf '%s\n' $running | sort -u); do
        # A server that was frozen with SIGSTOP has to run in order to end.
        { kill -TERM -- "-$pid" || kill -TERM "$pid"; kill -CONT -- "-$pid" || kill -CONT "$pid"; } 2>/dev/null || true
    done
    wait
    for file in "$data"/*/pid; do
        [ ! -e "$file" ] || flock "$file" true
    done
}
