#!/usr/bin/env python3
"""Verifies that a pause has taken effect when Process.pause returns. It starts no server."""
import subprocess
import sys
import unittest
from pathlib import Path

sys.dont_write_bytecode = True

from workspace import Failure, Workspace

THREADS = """
import threading
for _ in range(50):
    threading.Thread(target=threading.Event().wait).start()
print("ready", flush=True)
while True:
    print(input(), flush=True)
"""


class Pause(unittest.TestCase):
    def test_every_thread_stops_until_the_program_resumes(self) -> None:
        with Workspace() as workspace:
            process = workspace.start(sys.executable, "-c", THREADS, stdin=subprocess.PIPE)
            workspace.wait_for_output(process, "ready")
            statuses = list(Path(f"/proc/{process.popen.pid}/task").glob("*/status"))
            for turn in range(10):
                process.pause()
                self.assertEqual(sum("T (stopped)" in status.read_text() for status in statuses), 51)
                process.resume()
                process.write(f"turn {turn}\n")
                workspace.wait_for_output(process, f"turn {turn}")

    def test_a_program_that_ended_is_reported(self) -> None:
        with Workspace() as workspace:
            process = workspace.start("echo", "bad setting")
            process.popen.wait()
            self.assertRaisesRegex(Failure, "bad setting", process.pause)


if __name__ == "__main__":
    unittest.main()
