"""Writes a customer's totals after each order. A crash neither resets nor doubles them."""

from sidecar import Output, Record, Rejected, serve


def process(record: Record, output: Output) -> None:
    cents = record.value.get("cents") if isinstance(record.value, dict) else None
    if record.key is None or type(cents) is not int or cents <= 0:
        raise Rejected("an order needs a customer as its key, and cents above 0")

    before = record.state or {"orders": 0, "cents": 0}
    after = {"orders": before["orders"] + 1, "cents": before["cents"] + cents}
    output.set_state(after)
    output.send(record.key, after, to="customer-totals")


if __name__ == "__main__":
    serve(process)
