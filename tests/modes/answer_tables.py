#!/usr/bin/env python3
"""answer_tables.py OUTAGE layouts|size: checks the JSON of the built-in answers.

`layouts` requires each answer to recommend a row, and every setting to come from a block.
`size` requires the size answer to leave room for the OS, and the RAM that it prescribes to be enough.
"""
import functools
import json
import re
import subprocess
import sys
from pathlib import Path

OUTAGE = sys.argv[1]


@functools.cache
def ask(experiment, question, *fields):
    return json.loads(subprocess.check_output([OUTAGE, "explore", experiment, "--question", question, *fields, "--json", "--lang", "en"]))


def find_cell(table, option, column):
    return next(cell for row in table["options"] for cell in row["cells"] if (row["name"], cell["column"]) == (option, column))


def find_questions():
    """Yields each experiment that has answers with each of its questions."""
    for path in sorted(Path(__file__).resolve().parents[2].glob("lessons/experiments/*.lab")):
        for name in re.findall(r"^tradeoffs (?:question|include) ([\w-]*)", path.read_text(), re.MULTILINE):
            yield path.stem, name or "main"


def check_layouts():
    for experiment, question in find_questions():
        table = ask(experiment, question)
        assert table["recommended"], f"{experiment} {question} recommends no row"
        for option in table["options"]:
            place = f"{experiment} {question} {option['name']}"
            assert [cell["column"] for cell in option["cells"]] == [column["name"] for column in table["columns"]], place
            assert option["settings"] == "".join(step["code"] for step in option["steps"]), place
            assert not option["listed"] or all(step["block"] for step in option["steps"]), f"{place} has settings without a block"

    # The table's 300 users are the small chat that one kind of server suits.
    assert ask("connection-servers", "split")["recommended"] == "combined"

    # With the built-in prices, a WebSocket is the cheapest in total, and slow polling without its traffic.
    cost = ask("taxi", "cost")
    for column, order in (("total", ["ws", "poll", "fast"]), ("host", ["poll", "ws", "fast"])):
        cents = [find_cell(cost, option, column)["value"] for option in order]
        assert cents[0] < cents[1] < cents[2], f"{column}: {cents}"
    assert cost["recommended"] == "ws"


def check_size():
    for load, ram, reason, needed in (("data=1GB writes=20/s", "1GiB", "do not fit", "2 GiB"),
                                      ("data=1.65GB writes=20/s", "2GiB", "is tight", "4 GiB"),
                                      ("data=1.5GB writes=10000/s value=300B", "2GiB", "even a default snapshot", "4 GiB")):
        table = ask("persistence", "size", *load.split(), f"ram={ram}")
        assert table["recommended"] is None and reason in table["answer"] and f"{needed} of RAM" in table["answer"], table["answer"]
        assert find_cell(table, "both", "ram")["tight"] == (reason == "is tight"), load
        assert ask("persistence", "size", *load.split(), f"ram={needed}")["recommended"] == "both", f"{needed} is not enough for {load}"
    assert "snapshots barely fit" in ask("persistence", "size", "data=3.4GB", "ram=4GiB", "writes=750/s", "value=100KB")["answer"]
    heavy = ask("persistence", "size", "data=200MB", "writes=800/s", "value=100KB")
    assert heavy["recommended"] is None and "faster disk" in heavy["answer"], heavy["answer"]
    # Only a disk that lags takes the peak beyond twice the data, as the warning says.
    for disk, exceeds in (("125MB/s", True), ("725MB/s", False)):
        table = ask("persistence", "size", "data=1GB", "writes=3000/s", "value=100KB", f"disk={disk}")
        assert (find_cell(table, "both", "ram")["value"] > 2.1e9) == exceeds and "AOF's buffer" in table["cautions"][0], disk
    small = ask("persistence", "size", "data=20MB", "ram=1GiB", "writes=2/s")
    assert small["recommended"] == "both" and "replica" not in small["answer"], small["answer"]
    assert "replica" in ask("persistence", "size", "data=12GB", "ram=32GiB", "writes=200/s")["answer"]


{"layouts": check_layouts, "size": check_size}[sys.argv[2]]()
