"""Forwards a loopback port to another one, with a delay in each direction.

python relay.py PORT TARGET_PORT MILLISECONDS_EACH_WAY
"""

import asyncio
import contextlib
import sys
import time

HOST = "127.0.0.1"


async def forward(reader: asyncio.StreamReader, writer: asyncio.StreamWriter, delay: float) -> None:
    queue: asyncio.Queue[tuple[float, bytes]] = asyncio.Queue()

    async def deliver() -> None:
        while True:
            due, data = await queue.get()
            await asyncio.sleep(due - time.monotonic())
            if not data:
                return writer.close()
            writer.write(data)

    delivery = asyncio.create_task(deliver())
    with contextlib.suppress(OSError):
        while data := await reader.read(1 << 16):
            queue.put_nowait((time.monotonic() + delay, data))
    queue.put_nowait((time.monotonic() + delay, b""))
    await delivery


async def main(port: int, target: int, milliseconds: int) -> None:
    async def relay(reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        with contextlib.closing(writer), contextlib.suppress(OSError):
            back, forth = await asyncio.open_connection(HOST, target)
            delay = milliseconds / 1000
            await asyncio.gather(forward(reader, forth, delay), forward(back, writer, delay))

    await (await asyncio.start_server(relay, HOST, port)).serve_forever()


if __name__ == "__main__":
    asyncio.run(main(*map(int, sys.argv[1:])))
