"""nginx and HAProxy."""
import socket
import time
from collections import Counter

from browsers import RECORDED_HANDSHAKE
from pasted_java import SpringApp, compile_java, read_app
from registry import check
from spring_programs import TOMCAT_JARS
from web_servers import Backend, HaProxy, request, start_nginx, wait_for_close
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

FORWARDED = "proxy_set_header X-Forwarded-For $remote_addr;"
REPEAT_HERE = "# Repeat your other"


def start_pasted_nginx(workspace: Workspace, address: str, upstream: str, location: str) -> int:
    return start_nginx(workspace, FORWARDED + workspace.fill(location), workspace.fill(upstream, {"10.0.0.5:8080": address}))


@check("08.2", "08.3", slow=True)
def nginx_reuses_upstream_connections(workspace: Workspace, upstream: str, location: str) -> None:
    app = Backend(workspace)
    repeated = location.replace(REPEAT_HERE, f"{FORWARDED} #")
    for server, connections, forwarded in (("location / { proxy_pass http://app; }", 3, LOOPBACK), (repeated, 1, LOOPBACK), (location, 1, None)):
        port = start_pasted_nginx(workspace, app.address, upstream, server)
        app.requests.clear()
        start = time.monotonic()
        for _ in range(3):
            expect_equal(request(workspace.connect(port)).status, 200, "the status")
        expect_equal(len({connection for connection, _ in app.requests}), connections, f"upstream connections of `{server}`")
        expect_equal(app.requests[0][1]["X-Forwarded-For"], forwarded, f"X-Forwarded-For of `{server}`")
    # Without the directive, nginx would keep the idle connection for 60 s.
    timeout_s = int(expect_match(r"keepalive_timeout (\d+)s", upstream)[1])
    closed = workspace.wait(lambda: app.closed.get(app.requests[0][0]), "nginx to close the idle connection", timeout_s=55)
    expect(closed - start >= timeout_s - 1, "nginx closed the idle connection early")


@check("10.1", "10.2")
def nginx_proxies_websockets(workspace: Workspace, upstream: str, block: str) -> None:
    app = Backend(workspace)

    def upgrade(location: str, status: int, forwarded: str | None) -> socket.socket:
        connection = workspace.connect(start_pasted_nginx(workspace, app.address, upstream, location))
        expect_equal(request(connection, "/", "Upgrade: websocket", "Connection: Upgrade").status, status, "the status")
        expect_equal(app.requests[-1][1]["X-Forwarded-For"], forwarded, "X-Forwarded-For")
        return connection

    upgrade("location / { proxy_pass http://app; }", 200, LOOPBACK)
    upgrade(block.replace(REPEAT_HERE, f"{FORWARDED} #"), 101, LOOPBACK)
    connection = upgrade(block, 101, None)
    connection.sendall(b"ping\n")
    expect_equal(connection.recv(100), b"ping\n", "the echo")
    # The lesson's timeout is too long to wait for, so a shorter one shows that it closes a WebSocket without pings.
    timeout = expect_match(r"proxy_read_timeout \d+s", block)[0]
    wait_for_close(workspace, upgrade(block.replace(timeout, "proxy_read_timeout 3s"), 101, None), timeout_s=55)


@check("08.2", "08.3", "10.1", "10.2", slow=True)
def one_nginx_serves_keep_alive_and_websockets_of_spring(workspace: Workspace, upstream: str, location: str, *lesson_10: str) -> None:
    expect_equal(lesson_10, (upstream, location), "the blocks of lesson 10")
    app = SpringApp(workspace, compile_java(workspace, [read_app("Sockets")], TOMCAT_JARS))
    port = start_pasted_nginx(workspace, f"{LOOPBACK}:{app.port}", upstream, location)
    verdict = workspace.run("nginx", "-t", "-e", "stderr", "-p", workspace.folder, "-c", f"nginx-{port}.conf")
    expect("[warn]" not in verdict, verdict)
    # A port mapping, as in Compose, makes the browser's port differ from that of nginx.
    for path, host, origin, status in (("/chat", "shop", "http://shop", 101), ("/chat", f"shop:{port}", f"http://shop:{port}", 101),
                                       ("/chat", "shop:8000", "http://shop:8000", 101), ("/chat", "shop", "http://other", 403),
                                       ("/chat", "shop", "https://shop", 403), ("/listed", "shop", "https://shop", 101)):
        headers = [line for line in RECORDED_HANDSHAKE.read_text().strip().splitlines()[1:] if not line.startswith(("Host:", "Origin:"))]
        expect_equal(request(workspace.connect(port), path, f"Origin: {origin}", *headers, host=host).status, status, f"{path} from {origin}")
    expect_equal(len({int(request(workspace.connect(port), "/port").headers["Port"]) for _ in range(3)}), 1, "upstream connections")
    # Tomcat rejects a request without a Host header, which a health check may omit.
    for target in ("/port", f"http://{LOOPBACK}:{port}/port"):
        workspace.run("curl", "--fail", "--http1.0", "-H", "Host:", "--request-target", target, f"http://{LOOPBACK}:{port}")


def connect_users(workspace: Workspace, port: int, count: int) -> list[tuple[str, socket.socket]]:
    """Opens long-lived connections, and returns the server of each."""
    connections = [workspace.connect(port) for _ in range(count)]
    return [(request(connection, "/hold").headers["Backend"], connection) for connection in connections]


def disconnect(proxy: HaProxy, server: str) -> None:
    proxy.command(f"shutdown sessions server chat/{server}")
    proxy.wait_for(server, "scur", "0")


def spread(users: list[tuple[str, socket.socket]]) -> dict[str, int]:
    return dict(Counter(name for name, _ in users))


def start_chat(workspace: Workspace, section: str, names: str) -> HaProxy:
    servers = [f"server {name} {Backend(workspace, name).address}" + (f" cookie {name}" if "cookie" in section else "") for name in names]
    return HaProxy(workspace, "\n".join([section, *servers]))


def restart_first_server(workspace: Workspace, section: str, names: str) -> dict[str, int]:
    """Server `a` loses its 4 users and is back before they reconnect. Returns where they go."""
    proxy = start_chat(workspace, section, names)
    users = connect_users(workspace, proxy.port, 4 * len(names))
    expect_equal(spread(users), dict.fromkeys(names, 4), "users per server")
    disconnect(proxy, "a")
    return spread(connect_users(workspace, proxy.port, 4))


@check("11.2", "11 balance leastconn", "11 balance roundrobin", "second-server.lab balancing=round")
def leastconn_balances_only_new_connections(workspace: Workspace, block: str, leastconn: str, *roundrobin: str) -> None:
    pasted = f"backend chat\n{workspace.fill(block)}"
    for section in (pasted, f"backend chat\n{leastconn}"):
        expect_equal(restart_first_server(workspace, section, "abc"), {"a": 4}, "new users with leastconn")
    for balance in set(roundrobin):
        expect_equal(restart_first_server(workspace, f"backend chat\n{balance}", "ab"), {"a": 2, "b": 2}, "new users with round robin")
    proxy = start_chat(workspace, pasted, "ab")
    connect_users(workspace, proxy.port, 8)
    proxy.command("disable server chat/a")
    disconnect(proxy, "a")
    connect_users(workspace, proxy.port, 4)
    proxy.command("enable server chat/a")
    expect_equal([proxy.stat(name, "scur") for name in "ab"], ["0", "8"], "users after one of two servers has restarted")


@check("11 balance source")
def a_cookie_or_the_address_keeps_a_user_on_one_server(workspace: Workspace, source: str) -> None:
    port = start_chat(workspace, "backend chat\ncookie SERVER insert indirect", "ab").port
    first = request(workspace.connect(port)).headers
    header = "Cookie: " + expect_match(r"^SERVER=\w+", first["Set-Cookie"] or "")[0]
    expect_equal({request(workspace.connect(port), "/", header).headers["Backend"] for _ in range(4)}, {first["Backend"]}, "servers of one user")
    expect_equal({request(workspace.connect(port)).headers["Backend"] for _ in range(4)}, {"a", "b"}, "servers of new users")
    port = start_chat(workspace, f"backend chat\n{source}", "ab").port
    servers = {frozenset(request(workspace.connect(port, f"127.0.0.{host}")).headers["Backend"] for _ in range(3)) for host in range(1, 9)}
    expect_equal(servers, {frozenset("a"), frozenset("b")}, "servers of each address")


@check("11.3")
def least_conn_fills_the_emptiest_server(workspace: Workspace, block: str) -> None:
    apps = [Backend(workspace, f"chat-{number}") for number in (1, 2, 3)]
    servers = "".join(f"server {app.address}; " for app in apps)
    upstream = f"upstream chat {{\n{workspace.fill(block)}{servers} keepalive 32; }}"
    port = start_nginx(workspace, "location / { proxy_pass http://chat; proxy_buffering off; }", upstream)
    users = connect_users(workspace, port, 12)
    expect_equal(spread(users), {app.name: 4 for app in apps}, "users per server")
    for name, connection in users:
        if name == "chat-1":
            connection.close()
    workspace.wait(lambda: len(apps[0].closed) == 4, "nginx to close the upstream connections")
    expect_equal(spread(connect_users(workspace, port, 4)), {"chat-1": 4}, "new users")


@check("12.2", slow=True)
def haproxy_retries_on_another_server(workspace: Workspace, block: str) -> None:
    healthy, failing = Backend(workspace, "healthy"), Backend(workspace, "failing")
    servers = f"server healthy {healthy.address} cookie a\nserver failing {failing.address} cookie b\n"
    below = HaProxy(workspace, f"backend chat\ncookie SERVER insert\n{servers}{workspace.fill(block)}")
    expect_equal(below.stat("failing", "status"), "no check", "the status with default-server below the server lines")
    proxy = HaProxy(workspace, f"backend chat\ncookie SERVER insert\n{block}{servers}")
    proxy.wait_for("failing", "check_status", "L4OK")
    failing.go_silent()
    # The 1 after `option redispatch` matters for a sticky session, which would otherwise retry its own server first.
    response = request(workspace.connect(proxy.port), "/", "Cookie: SERVER=b")
    expect_equal((response.status, response.headers["Backend"]), (200, "healthy"), "the response")
    expect(int(proxy.stat("failing", "wredis")) > 0, "no request was sent to another server")
    expect_equal(proxy.stat("failing", "wretr"), "0", "retries on the silent server")
    proxy.wait_for("failing", "status", "DOWN")
