"""Validates the example's Compose file without Docker, and compares it with what `start` runs."""
import json
from pathlib import Path

from chat_site import CHATS, EXAMPLE, PORTS, SENTINELS
from workspace import LOOPBACK, SERVERS, Workspace, expect_equal, expect_match

COMPOSE = SERVERS / "compose/bin/docker-compose"


def check_compose(workspace: Workspace) -> str:
    services = json.loads(workspace.run(COMPOSE, "-f", EXAMPLE / "compose.yaml", "config", "--format", "json"))["services"]
    published = {(port["host_ip"], port["target"]) for service in services.values() for port in service.get("ports", [])}
    expect_equal(published, {(LOOPBACK, PORTS["nginx"]), (LOOPBACK, PORTS["prometheus"])}, "the published ports")

    del services["network"]
    expect_equal({name: service["network_mode"] for name, service in services.items()}, dict.fromkeys(PORTS, "service:network"), "the servers")
    for name in CHATS:
        expect_equal(services[name]["command"], [f"--server.port={PORTS[name]}", f"--spring.application.name={name}"], f"the arguments of {name}")
    for name in SENTINELS:
        expect_equal(services[name]["command"], ["--sentinel", "--port", str(PORTS[name])], f"the arguments of {name}")
    options = expect_match(r"--bind-address=.*", (EXAMPLE / "serve").read_text())[0].split()
    expect_equal(services["mysql"]["command"], options, "the arguments of mysql")

    mounted = {Path(volume["source"]) for service in services.values() for volume in service.get("volumes", []) if volume["type"] == "bind"}
    expect_equal(mounted, set((EXAMPLE / "config").iterdir()) - {EXAMPLE / "config/listen.conf"}, "the mounted files")
    return "the file is valid, and has the servers and configuration files of `start`"
