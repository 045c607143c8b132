"""Run these tests with: python3 -m unittest"""

import unittest

from order_totals import MAX_ORDER_CENTS, process
from sidecar import Record, Rejected, run_record


class OrderTotalsTest(unittest.TestCase):
    def test_the_first_order_starts_the_totals(self) -> None:
        output = run_record(process, Record("ada", {"cents": 100}))

        self.assertEqual([("customer-totals", "ada", {"orders": 1, "cents": 100})], output.sent)

    def test_an_order_is_added_to_the_stored_totals(self) -> None:
        output = run_record(process, Record("ada", {"cents": 30}, state={"orders": 1, "cents": 100}))

        self.assertEqual({"value": {"orders": 2, "cents": 130}}, output.state_change)

    def test_invalid_orders_are_rejected(self) -> None:
        for record in [Record("ada", None), Record("ada", {"item": "gift"}), Record(None, {"cents": 100})]:
            with self.subTest(record), self.assertRaises(Rejected):
                run_record(process, record)

    def test_an_order_above_the_limit_is_rejected(self) -> None:
        with self.assertRaisesRegex(Rejected, "exceeds the limit"):
            run_record(process, Record("ada", {"cents": MAX_ORDER_CENTS + 1}))
