"""OrderJob.java and Reminders.java as stages for the sidecar.py of a generated project.

The first argument names one of them, and the second is the stage's configuration as JSON.
"""
import json
import sys

from sidecar import Output, Record, Timer, serve

CONFIG: dict[str, int] = json.loads(sys.argv[2])


def process_order(record: Record, output: Output) -> None:
    order: str = str(record.value["order"])
    if record.value["payment"]:
        output.cancel_timer(order)
    else:
        output.set_timer(order, record.timestamp + CONFIG["timeout"])
        output.set_timer("window", (record.timestamp // CONFIG["window"] + 1) * CONFIG["window"])
        output.set_state((record.state or 0) + 1)


def on_order_timer(timer: Timer, output: Output) -> None:
    if timer.name == "window":
        output.send(timer.key, f"count {timer.time} {timer.state}".encode())
        output.set_state(None)
    else:
        output.send(timer.key, f"unpaid {timer.name}".encode())


def set_reminder(record: Record, output: Output) -> None:
    output.set_timer("due", record.value["due"])


def remind(timer: Timer, output: Output) -> None:
    output.send(timer.key, b"due")


serve(*{"OrderJob": (process_order, on_order_timer), "Reminders": (set_reminder, remind)}[sys.argv[1]])
