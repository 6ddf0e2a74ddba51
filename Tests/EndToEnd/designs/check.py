#!/usr/bin/env python3
"""Judges sound and unsound designs for the design challenges.

    check.py PROGRAM [PATTERN]

NAME.designs holds the designs for Tutorials/data/NAME.workload. Each starts with
`== TITLE: TEXT`, and the judge's report must contain TEXT. The lines before the first design are
shared. PATTERN is a regular expression that selects designs by `NAME/TITLE`.
"""

import re
import subprocess
import sys
import time
from pathlib import Path

HERE = Path(__file__).resolve().parent
WORKLOADS = HERE.parents[2] / "Tutorials" / "data"


def judge(program: str, name: str, script: str, expected: str) -> str | None:
    """Returns the end of the output if the verdict is not the expected one."""
    run = subprocess.run(
        [program, "--seed", "0", "--clock", "virtual"],
        input=f"{script}\n\\judge {name}.workload\n",
        cwd=WORKLOADS,
        capture_output=True,
        text=True,
        timeout=120,
        check=False,
    )
    status = 0 if expected == "PASSED" else 4
    if run.returncode == status and expected in " ".join(run.stdout.split()):
        return None
    return run.stdout[-2000:] + run.stderr[:2000]


def main(program: str, pattern: str = "") -> int:
    results = []
    for path in sorted(HERE.glob("*.designs")):
        shared, *designs = re.split(r"(?m)^== ", path.read_text())
        for design in designs:
            heading, script = design.split("\n", 1)
            title, expected = heading.split(": ", 1)
            if not re.search(pattern, f"{path.stem}/{title}"):
                continue
            start = time.monotonic()
            output = judge(str(Path(program).resolve()), path.stem, shared + script, expected)
            results.append(output is None)
            label = f"{path.stem}/{heading} ({time.monotonic() - start:.1f} s)"
            print(f"ok   {label}" if output is None else f"FAIL {label}\n{output}", flush=True)
    print(f"{sum(results)} of {len(results)} designs got the expected verdict")
    return 0 if results and all(results) else 1


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
