"""Follows the nginx checklists on common layouts other than the drills', with real nginx and Spring Boot."""
import socket
import time
from dataclasses import replace

from answers import Lab, Step, read_blocks
from checklists import StepId, find_step
from debian_nginx_reader import LOCATION, SITE, NginxReader
from drill_users import make_handshake
from drill_web_hosts import APP_PORT, AppHost, NginxHost
from hosts import Network
from pasted_checks.debian_nginx import followed_on_nginx
from workspace import TIMEOUT_S, Workspace, expect, expect_equal, expect_match

ADDRESSES = {"app-1": "10.0.0.1", "app-2": "10.0.0.2", "web-1": "10.0.0.3"}
UPSTREAM = "upstream app {\nserver app-1:8080;\n}\n"
TWO_SERVERS = UPSTREAM.replace("}", "server app-2:8080;\n}")
SERVER = "server {\nlisten 80;\nlocation / {\ninclude proxy_params;\nproxy_pass http://app;\n}\n}\n"
DIRECT_SERVER = SERVER.replace("//app;", "//app-1:8080;")
# `certbot --nginx` moves the site to port 443, and adds a server that redirects to it. The checklist nginx-http2 adds http2.
CERTBOT = """server {
    server_name web-1;
    location / {
        proxy_pass http://app-1:8080;
    }
    listen 443 ssl http2;
    ssl_certificate /root/fullchain.pem;
    ssl_certificate_key /root/privkey.pem;
}
server {
    if ($host = web-1) {
        return 301 https://$host$request_uri;
    }
    listen 80;
    server_name web-1;
    return 404;
}
"""


class WebSite:
    def __init__(self, workspace: Workspace, lab: Lab, *apps: str) -> None:
        self.workspace = workspace
        self._lab = lab
        network = Network(workspace)
        self.apps = [AppHost(network, name, ADDRESSES) for name in apps]
        for app in self.apps:
            self.deploy(app)

        # Each worker counts its own failures, so only a single one makes the checks' counts exact.
        self.nginx = NginxHost(network, "web-1", ADDRESSES, workers=1)
        self.reader = NginxReader(self.nginx)

    def deploy(self, app: AppHost, *properties: str) -> None:
        app.write_files({"etc/app.options": "\n".join(f"-D{setting}" for setting in properties)})
        app.shell("app.service restart")
        self.workspace.wait(lambda: app.paste("pgrep -x java"), "the JVM")
        app.wait_until_started()

    def read_config(self) -> str:
        return (self.nginx.root / SITE).read_text()

    def configure(self, config: str) -> None:
        self.nginx.write_files({SITE: config})
        self.nginx.shell("systemctl start nginx; systemctl reload nginx")

    def steps(self, block: str) -> list[Step]:
        return read_blocks(self._lab.program, block)

    def follow(self, block: str) -> None:
        self.reader.follow(self.steps(block))

    def expect_stop(self, block: str, stop: StepId) -> str:
        """Checks that the stop comes before any edit, and returns its text."""
        config, steps = self.read_config(), self.steps(block)
        self.reader.follow(steps, stop)
        expect_equal(self.read_config(), config, "the config at the stop")
        return find_step(steps, stop).otherwise

    def request_page(self) -> str:
        return self.nginx.paste("curl -s -o /dev/null -w '%{http_code}' localhost")

    def _send_handshake(self) -> socket.socket:
        connection = self.workspace.enter_context(self.nginx.connect((self.nginx.address, 80), TIMEOUT_S))
        connection.sendall(make_handshake(self.nginx.address).encode())
        return connection

    def join(self, users: int) -> int:
        """Returns how many of the users get a WebSocket. They stay connected until the check ends."""
        return sum(self._send_handshake().recv(4096).startswith(b"HTTP/1.1 101") for _ in range(users))


def check_second_host_is_never_loaded(site: WebSite) -> None:
    site.configure(UPSTREAM + SERVER)
    careless = [replace(step, place=step.place.replace("unless it includes proxy_params", "")) for step in site.steps("nginx-websocket")]
    site.reader.follow([step for step in careless if step.block == "nginx-websocket"], ("nginx-websocket", 7))
    expect_equal(site.request_page(), "200", "the status at the stop")

    site.configure(site.read_config())
    expect_equal(site.request_page(), "400", "the status with two Host headers")


def check_reuse_keeps_websockets(site: WebSite) -> None:
    site.configure(UPSTREAM + SERVER)
    site.follow("nginx-websocket")
    site.expect_stop("nginx-reuse", ("nginx-reuse", 2))

    location = expect_match(LOCATION, site.read_config())[1]
    pages = location.replace("proxy_set_header Upgrade $http_upgrade;", "")
    site.configure(site.read_config().replace(location, f"{pages}}}\nlocation /ws {{\n{location}"))
    # The last step lists connections that close after 4 s, which a busy machine can miss.
    site.reader.follow(site.steps("nginx-reuse")[:-1])
    expect_equal(site.join(3), 3, "the users who join after both checklists")


def check_unused_upstream_stops(site: WebSite) -> None:
    bypass = SERVER.replace("listen 80;", "listen 80;\nlocation /ws { proxy_pass http://app-1:8080; }")
    for config in (UPSTREAM + DIRECT_SERVER, UPSTREAM + bypass, DIRECT_SERVER):
        site.configure(config)
        for block in ("nginx-spare", "nginx-deploy", "nginx-reuse"):
            remedy = site.expect_stop(block, ("nginx-upstream", 1))

    site.configure(expect_match("Put `(.+?)` above", remedy)[1] + "\n" + SERVER)
    site.follow("nginx-upstream")
    expect_equal(site.request_page(), "200", "the status with the suggested upstream")


def check_foreign_connection_is_not_reuse(site: WebSite) -> None:
    site.configure(UPSTREAM + SERVER)
    with site.nginx.connect((ADDRESSES["app-1"], APP_PORT), TIMEOUT_S):
        site.reader.follow(site.steps("nginx-reuse")[-1:], ("nginx-reuse", 9))


def check_https(site: WebSite) -> None:
    site.workspace.run("openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=web-1",
                       "-keyout", "privkey.pem", "-out", "fullchain.pem", cwd=site.nginx.root / "root")
    site.nginx.shell("echo cacert /root/fullchain.pem >>/root/.curlrc")
    site.configure(CERTBOT)
    site.reader.address = "http://web-1"
    site.expect_stop("nginx-websocket", ("nginx-websocket-check", 1))

    site.reader.address = "https://web-1"
    remedy = site.expect_stop("nginx-websocket", ("nginx-websocket-check", 3))
    site.deploy(site.apps[0], expect_match("Set `(.+?)`", remedy)[1])
    site.follow("nginx-websocket")


@followed_on_nginx("upgrade", "nginx-upstream", "nginx-websocket-check", "nginx-websocket", "nginx-reuse", quick=True)
def nginx_layouts_work_or_stop_before_a_reload(workspace: Workspace, lab: Lab) -> None:
    """The layouts share one app, because starting a JVM takes most of the CPU time."""
    site = WebSite(workspace, lab, "app-1")
    check_foreign_connection_is_not_reuse(site)
    check_second_host_is_never_loaded(site)
    check_unused_upstream_stops(site)
    check_reuse_keeps_websockets(site)
    check_https(site)


def join_after_rolling_restart(site: WebSite, users: int) -> int:
    for app in site.apps:
        app.shell("app.service stop")
        # A user who joins now keeps the WebSocket, so nginx does not learn that the other server has recovered.
        site.join(4)
        site.deploy(app)

    site.workspace.sleep(11)  # The default fail_timeout is 10 s.
    return site.join(users)


@followed_on_nginx("upgrade", "nginx-websocket")
def nginx_admits_everyone_after_a_rolling_restart_or_a_dead_host(workspace: Workspace, lab: Lab) -> None:
    site = WebSite(workspace, lab, "app-1", "app-2")
    site.configure(TWO_SERVERS + SERVER)
    site.follow("nginx-websocket")
    advised = site.read_config()
    expect_equal(join_after_rolling_restart(site, 20), 20, "the users who join")

    site.configure(advised.replace(" max_fails=0", ""))
    expect_equal(join_after_rolling_restart(site, 20), len(site.apps), "the users who join with the default max_fails")

    site.configure(advised)
    site.nginx.cut_link(site.apps[0])
    start = time.monotonic()
    expect_equal(site.join(1), 1, "the users who join while a host is silent")
    expect(1.9 < time.monotonic() - start < 5, "nginx did not leave the silent host after its connect timeout")
