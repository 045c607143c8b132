"""Drops every tenth payment, and rejects one if the state of its account is not the payment before it."""
from sidecar import Output, Record, serve

ACCOUNTS: int = 23  # they take turns


def check(record: Record, output: Output) -> None:
    payment: int = record.value
    if record.state != (payment - ACCOUNTS if payment > ACCOUNTS else None):
        output.reject(f"it follows the payment {record.state}")
    elif payment % 10 != 0:
        output.send(record.key, payment)
    output.set_state(payment)


serve(check)
