"""Sends GET /0, /1, ... at a constant rate, whatever the responses, and prints the number and time of each success and failure."""
import argparse
import asyncio
import random
import re
import time

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]
# A longer delay of this program would look like an outage, so it is reported.
MAX_DELAY_S = 1


class Client:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.idle: list[Connection] = []
        self.slots = asyncio.Semaphore(options.connections)
        self.cookies: dict[int, str] = {}
        self.random = random.Random(1)

    async def connect(self) -> Connection:
        while self.idle:
            reader, writer = self.idle.pop()
            if not reader.at_eof():
                return reader, writer
            writer.close()
        return await asyncio.open_connection(self.options.address, self.options.port)

    def update_cookie(self, user: int, head: bytes) -> None:
        """After a 401, the user's next request logs in again."""
        if head.startswith(b"HTTP/1.1 401"):
            self.cookies.pop(user, None)
        elif cookie := re.search(rb"(?im)^set-cookie: ([^;\r]+)", head):
            self.cookies[user] = f"Cookie: {cookie[1].decode()}\r\n"

    async def request(self, number: int) -> None:
        writer = None
        user = self.random.randrange(self.options.people or 1)
        try:
            async with asyncio.timeout(self.options.timeout), self.slots:
                reader, writer = await self.connect()
                writer.write(f"GET /{number} HTTP/1.1\r\nHost: shop\r\n{self.cookies.get(user, '')}\r\n".encode())
                # A successful response has no body.
                head = await reader.readuntil(b"\r\n\r\n")
                if self.options.people:
                    self.update_cookie(user, head)
                if head.startswith(b"HTTP/1.1 200"):
                    print(f"ok /{number} {time.monotonic()}", flush=True)
                    if self.options.reuse and b"connection: close" not in head.lower():
                        self.idle.append((reader, writer))
                        return
                else:
                    print(f"failed /{number} {time.monotonic()}", flush=True)
        except (OSError, asyncio.IncompleteReadError):
            print(f"failed /{number} {time.monotonic()}", flush=True)
        if writer:
            writer.close()

    async def run(self) -> None:
        start = time.monotonic()
        print(f"start {start}", flush=True)
        async with asyncio.TaskGroup() as requests:
            for number in range(int(self.options.rate * self.options.seconds)):
                due = start + number / self.options.rate
                await asyncio.sleep(due - time.monotonic())
                if time.monotonic() - due > MAX_DELAY_S:
                    print(f"late /{number}", flush=True)
                requests.create_task(self.request(number))


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    for name, kind in {"address": str, "port": int, "rate": float, "connections": int, "timeout": float, "seconds": float}.items():
        parser.add_argument(name, type=kind)
    parser.add_argument("--no-reuse", dest="reuse", action="store_false", help="close the connection after each response")
    parser.add_argument("--people", type=int, default=0, help="send each request as a random one of so many users, who keep their cookies")
    asyncio.run(Client(parser.parse_args()).run())
