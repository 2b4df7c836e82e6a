"""Generates nginx configurations from the directives that the lab supports, and damages them."""
import random
import re

Files = dict[str, list[str]]

# The included file keeps real nginx inside its folder, so this line is never damaged.
HTTP = "http { include local.conf;"
TIMES = ["5", "4s", "9000ms", "1h", "1m30s", "7d", "'1h 5m'"]
FLAGS = ["on", "off", "ON"]
MAIN = {"worker_processes": ["1", "auto"], "worker_rlimit_nofile": ["1024"], "worker_shutdown_timeout": TIMES, "error_log": ["stderr", "stderr warn"]}
EVENTS = {"worker_connections": ["768", "512"], "multi_accept": FLAGS}
DEBIAN = {"sendfile": FLAGS, "tcp_nopush": FLAGS, "types_hash_max_size": ["2048"], "default_type": ["application/octet-stream"],
          "ssl_protocols": ["TLSv1.2 TLSv1.3"], "ssl_prefer_server_ciphers": FLAGS, "access_log": ["off", "access.log"], "gzip": FLAGS}
UPSTREAM = {"keepalive": ["1", "16"], "keepalive_timeout": TIMES, "keepalive_requests": ["100"]}
SERVER_PARAMETERS = ["weight=2", "max_fails=0", "fail_timeout=30s"]
SETTINGS = {"proxy_http_version": ["1.0", "1.1", "1.1"], "proxy_connect_timeout": TIMES, "proxy_read_timeout": TIMES, "proxy_send_timeout": TIMES,
            "proxy_next_upstream": ["off", "error timeout", "http_502 non_idempotent"], "proxy_next_upstream_tries": ["0", "2"],
            "keepalive_timeout": ["65", "75s 60s"], "client_max_body_size": ["0", "10M"], "proxy_redirect": ["off", "http:// https://"],
            "proxy_buffering": FLAGS, "proxy_cache_bypass": ["$http_upgrade"]}
HEADERS = ["Host $host", "Host $http_host", "host ${host}:8443", "Host $remote_addr", "Upgrade $http_upgrade", "upgrade websocket",
           'Connection "upgrade"', "Connection ''", "Connection $connection_upgrade", "CONNECTION $http_connection",
           "X-Forwarded-For $proxy_add_x_forwarded_for", "X-Forwarded-Proto $scheme"]
MAPS = [["default upgrade;", "'' close;"], ["websocket Upgrade;"], ["default $http_connection;", '"" "";']]
LOCATIONS = ["= /", "/ws", "/ws/", "= /ws", "^~ /api", "/api/v1/"]
NAMES = ["_", "chat.example", "*.example", "www.* other.test", ".chat.example"]
WRONG_WORDS = ["60sec", "0", "1", "-1", "1.5s", "1M", "5s1m", "check", "backup", "weight=0", "fail_timeout=500ms", "on", "default", "''", "$nothing", "$",
               "${host", "apps", "http://apps", "http://app:8080", "127.0.0.1:99999", "default_server", "="]


def some(rng: random.Random, directives: dict[str, list[str]], share: float) -> list[str]:
    return [f"{name} {rng.choice(values)};" for name, values in directives.items() if rng.random() < share]


def settings(rng: random.Random) -> list[str]:
    lines = some(rng, SETTINGS, 0.15) + [f"proxy_set_header {header};" for header in rng.sample(HEADERS, rng.choice([0, 0, 1, 3, 4]))]
    if rng.random() < 0.1:
        lines.append("include headers.conf; # It's shared; {see there}")
    rng.shuffle(lines)
    return lines


def location(rng: random.Random, path: str, backend: str) -> list[str]:
    lines = settings(rng)
    if rng.random() < 0.9:
        lines.insert(rng.randint(0, len(lines)), f"proxy_pass http://{rng.choice(['app', 'app/', 'app/v2', 'app/v2/', backend])};")
    if path == "/ws/" and rng.random() < 0.5:
        lines += location(rng, "/ws/room", backend)
    return [f"location {path} {{", *lines, "}"]


def server(rng: random.Random, listen: str, name: str, backend: str) -> list[str]:
    lines = [f"listen {listen};", f"server_name {name};", *settings(rng)]
    for path in ["/", *rng.sample(LOCATIONS, rng.randint(0, 3))]:
        lines += location(rng, path, backend)
    return ["server {", *lines, "}"]


def generate(rng: random.Random, listen: str, backend: str) -> Files:
    """Returns a valid configuration."""
    upstream = ["upstream app {", f"server {backend} {' '.join(rng.sample(SERVER_PARAMETERS, rng.randint(0, 3)))};",
                f"server {backend} {rng.choice(['down', 'backup'])};", rng.choice(["", "least_conn;", "ip_hash;"]), *some(rng, UPSTREAM, 0.5), "}"]
    names = rng.sample(NAMES, 2)
    blocks = [upstream, ["map $http_upgrade $connection_upgrade {", *rng.choice(MAPS), "}"], server(rng, listen, names[0], backend)]
    if rng.random() < 0.4:
        blocks.append(server(rng, listen + rng.choice(["", " default_server"]), names[1], backend))
    rng.shuffle(blocks)

    main = [*some(rng, MAIN, 0.5), "events {", *some(rng, EVENTS, 0.7), "}", HTTP, *some(rng, DEBIAN, 0.3), *settings(rng), "include site.conf;", "}"]
    return {"nginx.conf": main, "site.conf": sum(blocks, []), "headers.conf": [f"proxy_set_header {rng.choice(HEADERS)};"]}


def damage(rng: random.Random, files: Files) -> None:
    """Makes one editing mistake, which may leave the configuration valid."""
    positions = [(lines, i) for lines in files.values() for i, line in enumerate(lines) if line not in ("", HTTP)]
    lines, i = rng.choice(positions)
    other_lines, j = rng.choice(positions)
    line = lines[i]
    column = rng.randrange(len(line))
    start, end = rng.choice([word.span() for word in re.finditer(r"(?<= )[^ ;{]+", line)] or [(0, 0)])
    lines[i:i + 1] = rng.choice([
        [], [line, line], [line, other_lines[j]], [line[:-1]], line.split(" "),
        [line[:column] + line[column + 1:]],
        [line[:column] + rng.choice(";{}\"'# x\\") + line[column:]],
        [line[:start] + line[end:]],
        [line[:start] + rng.choice(WRONG_WORDS) + line[end:]],
        [f"{line[:end]} {rng.choice(WRONG_WORDS)}{line[end:]}"]])
