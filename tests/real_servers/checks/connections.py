"""TCP connections and HTTP keep-alive, seen with curl, ss and sysctl."""
import socket
import ssl
import time

from registry import check
from web_servers import Backend, request, start_nginx, wait_for_close
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match

RESPOND = "location / { return 204; }"


def time_wait_sockets(workspace: Workspace, side: str, port: int) -> int:
    return len(workspace.run("ss", "-Htan", "state", "time-wait", side, f"{LOOPBACK}:{port}").splitlines())


@check("07.1")
def ss_counts_time_wait_sockets_by_peer(workspace: Workspace, block: str) -> None:
    app = Backend(workspace)
    # These connections stay open until all exist, so none of them reuses another's port.
    connections = [workspace.connect(app.port) for _ in range(5)]
    for connection in connections:
        request(connection)
        connection.close()
    workspace.wait(lambda: time_wait_sockets(workspace, "dst", app.port) == 5, "the sockets to reach TIME_WAIT")
    leaked = workspace.connect(app.port)
    request(leaked, "/", "Connection: close")
    wait_for_close(workspace, leaked)
    output = workspace.shell(workspace.fill(block))
    expect_match(rf"^ *5 {app.address}$", output)
    expect_match(r"^[1-9]\d*\nnet.ipv4.ip_local_port_range = \d+\s+\d+\nnet.ipv4.tcp_tw_reuse = [012]$", output)


@check("07 ...ip_local_port_range=10240 65535", "07 net.ipv4.tcp_tw_reuse=1")
def the_kernel_has_these_settings(workspace: Workspace, *settings: str) -> None:
    """Writing them would change the whole machine, so they are only read."""
    for setting in settings:
        name, _, value = setting.replace("...", "net.ipv4.").partition("=")
        expect_equal(len(workspace.run("sysctl", "-n", name).split()), len(value.split()), f"the number of values of {name}")


@check("07.2", "08.1")
def curl_shows_the_handshake_and_the_reuse(workspace: Workspace, handshake: str, reuse: str) -> None:
    reusing, closing = (f"http://{LOOPBACK}:{start_nginx(workspace, setting + RESPOND)}/" for setting in ("", "keepalive_timeout 0;"))
    lookup, connect = map(float, workspace.shell(workspace.fill(handshake, {"URL": reusing})).split())
    expect(0 < lookup < connect, f"the handshake took from {lookup} to {connect}")
    expect_equal(workspace.shell(workspace.fill(reuse, {"URL": reusing})), "1\n0\n", "new connections with keep-alive")
    expect_equal(workspace.shell(workspace.fill(reuse, {"URL": closing})), "1\n1\n", "new connections without it")


@check("07 Connection: close", "keep-alive.lab close=server")
def connection_close_moves_time_wait_to_the_server(workspace: Workspace, header: str, row: str) -> None:
    expect_equal(row, header, "the header in the experiment")
    port = start_nginx(workspace, RESPOND)
    with workspace.connect(port) as connection:
        client_port = connection.getsockname()[1]
        request(connection, "/", header)
        wait_for_close(workspace, connection, timeout_s=55)
    workspace.wait(lambda: time_wait_sockets(workspace, "dst", client_port), "the server's socket to reach TIME_WAIT")
    expect_equal(workspace.run("ss", "-Htan", "src", f"{LOOPBACK}:{client_port}", "dst", f"{LOOPBACK}:{port}"), "", "the client's socket")


@check("08 Connection: keep-alive", "08 keepalive_timeout 75s;", "keep-alive.lab keepalive=header")
def only_the_server_decides_its_idle_timeout(workspace: Workspace, header: str, long: str, row: str) -> None:
    expect_equal(row, header, "the header in the experiment")
    short = "keepalive_timeout 2s;"
    short_port, long_port = start_nginx(workspace, short + RESPOND), start_nginx(workspace, long + RESPOND)
    kept = workspace.connect(long_port)
    request(kept)
    clients: list[tuple[list[str], list[str]]] = [([], []), ([header], []), ([], ["SO_KEEPALIVE=1", "TCP_KEEPIDLE=1"])]
    for headers, settings in clients:
        connection = workspace.connect(short_port)
        for name, value in (setting.split("=") for setting in settings):
            connection.setsockopt(socket.SOL_SOCKET if name.startswith("SO_") else socket.IPPROTO_TCP, getattr(socket, name), int(value))
        start = time.monotonic()
        request(connection, "/", *headers)
        # The default of nginx is 75 s.
        wait_for_close(workspace, connection, timeout_s=55)
        expect(time.monotonic() - start >= 1.9, "nginx closed the connection before its timeout")
    expect_equal(request(kept).status, 204, "the status on the connection with the longer timeout")


@check("keep-alive.lab protocol", lesson="07")
def ssl_protocols_selects_the_handshake(workspace: Workspace, rows: dict[str, str]) -> None:
    key = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes", "-keyout", "key.pem"]
    workspace.run("openssl", "req", "-x509", *key, "-subj", "/CN=shop", "-addext", "subjectAltName=DNS:shop", "-out", "cert.pem")
    client = ssl.create_default_context(cafile=workspace.folder / "cert.pem")
    for value, setting in rows.items():
        port = workspace.port()
        start_nginx(workspace, f"listen {LOOPBACK}:{port} ssl; ssl_certificate cert.pem; ssl_certificate_key key.pem; {setting} {RESPOND}")
        workspace.wait(lambda: workspace.run("ss", "-Htln", "src", f"{LOOPBACK}:{port}"), "nginx to listen for TLS")
        with client.wrap_socket(workspace.connect(port), server_hostname="shop") as connection:
            expect_equal(connection.version(), {"tls12": "TLSv1.2", "tls13": "TLSv1.3"}[value], f"the version with `{setting}`")
            expect_equal(request(connection).status, 204, "the status")
