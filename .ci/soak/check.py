"""Drops every tenth payment, and rejects one that the state of its account has seen already."""
from sidecar import Output, Record, serve


def check(record: Record, output: Output) -> None:
    payment: int = record.value
    if payment <= (record.state or 0):
        output.reject(f"it follows the payment {record.state}")
    elif payment % 10 != 0:
        output.send(record.key, payment)
    output.set_state(payment)


serve(check)
