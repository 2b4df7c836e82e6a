"""The tables of Redis Cluster, on real clusters, Sentinels and Lettuce."""
from deployment import run_column
from tradeoff_table import Measured, Table, comparison, unmeasured
from workspace import Workspace

unmeasured("slots", "cost", "a sum of list prices")


@comparison("slots")
def writes_after_a_dead_master(workspace: Workspace, table: Table) -> list[Measured]:
    writes = {option: outcome.throughput for option, outcome in run_column(workspace, table, "writes").items()}
    return [Measured("writes", writes, close=True)]


@comparison("slots", question="cluster")
def sentinel_or_cluster(workspace: Workspace, table: Table) -> list[Measured]:
    def measure(column: str) -> Measured:
        # A failover can come a second earlier or later, which is 100 orders.
        return Measured(column, {option: outcome.failed for option, outcome in run_column(workspace, table, column).items()}, noise=100)

    return [measure("host"), measure("full")]
