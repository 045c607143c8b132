"""Emits the customer's running totals for each order. No order is lost or counted twice after a crash."""

import os

from sidecar import Output, Record, Rejected, serve

# Settings are environment variables, from processor.container.env in pipeline.yaml.
MAX_ORDER_CENTS = int(os.environ.get("MAX_ORDER_CENTS", "1000000"))


def process(record: Record, output: Output) -> None:
    cents = record.value.get("cents") if isinstance(record.value, dict) else None
    if record.key is None or type(cents) is not int or cents <= 0:
        raise Rejected("an order needs a customer as its key, and cents above 0")
    if cents > MAX_ORDER_CENTS:
        raise Rejected(f"the order exceeds the limit of {MAX_ORDER_CENTS} cents")

    before = record.state or {"orders": 0, "cents": 0}
    after = {"orders": before["orders"] + 1, "cents": before["cents"] + cents}
    output.set_state(after)
    output.send(record.key, after, to="customer-totals")


if __name__ == "__main__":
    serve(process)
