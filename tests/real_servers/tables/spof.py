"""The table of single points of failure, on real HAProxy, keepalived, Tomcat, Lettuce, Redis and Sentinel, at full scale."""
from deployment import run_column
from tradeoff_table import Measured, Table, comparison, unmeasured
from workspace import Workspace

unmeasured("spof", "cost", "a sum of list prices")
unmeasured("spof", "mysql", "the real system has no MySQL, whose failover time depends on the tool that promotes the replica")
for name in ("sockets", "stranded"):
    unmeasured("spof", name, "this app has no WebSockets; tests/truth/ws/deadhost.haproxy.lab has the figures of a real chat")


def measure_downtime(workspace: Workspace, table: Table, column: str) -> list[Measured]:
    downtimes = {option: outcome.downtime_s for option, outcome in run_column(workspace, table, column).items()}
    # The power cut can come anywhere in the second between two health checks, advertisements or pings.
    return [Measured(column, downtimes, "s", close=True, noise=1.2)]


@comparison("spof")
def server_loses_power(workspace: Workspace, table: Table) -> list[Measured]:
    return measure_downtime(workspace, table, "server")


@comparison("spof")
def balancer_loses_power(workspace: Workspace, table: Table) -> list[Measured]:
    return measure_downtime(workspace, table, "balancer")


@comparison("spof")
def redis_loses_power(workspace: Workspace, table: Table) -> list[Measured]:
    return measure_downtime(workspace, table, "redis")
