"""Celery for tests/bench/jobs: adds the job of each line of its input; a second process is the worker."""

import os
import sys
import time
from pathlib import Path

from celery import Celery

FOLDER = Path(os.environ["JOBS_FOLDER"])
SENTINEL = os.environ.get("JOBS_SENTINEL")
BROKER = f"sentinel://127.0.0.1:{SENTINEL}" if SENTINEL else f"redis://127.0.0.1:{os.environ['JOBS_PORT']}"

app = Celery("jobs", broker=BROKER)
app.conf.update(task_acks_late=True, broker_transport_options={"master_name": "red"})


def note(file: str, number: int) -> None:
    with (FOLDER / file).open("a") as lines:
        print(number, file=lines)


def work(number: int) -> None:
    note("done", number)
    while (FOLDER / f"hold-{number}").exists():
        time.sleep(0.1)


task = app.task(work, name="work")
if os.fork() == 0:
    app.worker_main(["worker", "--concurrency=1", "--without-mingle", "--without-gossip", "--without-heartbeat"])
for line in sys.stdin:
    task.apply_async([int(line)], retry_policy={"max_retries": 100, "interval_start": 0.5, "interval_max": 0.5})
    note("added", int(line))
