"""Consistent hashing in nginx and HAProxy."""
import ipaddress
from collections import Counter

from registry import check
from web_servers import Backend, HaProxy, request, start_nginx
from workspace import LOOPBACK, Workspace, expect, expect_equal

# These are the simulator's first addresses. They are only text in a header, and every connection stays on loopback.
USERS = [str(ipaddress.ip_address("100.64.0.1") + number) for number in range(1000)]


def start_haproxy(workspace: Workspace, section: str) -> int:
    """HaProxy's frontend needs a backend named chat, which takes the client's address from a header."""
    return HaProxy(workspace, section.replace("backend app", "backend chat\nhttp-request set-src hdr(X-User)")).port


def servers_of(workspace: Workspace, port: int, users: list[str]) -> list[str]:
    with workspace.connect(port) as connection:
        return [request(connection, f"/{user}", f"X-User: {user}").headers["Backend"] for user in users]


def count_moves(before: list[str], after: list[str]) -> int:
    return sum(old != new for old, new in zip(before, after))


def server_lines(apps: list[Backend], options: str = "") -> str:
    return "".join(f"\nserver {app.name} {app.address} {options.format(app.name)}" for app in apps)


@check("26.1")
def nginx_moves_urls_only_to_the_new_server(workspace: Workspace, block: str) -> None:
    a, b, c = (Backend(workspace, name) for name in "abc")
    ring = f"upstream caches {{\n{workspace.fill(block)}server {a.address}; server {b.address}; }}"
    for upstream, is_ring in ((ring, True), (ring.replace(" consistent;", ";"), False)):
        before, after = (servers_of(workspace, start_nginx(workspace, "location / { proxy_pass http://caches; }", text), USERS[:300])
                         for text in (upstream, upstream.replace("}", f"server {c.address}; }}")))
        expect_equal({new for old, new in zip(before, after) if old != new}, {"c"} if is_ring else {"a", "b", "c"}, "where URLs moved")
        expect_equal(count_moves(before, after) > 150, not is_ring, "whether most URLs moved")


@check("26.2")
def ids_keep_the_other_servers_in_place(workspace: Workspace, block: str) -> None:
    a, b, c = (Backend(workspace, name) for name in "abc")
    section = workspace.fill(block, {"10.0.0.1:8080": a.address, "10.0.0.2:8080": b.address}) + f"\nserver c {c.address} id 3 weight 10\n"
    without_ids = section.replace(" id 1", "").replace(" id 2", "").replace(" id 3", "")
    for text, has_ids in ((section, True), (without_ids, False)):
        shorter = "\n".join(line for line in text.splitlines() if a.address not in line)
        before, after = (servers_of(workspace, start_haproxy(workspace, config), USERS[:300]) for config in (text, shorter))
        expect_equal({old for old, new in zip(before, after) if old != new}, {"a"} if has_ids else {"a", "b", "c"}, "whose users moved")


@check("26 hash-type consistent", "26 default-server weight 100", "consistent-hashing.lab policy=modulo")
def a_ring_moves_few_users_but_never_splits_one_address(workspace: Workspace, ring: str, weight: str, balance: str) -> None:
    apps = [Backend(workspace, name) for name in "abcde"]

    def assign(directives: str, count: int, users: list[str]) -> list[str]:
        return servers_of(workspace, start_haproxy(workspace, f"backend app\n{balance}\n{directives}{server_lines(apps[:count])}"), users)

    modulo, four = assign("", 4, USERS), assign(ring, 4, USERS)
    expect_equal(count_moves(modulo, assign("", 5, USERS)), 800, "users that modulo moved")
    expect_equal(count_moves(four, assign(ring, 5, USERS)), 202, "users that the ring moved")
    expect(count_moves(modulo, four) > 500, "switching to a ring moved few users")
    for directives, count in ((ring, 3), (ring, 5), (f"{ring}\n{weight}", 3)):
        expect_equal(len(set(assign(directives, count, USERS[:1] * 30))), 1, "servers of one address")


@check("26 balance roundrobin")
def one_address_is_spread_without_a_hash(workspace: Workspace, roundrobin: str) -> None:
    apps = [Backend(workspace, name) for name in "abc"]
    for directives in (roundrobin + server_lines(apps), f"{roundrobin}\ncookie SERVER insert indirect" + server_lines(apps, "cookie {}")):
        port = start_haproxy(workspace, f"backend app\n{directives}")
        expect_equal(Counter(servers_of(workspace, port, [LOOPBACK] * 30)), dict.fromkeys("abc", 10), "requests per server")
    expect_equal({request(workspace.connect(port), "/", "Cookie: SERVER=b").headers["Backend"] for _ in range(5)}, {"b"}, "servers of one browser")
