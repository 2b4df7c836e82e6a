"""Runs a cell's script in the lab, for a comparison that changes its scale or needs other metrics than the cell's."""
import csv
import itertools
import json
import re
import subprocess
from pathlib import Path

from tradeoff_table import Table
from workspace import expect


def run_script(table: Table, script: str) -> dict[str, float]:
    """Returns all metrics at the end of the run, in nanoseconds and bytes."""
    run = subprocess.run([table.program, "run", "-", "--json"], input=script, capture_output=True, text=True)
    expect(run.returncode == 0, f"the lab did not run this script: {run.stderr}\n{script}")
    metrics: dict[str, float] = json.loads(run.stdout)["variants"][0]["metrics"]
    return metrics


def count_each_second(program: Path, script: str, counter: str, seed: int) -> list[int]:
    """Returns by how much a counter such as users.failed grew in each second of the run."""
    script = re.sub(r"(?m)^run ", f"watch {counter}\nrun ", script, count=1)
    run = subprocess.run([program, "run", "-", "--csv", "--seed", str(seed)], input=script, capture_output=True, text=True)
    expect(run.returncode == 0, f"the lab did not run this script: {run.stderr}\n{script}")
    totals = [int(row["value"]) for row in csv.DictReader(run.stdout.splitlines())]
    return [later - earlier for earlier, later in itertools.pairwise([0, *totals])]


def explore_scripts(table: Table, *arguments: str) -> dict[str, str]:
    """Returns the script of each row that `outage explore` compares with these arguments."""
    run = subprocess.run([table.program, "explore", table.name, *arguments, "--json"], capture_output=True, text=True)
    expect(run.returncode == 0, f"the lab did not compare the rows of {table.name}: {run.stderr}")
    return {row["value"]: row["script"] for row in json.loads(run.stdout)["rows"]}


def fix_scripts(table: Table, *arguments: str) -> dict[str, str]:
    """Returns the script of each response of Fix it now. `arguments` are the settings, the faults and the time of the choice."""
    scripts = explore_scripts(table, *arguments, "--compare", "fixes")
    # Doing nothing is called nothing-2 in an experiment's second trouble.
    return {re.sub(r"^nothing-\d+$", "nothing", name): script for name, script in scripts.items()}
