"""Pastes the choice of a server into HAProxy, and the rate limits into nginx."""
import time

from answers import Lab, Step, pasted
from checks.hashing import USERS, servers_of, start_haproxy
from operators import HaProxyOperator, Operator, nginx_examples
from pasted_java import code_of
from web_servers import Backend, request
from workspace import LOOPBACK, Workspace, expect, expect_equal, expect_match


@pasted("consistent-hashing", "haproxy-hash", "haproxy-cookie")
def haproxy_keeps_each_user_on_one_server(workspace: Workspace, lab: Lab) -> None:
    for option in ("", "modulo", "cookie"):
        a, b, c = (Backend(workspace, name) for name in "abc")
        steps, reader = lab.answer("consistent-hashing").steps(option), HaProxyOperator(workspace, [a.address, b.address])
        reader.follow(steps)
        section = reader.localize(*code_of(steps, "haproxy"))
        port = start_haproxy(workspace, section)
        larger = start_haproxy(workspace, f"{section}server c {c.address} id 3 weight 10\n")
        if option == "cookie":
            cookie = expect_match(r"SERVER=(\w)", reader.last_output)
            servers = {request(workspace.connect(larger), "/", f"Cookie: {cookie[0]}").headers["Backend"] for _ in range(5)}
            expect_equal(servers, {cookie[1]}, "the servers of one browser")
            continue
        expect_equal(sorted([len(a.requests), len(b.requests)]), [0, 10], "the requests of each server")
        moves = zip(servers_of(workspace, port, USERS[:100]), servers_of(workspace, larger, USERS[:100]))
        expect_equal({new for old, new in moves if old != new}, set("abc" if option == "modulo" else "c"), "where users moved")


@pasted("consistent-hashing", "haproxy-cookie")
def a_mistake_in_haproxy_cfg_is_undone(workspace: Workspace, lab: Lab) -> None:
    steps, reader = lab.answer("consistent-hashing").steps("cookie"), HaProxyOperator(workspace, [Backend(workspace).address] * 2)
    original = reader.config.read_text()
    # The first mistake is invalid, but the second takes effect and sets no cookie.
    for mistake, number in (("misspelled", 4), ("rewrite", 6)):
        reader.examples["insert indirect nocache httponly"] = mistake
        reader.follow(steps, stop=("haproxy-cookie", number))
        expect_equal(reader.config.read_text(), original, "the config after the stop")
        with workspace.connect(reader.port) as user:
            expect_equal(request(user).status, 200, "the status after the stop")

    reader.config.write_text(f"{original}misspelled\n")
    reader.follow(steps, stop=("haproxy-cookie", 1))


@pasted("rate-limit", "nginx-limit-req")
def a_reloaded_nginx_limits_only_the_api(workspace: Workspace, lab: Lab) -> None:
    paths = "".join(f"{kind}_temp_path {kind};" for kind in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    for option in ("token", "leaky"):
        *steps, check = lab.answer("rate-limit").steps(option)
        port = workspace.port()
        template = f"""daemon off; pid {option}.pid; error_log stderr notice; events {{}} http {{ access_log access.log; {paths} %s
            server {{ listen {LOOPBACK}:{port}; location / {{ empty_gif; }} location /api/ {{ %s empty_gif; }} }} }}"""
        config = workspace.write(f"{option}.conf", template % ("", ""))
        nginx = workspace.start("nginx", "-e", "stderr", "-p", workspace.folder, "-c", config)
        workspace.wait_for_output(nginx, r"start worker process \d")
        pieces = {"http": "", "location": ""}

        def edit(step: Step) -> None:
            pieces[expect_match(r"the (\w+) block", step.place)[1]] = step.code
            config.write_text(template % tuple(pieces.values()))

        reader = Operator(workspace, edit, nginx_examples(workspace, config.name) | {"localhost": f"{LOOPBACK}:{port}", "/var/log/nginx/": ""})
        reader.follow(steps)
        workspace.wait_for_output(nginx, r"worker process \d+ exited")
        start = time.monotonic()
        reader.follow([check])
        statuses = reader.last_output.split()
        passed = statuses.count("200")
        expect_equal(statuses.count("429"), 300 - passed, "the rejected requests")
        expect(100 <= passed <= 102 + 10 * (time.monotonic() - start), f"{passed} requests passed")
        expect_equal("delaying request" in nginx.output(), option == "leaky", "whether nginx queued requests")
        expect_equal(workspace.shell(reader.localize(check.code).replace("/api/", "/")).split(), ["200"] * 300, "the statuses outside the API")
