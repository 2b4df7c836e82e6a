"""Sends GET /0, /1, ... at a constant rate, whatever the responses, and prints the number and time of each success and failure."""
import argparse
import asyncio
import time

Connection = tuple[asyncio.StreamReader, asyncio.StreamWriter]
# A longer delay of this program would look like an outage, so it is reported.
MAX_DELAY_S = 1


class Client:
    def __init__(self, options: argparse.Namespace) -> None:
        self.options = options
        self.idle: list[Connection] = []
        self.slots = asyncio.Semaphore(options.connections)

    async def connect(self) -> Connection:
        while self.idle:
            reader, writer = self.idle.pop()
            if not reader.at_eof():
                return reader, writer
            writer.close()
        return await asyncio.open_connection(self.options.address, self.options.port)

    async def request(self, number: int) -> None:
        writer = None
        try:
            async with asyncio.timeout(self.options.timeout), self.slots:
                reader, writer = await self.connect()
                writer.write(f"GET /{number} HTTP/1.1\r\nHost: shop\r\n\r\n".encode())
                # A successful response has no body.
                head = (await reader.readuntil(b"\r\n\r\n")).lower()
                if head.startswith(b"http/1.1 200"):
                    print(f"ok /{number} {time.monotonic()}", flush=True)
                    if self.options.reuse and b"connection: close" not in head:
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
    asyncio.run(Client(parser.parse_args()).run())
