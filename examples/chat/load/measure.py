"""The second half of examples/chat/measure, which has started the server: runs the ramp, and prints both limits."""
import asyncio
import json
import os
import sys
import unicodedata
from pathlib import Path

from ramp import TIME_LIMIT_S, Cause, Limit, Ramp, Step, Symptom
from server import Server
from users import Crowd

IS_KOREAN = (os.environ.get("LC_ALL") or os.environ.get("LC_MESSAGES") or os.environ.get("LANG") or "").startswith("ko")
STEP_COLUMNS = (8, 10, 16, 12, 11, 7)

CAUSES = {
    Cause.HEAP: ("the heap", "힙"),
    Cause.CONNECTIONS: ("Tomcat's connection limit", "Tomcat의 커넥션 한도"),
    Cause.CPU: ("the CPU", "CPU"),
    Cause.DATABASE: ("the database", "DB"),
    Cause.GENERATOR: ("the load generator", "부하 생성기"),
    Cause.UNKNOWN: ("not found", "찾지 못함"),
}
# `outage limit` names a bottleneck by the setting that relieves it.
LAB_CAUSES = {"chat.heap": Cause.HEAP, "chat.maxConnections": Cause.CONNECTIONS, "chat-1.cores": Cause.CPU,
              "chat.maximumPoolSize": Cause.DATABASE, "db-1.fsync": Cause.DATABASE, "db-1.cores": Cause.DATABASE}
SYMPTOMS = {
    Symptom.OUT_OF_MEMORY: ("At {users} users, the JVM ended with an OutOfMemoryError.", "{users}명에서 JVM이 OutOfMemoryError로 종료됐습니다."),
    Symptom.EXITED: ("At {users} users, the JVM ended. The host may have run out of RAM.", "{users}명에서 JVM이 종료됐습니다. 호스트의 RAM이 부족했을 수 있습니다."),
    Symptom.CANNOT_CONNECT: ("At {users} users, no more could connect.", "{users}명에서 더 접속할 수 없었습니다."),
    Symptom.DISCONNECTED: ("At {users} users, the server closed connections.", "{users}명에서 서버가 커넥션을 끊었습니다."),
    Symptom.SLOW: ("At {users} users, p99 was {p99} ms (goal: 200 ms).", "{users}명에서 p99가 {p99} ms였습니다(목표: 200 ms)."),
    Symptom.TIME_LIMIT: ("The server still kept up with {users} users when the {seconds} s were over.",
                         "{seconds}초가 끝날 때까지 서버가 {users}명을 감당했습니다."),
}


def tr(english: str, korean: str) -> str:
    return korean if IS_KOREAN else english


def pad(text: str, columns: int) -> str:
    """Returns the spaces that fill a cell. A Korean syllable takes two columns."""
    return " " * (columns - sum(1 + (unicodedata.east_asian_width(letter) == "W") for letter in text))


def print_step_row(*cells: str) -> None:
    print("".join(pad(cell, columns) + cell for cell, columns in zip(cells, STEP_COLUMNS)), flush=True)


def print_step(step: Step) -> None:
    p99 = "-"
    if step.p99_s:
        p99 = f"{step.p99_s * 1000:,.0f} ms"
    print_step_row(f"{step.users:,}", p99, f"{step.heap_after_gc_mib:,} MiB", f"{step.gc_share:.1%}", str(step.full_gcs), f"{step.cpu_share:.0%}")


def print_limit_row(name: str, users: str, cause: str) -> None:
    print(f"  {name}{pad(name, 12)}{pad(users, 18)}{users}   {cause}")


def format_users(users: int, is_lower_bound: bool) -> str:
    if is_lower_bound:
        return tr(f"at least {users:,}", f"{users:,}명 이상")
    return tr(f"{users:,}", f"{users:,}명")


def print_lab_limit(path: Path) -> None:
    lab = json.loads(path.read_text())
    settings = [setting for wall in lab["walls"] for setting in wall["set"]]
    causes = [tr(*CAUSES[LAB_CAUSES[setting]]) if setting in LAB_CAUSES else setting for setting in settings]
    print_limit_row(tr("The lab", "시뮬레이터"), format_users(lab["limit"] or lab["held_up_to"] or 0, lab["limit"] is None),
                    ", ".join(dict.fromkeys(causes)) or tr(*CAUSES[Cause.UNKNOWN]))


def print_limits(limit: Limit, server: Server) -> None:
    step = limit.last_step
    print("\n" + tr(*SYMPTOMS[limit.symptom]).format(users=f"{step.users:,}", p99=f"{step.p99_s * 1000:,.0f}", seconds=TIME_LIMIT_S))
    if limit.cause == Cause.HEAP and limit.symptom != Symptom.OUT_OF_MEMORY:
        print(tr(f"GC pauses took {step.gc_share:.0%} of the time, because the connections leave little of the heap free.",
                 f"커넥션이 힙을 거의 채워서 전체 시간의 {step.gc_share:.0%}를 GC로 멈췄습니다."))

    print()
    print_limit_row("", tr("Limit (users)", "한계"), tr("Cause", "원인"))
    is_lower_bound = limit.symptom == Symptom.TIME_LIMIT or limit.cause == Cause.GENERATOR
    print_limit_row(tr("Real server", "실제 서버"), format_users(limit.users, is_lower_bound), tr(*CAUSES[limit.cause]))
    print_lab_limit(server.folder / "lab.json")

    print()
    if limit.cause == Cause.GENERATOR:
        print(tr("The load generator ran out of CPU time, files (ulimit -Hn) or ports, so this is not the server's limit.",
                 "부하 생성기의 CPU 시간, 파일(ulimit -Hn) 또는 포트가 먼저 바닥났으므로 이 값은 서버의 한계가 아닙니다."))
    elif server.shares_cores and limit.cause == Cause.CPU:
        print(tr(f"MySQL, Redis and the load generator left the server only {step.server_share:.0%} of the two cores. In the lab, it has both.",
                 f"MySQL, Redis, 부하 생성기 때문에 서버는 코어 2개의 {step.server_share:.0%}만 썼습니다. 시뮬레이터의 서버는 2개를 모두 씁니다."))
    elif server.shares_cores:
        print(tr("MySQL, Redis and the load generator shared the server's two cores.", "MySQL, Redis, 부하 생성기가 서버와 코어 2개를 함께 썼습니다."))
    print(tr(f"Logs: {server.folder}", f"로그: {server.folder}"))


async def measure(server: Server, crowd: Crowd, heap_mib: int, gc: str) -> None:
    load = tr("who are idle", "사용자는 메시지를 보내지 않음")
    if crowd.rate:
        load = tr(f"who each send every {1 / crowd.rate:.3g} s to a room of 10", f"사용자마다 {1 / crowd.rate:.3g}초에 한 번 10명짜리 방에 전송")
    print("\n" + tr(f"A heap of {heap_mib} MiB with {gc.capitalize()}, and users {load}", f"힙 {heap_mib} MiB, {gc.capitalize()} GC, {load}"))
    print_step_row(tr("Users", "사용자"), "p99", tr("Heap after GC", "GC 후 힙"), tr("GC pauses", "GC 정지"), "Full GCs", "CPU")

    print_limits(await Ramp(server, crowd, heap_mib, print_step).find_limit(), server)


def main() -> int:
    folder, port, pid, heap_mib, gc, rate = sys.argv[1:]
    server = Server(Path(folder), int(pid))
    if not server.owns_port(int(port)):
        print(tr(f"Port {port} belongs to another program, so nothing was measured.",
                 f"{port} 포트를 다른 프로그램이 쓰고 있어서 측정하지 않았습니다."), file=sys.stderr)
        return 2

    server.pin()
    asyncio.run(measure(server, Crowd(int(port), float(rate)), int(heap_mib), gc))
    return 0


if __name__ == "__main__":
    sys.exit(main())
