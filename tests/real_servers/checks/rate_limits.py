"""Rate limits in nginx."""
import http.client
import time
from concurrent.futures import ThreadPoolExecutor

from registry import check
from web_servers import Backend, request, start_nginx
from workspace import Workspace, expect, expect_equal


@check("25.3", "25.4", "rate-limit.lab limiter=token", "rate-limit.lab limiter=leaky",
       "25 limit_req ... burst=100 nodelay;", "25 limit_req ... burst=100;")
def nginx_rejects_or_queues_a_burst(workspace: Workspace, zone: str, block: str, nodelay: str, queued: str, *options: str) -> None:
    app = Backend(workspace)
    location = workspace.fill(block) + f"\nlocation /search {{ proxy_pass http://{app.address}; }}"
    expect_equal([option.replace("...", "zone=api") for option in options], [nodelay, queued], "the options of the Fix step")
    expect(nodelay in location, "the block is not the token bucket of the Fix step")

    def get(port: int) -> http.client.HTTPResponse:
        with workspace.connect(port) as connection:
            return request(connection, "/search")

    port, start = start_nginx(workspace, location, zone), time.monotonic()
    statuses = [get(port).status for _ in range(300)]
    refilled = 10 * (time.monotonic() - start)
    expect_equal(statuses[:101], [200] * 101, "the statuses of the burst")
    expect_equal(set(statuses), {200, 429}, "the statuses")
    expect(statuses.count(200) <= 102 + refilled, f"{statuses.count(200)} requests passed")
    expect_equal(get(start_nginx(workspace, location, zone)).status, 200, "the status from a second instance")

    port, start = start_nginx(workspace, location.replace(nodelay, queued), zone), time.monotonic()
    with ThreadPoolExecutor(30) as threads:
        expect_equal([response.status for response in threads.map(get, [port] * 30)], [200] * 30, "the statuses with a queue")
    expect(time.monotonic() - start >= 2.8, "nginx forwarded more than 10 requests per second")
