"""Pastes the choice of a server into HAProxy, and the rate limits into nginx."""
import time

from answers import Lab, pasted
from checks.hashing import USERS, servers_of, start_haproxy
from web_servers import Backend, request
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match


@pasted("consistent-hashing", "haproxy-hash", "haproxy-cookie")
def haproxy_keeps_each_user_on_one_server(workspace: Workspace, lab: Lab) -> None:
    for option in ("", "modulo", "cookie"):
        a, b, c = (Backend(workspace, name) for name in "abc")
        section, validate, check = (step.code for step in lab.answer("consistent-hashing").steps(option))
        section = workspace.fill(section, {"10.0.0.1:8080": a.address, "10.0.0.2:8080": b.address})
        port = start_haproxy(workspace, section)
        workspace.shell(workspace.fill(validate, {"/etc/haproxy/haproxy.cfg": f"haproxy-{port}.cfg"}))
        output = workspace.shell(workspace.fill(check, {"localhost": f"{LOOPBACK}:{port}"}))
        larger = start_haproxy(workspace, f"{section}server c {c.address} id 3 weight 10\n")
        if option == "cookie":
            cookie = expect_match(r"SERVER=(\w)", output)
            servers = {request(workspace.connect(larger), "/", f"Cookie: {cookie[0]}").headers["Backend"] for _ in range(5)}
            expect_equal(servers, {cookie[1]}, "the servers of one browser")
            continue
        expect_equal(sorted([len(a.requests), len(b.requests)]), [0, 10], "the requests of each server")
        moves = zip(servers_of(workspace, port, USERS[:100]), servers_of(workspace, larger, USERS[:100]))
        expect_equal({new for old, new in moves if old != new}, set("abc" if option == "modulo" else "c"), "where users moved")


@pasted("rate-limit", "nginx-limit-req")
def a_reloaded_nginx_limits_only_the_api(workspace: Workspace, lab: Lab) -> None:
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    for option in ("token", "leaky"):
        zone, limit, reload, check = (step.code for step in lab.answer("rate-limit").steps(option))
        port = workspace.port()
        template = f"""daemon off; pid {option}.pid; error_log stderr notice; events {{}} http {{ access_log off; {paths} %s
            server {{ listen {LOOPBACK}:{port}; location / {{ empty_gif; }} location /api/ {{ %s empty_gif; }} }} }}"""
        config = workspace.write(f"{option}.conf", template % ("", ""))
        nginx = workspace.start("nginx", "-e", "stderr", "-p", workspace.folder, "-c", config)
        workspace.wait_for_output(nginx, r"start worker process \d")
        config.write_text(template % (zone, limit))
        workspace.shell(f'nginx() {{ command nginx -e stderr -p "{workspace.folder}" -c "{config}" "$@"; }}\n{reload}')
        workspace.wait_for_output(nginx, r"worker process \d+ exited")
        check, start = workspace.fill(check, {"localhost": f"{LOOPBACK}:{port}"}), time.monotonic()
        passed = int(expect_match(r"\A *(\d+) 200\n *\d+ 429\n\Z", workspace.shell(check))[1])
        expect(100 <= passed <= 102 + 10 * (time.monotonic() - start), f"{passed} requests passed")
        expect_equal("delaying request" in nginx.output(), option == "leaky", "whether nginx queued requests")
        expect_equal(workspace.shell(check.replace("/api/", "/")).split(), ["300", "200"], "the statuses outside the API")
