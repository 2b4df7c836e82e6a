#!/usr/bin/env python3
"""Measures the CPU time of a request on Tomcat and on WebFlux, with the same controller in warm JVMs (ws.request-cost).

Run ./check spring first, which builds examples/spring. This takes about three minutes, and needs a quiet machine.
"""
import selectors
import socket
import statistics
import time

from spring_programs import JSON_JARS, TOMCAT_JARS, WEBFLUX_JARS, WebSocketServer
from workspace import Workspace, expect

CONNECTIONS = 32
WARM_UP_S = 40
ROUNDS = 4
ROUND_S = 5
STEADY_RATE = 1000
REQUEST = b"GET /items/42 HTTP/1.1\r\nHost: shop\r\nAccept: application/json\r\n\r\n"
# Tomcat sends the body in chunks, and WebFlux with a Content-Length.
RESPONSE_ENDS = (b"\r\n0\r\n\r\n", b"1000}")


def send_requests(workspace: Workspace, port: int, seconds: float, rate: float | None) -> int:
    """Returns the number of responses. Without a rate, each connection sends again as soon as it has its response."""
    idle: list[socket.socket] = [workspace.connect(port) for _ in range(CONNECTIONS)]
    selector = selectors.DefaultSelector()
    sent, start = 0, time.monotonic()

    while (elapsed_s := time.monotonic() - start) < seconds or selector.get_map():
        while idle and elapsed_s < seconds and (rate is None or sent <= elapsed_s * rate):
            connection = idle.pop(0)
            connection.sendall(REQUEST)
            selector.register(connection, selectors.EVENT_READ, bytearray())
            sent += 1

        for key, _ in selector.select(0.001):
            data = key.fileobj.recv(4096)
            expect(data, "the server closed a connection in the middle of a request")
            key.data.extend(data)
            is_chunked = b"chunked" in key.data
            if not key.data.endswith(RESPONSE_ENDS[0] if is_chunked else RESPONSE_ENDS[1]):
                continue
            expect(key.data.startswith(b"HTTP/1.1 200"), key.data.decode())
            selector.unregister(key.fileobj)
            idle.append(key.fileobj)

    for connection in idle:
        connection.close()
    return sent


def measure_request_us(workspace: Workspace, server: WebSocketServer, rate: float | None) -> float:
    before_s = server.cpu_seconds()
    count = send_requests(workspace, server.port, ROUND_S, rate)
    return (server.cpu_seconds() - before_s) / count * 1e6


def main() -> None:
    # Tomcat would otherwise close every 100th connection, and the lab charges accepts separately.
    options = ["-Xmx512m", "-XX:+UseG1GC", "-XX:-UseDynamicNumberOfCompilerThreads", "-Dserver.tomcat.max-keep-alive-requests=-1"]
    with Workspace() as workspace:
        servers = {name: WebSocketServer(workspace, "JsonEndpoint", f"{jars}|{JSON_JARS}", options)
                   for name, jars in {"Tomcat": TOMCAT_JARS, "WebFlux": WEBFLUX_JARS}.items()}
        for name, server in servers.items():
            print(f"{name}: warmed up with {send_requests(workspace, server.port, WARM_UP_S, None):,} requests", flush=True)

        for load, rate in {"saturated": None, f"{STEADY_RATE}/s": STEADY_RATE}.items():
            # The servers take turns, so that a change in the machine's speed affects both.
            rounds = [{name: measure_request_us(workspace, server, rate) for name, server in servers.items()} for _ in range(ROUNDS)]
            for name in servers:
                times_us = [round(results[name]) for results in rounds]
                print(f"{name}, {load}: {statistics.median(times_us):.0f} us per request {times_us}", flush=True)


if __name__ == "__main__":
    main()
