"""The tables of Sentinel, on real Redis servers, Sentinels and Lettuce."""
from cell_script import Script
from deployment import Deployment, Outcome, run_column
from tradeoff_table import Measured, Table, comparison, unmeasured
from workspace import Workspace, expect

# The fault can come anywhere between two pings, and the election can come a second earlier or later.
NOISE_S = 1.5
ORDERS_PER_S = 50

unmeasured("replication", "cost", "it comes from a price list")
for setup in ("single", "replica"):
    for column in ("lost", "lag"):
        unmeasured("replication", column, "lost orders are counted on the final master, and this run ends without one", setup)


def compare_downtime(column: str, outcomes: dict[str, Outcome], noise_s: float = NOISE_S) -> Measured:
    return Measured(column, {option: outcome.downtime_s for option, outcome in outcomes.items()}, "s", close=True, noise=noise_s)


def compare_loss(column: str, outcomes: dict[str, Outcome]) -> Measured:
    expect(all(outcome.lost is not None for outcome in outcomes.values()), "a run ended without a master")
    return Measured(column, {option: outcome.lost or 0 for option, outcome in outcomes.items()}, close=True, noise=NOISE_S * ORDERS_PER_S)


@comparison("replication", question="failover")
def setups_with_a_dead_master(workspace: Workspace, table: Table) -> list[Measured]:
    outcomes = run_column(workspace, table, "host")
    return [compare_downtime("host", outcomes), compare_loss("lost", {"sentinel": outcomes["sentinel"]})]


@comparison("replication", question="failover")
def story_of_the_lagging_replica(workspace: Workspace, table: Table) -> list[Measured]:
    lost = Deployment(workspace, Script(table.cell("sentinel", "lag").script)).run().lost
    expect(lost is not None, "the run ended without a master")
    return [Measured("lag", {"sentinel": lost or 0}, close=True)]


@comparison("replication")
def timeout_with_a_dead_master(workspace: Workspace, table: Table) -> list[Measured]:
    return [compare_downtime(column, run_column(workspace, table, column)) for column in ("host", "crash")]


@comparison("replication")
def timeout_with_a_paused_master(workspace: Workspace, table: Table) -> list[Measured]:
    return [compare_loss(column, run_column(workspace, table, column)) for column in ("short", "long", "longest")]


@comparison("replication", question="app")
def settings_of_the_app(workspace: Workspace, table: Table) -> list[Measured]:
    paused = run_column(workspace, table, "lost")
    errors = {option: outcome.failed for option, outcome in paused.items()}
    return [compare_downtime("host", run_column(workspace, table, "host")), compare_loss("lost", paused),
            Measured("errors", errors, close=True, noise=NOISE_S * ORDERS_PER_S)]


@comparison("replication", question="sentinels")
def number_of_sentinels(workspace: Workspace, table: Table) -> list[Measured]:
    downtimes = [compare_downtime(column, run_column(workspace, table, column)) for column in ("master", "both")]
    return [*downtimes, compare_loss("link", run_column(workspace, table, "link"))]
