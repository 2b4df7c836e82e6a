"""Follows the checklists for Debian's nginx, whose edits name their block at the start of the title."""
import re

from answers import Step
from checklists import Reader
from drill_web_hosts import NginxHost
from workspace import expect_match

MAIN = "etc/nginx/nginx.conf"
SITE = "etc/nginx/sites-enabled/default"
LOCATION = r"location / \{\n([^}]*\n)"
# The start of a step's title names a file, and the lines in it that the step edits.
PLACES = {
    "In the location": (SITE, LOCATION),
    "In the upstream": (SITE, r"upstream app \{\n([^}]*\n)"),
    "In the events": (MAIN, r"events \{\n([^}]*\n)"),
    "At the top": (MAIN, r"\A([^{]*\n)"),
}


def identify_directive(line: str) -> list[str]:
    words = line.replace(";", " ").split()
    return words[:2] if words[:1] in (["server"], ["proxy_set_header"]) else words[:1]


def list_headers(dump: str) -> list[str]:
    """Returns the headers that the location and its included files set, from the output of `nginx -T`."""
    def read_included(include: re.Match[str]) -> str:
        return dump.partition(f"/{include[1]}:\n")[2].partition("# configuration file")[0]

    location = re.sub(r"include (\S+);", read_included, expect_match(LOCATION, dump)[1])
    return re.findall(r"(?m)^\s*proxy_set_header (\S+)", location)


def uses_one_upstream(dump: str) -> bool:
    targets = set(re.findall(r"proxy_pass http://([^/;]+)", dump))
    return len(targets) == 1 and f"upstream {targets.pop()} {{" in dump


class NginxReader(Reader):
    """A condition or comparison applies only if the step prints its phrase, so a checklist that drops one fails its checks."""

    def __init__(self, host: NginxHost) -> None:
        super().__init__(host.workspace)
        self.host = host
        self.address = "http://localhost"

    def _is_skipped(self, step: Step) -> bool:
        site = (self.host.root / SITE).read_text()
        conditions = {
            "Only for HTTPS": self.address.startswith("https:"),
            "unless it includes proxy_params": "include proxy_params;" not in expect_match(LOCATION, site)[1],
            "upstream block, if you have one": "upstream " in site,
        }
        return any(phrase in step.place and not holds for phrase, holds in conditions.items())

    def _edit(self, step: Step) -> None:
        path, pattern = next(place for title, place in PLACES.items() if step.place.startswith(title))
        text = (self.host.root / path).read_text()
        block = expect_match(pattern, text)

        new = step.code.splitlines()
        if step.place.endswith("to each server"):
            new = [step.code.strip().replace("app-1:8080", server) for server in re.findall("server (.+);", block[1])]
        kept = [line for line in block[1].splitlines() if identify_directive(line) not in map(identify_directive, new)]
        self.host.write_files({path: text[:block.start(1)] + "\n".join([*kept, *new, text[block.end(1):]])})

    def run(self, step: Step, command: str) -> list[str]:
        if self._is_skipped(step):
            return []
        if step.syntax == "nginx":
            self._edit(step)
            return []
        return [self.host.paste(command.replace("http://localhost", self.address))]

    def judge(self, step: Step, output: str) -> bool:
        comparisons = {
            "`active`": lambda: "inactive" not in output,
            "followed by 5 or more": lambda: int(expect_match(r"timeout=(\d+)", output)[1]) >= 5,
            "names the same `upstream`": lambda: uses_one_upstream(output),
            "nor inherits an Upgrade header": lambda: "Upgrade" not in list_headers(output),
            "sets Host exactly once": lambda: list_headers(output).count("Host") == 1,
            "A line of `nginx`": lambda: re.search(r':8080 +users:\(\("nginx"', output),
        }
        return all(holds() for phrase, holds in comparisons.items() if phrase in step.expect)
