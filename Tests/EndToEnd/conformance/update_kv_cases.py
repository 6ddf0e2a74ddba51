"""Prints the kv cases, recorded from Redis 7.0.15, with the replies that differ in Redis 7.4.7.

Usage: update_kv_cases.py CASES.jsonl...
"""

import fileinput
import json
from pathlib import Path

lines = Path(__file__).with_name("kv-7.4.jsonl").read_text().splitlines()
changes = [json.loads(line) for line in lines]
with fileinput.input() as cases:
    for line in cases:
        case = json.loads(line)
        for change in changes:
            if change["id"] == case["id"] and case["replies"][change["index"]] == change["7.0"]:
                case["replies"][change["index"]] = change["7.4"]
        print(json.dumps(case))
