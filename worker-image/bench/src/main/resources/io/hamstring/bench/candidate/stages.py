"""The workloads as stages for the sidecar.py of a generated project. The first argument names one of them.

With the further arguments FILE and SECONDS, it processes the requests in the lines of that file from memory
instead of serving, and prints the records per second.
"""
import json
import os
import sys
import time

import sidecar
from sidecar import Output, Record, Stage, answer, serve

XOR: bytes = bytes(byte ^ 0x5A for byte in range(256))
ROWS: int = int(os.environ.get("BENCH_ROWS", "0"))
CATEGORIES: dict[str, str] = {f"merchant-{row}": f"retail/category-{row}" for row in range(ROWS)}


def transform(record: Record, output: Output) -> None:
    output.send(record.key, (record.value_bytes or b"").translate(XOR))


def count(record: Record, output: Output) -> None:
    number: int = (record.state or 0) + 1
    output.set_state(number)
    output.send(record.key, number.to_bytes(8, "big"))


def enrich(record: Record, output: Output) -> None:
    record.value["itemCount"] = len(record.value["items"])
    output.send(record.key, record.value)


def merchant_of(order: Record) -> str:
    return f"merchant-{order.value['id'] * 1_000_000_007 % ROWS}"  # as in Merchants.java


def from_table(record: Record, output: Output) -> None:
    record.value["category"] = sidecar.tables["table"].get_text(merchant_of(record))
    output.send(record.key, record.value)


def from_dict(record: Record, output: Output) -> None:
    record.value["category"] = CATEGORIES.get(merchant_of(record))
    output.send(record.key, record.value)


def records_per_second(stage: Stage, bodies: list[bytes], seconds: float) -> float:
    records = 0
    began = time.perf_counter()
    while time.perf_counter() - began < seconds:
        for body in bodies:
            result = answer(json.loads(body), stage)
            json.dumps(result, separators=(",", ":")).encode()
            records += len(result["outputs"])
    return records / (time.perf_counter() - began)


chosen = {"TRANSFORM": transform, "COUNT": count, "ENRICH": enrich, "TABLE": from_table, "DICT": from_dict}[sys.argv[1]]
if len(sys.argv) > 2:
    with open(sys.argv[2], "rb") as requests:
        print(records_per_second(chosen, requests.read().splitlines(), float(sys.argv[3])))
else:
    serve(chosen)
