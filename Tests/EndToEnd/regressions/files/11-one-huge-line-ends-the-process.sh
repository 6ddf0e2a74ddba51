# what: A small compressed file with a line of 3 GB is refused, with and without a memory limit.
# source: ARCHITECTURE.md, "Invariants": no input may crash the process
# build: optimized
"$PYTHON" - <<'END'
import gzip, resource, subprocess, zipfile
def pack(name, head, filler):
    with open(name, "wb") as file:
        file.write(gzip.compress(head) + gzip.compress(filler * (30_000_000 // len(filler))) * 100)
rows = b"a,b\n" + b"1,2\n" * 100_000
pack("first.csv.gz", b"", b"x")
pack("cell.csv.gz", rows + b"3,", b"x")
pack("cells.csv.gz", rows, b",")
pack("string.jsonl.gz", b'{"a": "', b"x")
with zipfile.ZipFile("cell.xlsx", "w", zipfile.ZIP_DEFLATED, compresslevel=1) as book:
    book.writestr("xl/workbook.xml", "<workbook/>")
    with book.open("xl/sharedStrings.xml", "w") as part:
        part.write(b"<sst><si><t>")
        for _ in range(300):
            part.write(b"x" * 1_000_000)
def limit():
    resource.setrlimit(resource.RLIMIT_AS, (450 << 20, 450 << 20))
for name in ["first.csv.gz", "cell.csv.gz", "cells.csv.gz", "string.jsonl.gz", "cell.xlsx"]:
    for setup in [None, limit]:
        done = subprocess.run(["loupe", "-c", rf"\import {name}"], capture_output=True, text=True, preexec_fn=setup)
        is_refused = any(words in done.stderr for words in ["is longer than", "has more than", "out of memory"])
        assert done.returncode == 1 and is_refused, (name, done)
END
