"""The seeded documents of the doc and search workloads."""

import random
from functools import cache
from itertools import accumulate
from typing import Any

Document = dict[str, Any]

CUSTOMER_COUNT = 500
REGIONS = [f"region-{number}" for number in range(40)]
LABELS = [f"label-{number}" for number in range(25)]
SYLLABLES = [consonant + vowel for consonant in "bdklmnrs" for vowel in "aeo"]
WORDS = [a + b + c for a in SYLLABLES for b in SYLLABLES for c in SYLLABLES]


@cache
def orders(count: int) -> list[Document]:
    """`placed` is unique, so a sort by it has no ties. Word frequencies follow Zipf's law."""
    draw = random.Random(1)
    weights = list(accumulate(1 / rank for rank in range(1, len(WORDS) + 1)))
    return [
        {
            "placed": placed,
            "customer": draw.randrange(CUSTOMER_COUNT),
            "region": draw.choice(REGIONS),
            "cents": draw.randrange(100_000),
            "labels": draw.sample(LABELS, draw.randint(1, 4)),
            "note": " ".join(draw.choices(WORDS, cum_weights=weights, k=draw.randint(10, 35))),
        }
        for placed in draw.sample(range(count), count)
    ]


def sample_ids(size: int, count: int) -> list[int]:
    return random.Random(2).choices(range(size), k=count)
