# what: When a connection ends that watches keys, the transaction behind it does not run unguarded over a new one.
# source: Redis documentation, "Transactions" (WATCH belongs to the connection); redis-py 8 raises WatchError then. ServerSession does so for MULTI
#   already.
import os
import subprocess


def loupe(first, *statements, **variables):
    words = ["loupe", first] + [word for one in statements for word in ("-c", one)]
    return subprocess.run(
        words, capture_output=True, text=True, timeout=60, env=os.environ | variables, check=False
    )


address = os.environ["REDIS_URL"]
loupe(
    address,
    "SET stock 1",
    "WATCH stock",
    "kv/B SET stock 0",
    "kv/B CLIENT KILL TYPE normal",
    "kv/B PING",
    "MULTI",
    "SET stock overwritten",
    "EXEC",
)
left = loupe(address, "GET stock")
assert left.stdout.strip() == "0", left.stdout + left.stderr
