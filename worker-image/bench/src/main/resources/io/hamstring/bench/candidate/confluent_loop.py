"""The enrich workload as a transactional loop without error handling. It runs until SIGTERM.

Arguments: BOOTSTRAP_SERVERS GROUP INPUT_TOPIC OUTPUT_TOPIC COMMIT_INTERVAL_MS
"""
import json
import signal
import sys
import threading
import time

from confluent_kafka import Consumer, Producer


def run(servers: str, group: str, input_topic: str, output_topic: str, commit_interval_ms: str) -> None:
    stopping = threading.Event()
    signal.signal(signal.SIGTERM, lambda *_: stopping.set())
    consumer = Consumer({
        "bootstrap.servers": servers,
        "group.id": group,
        "enable.auto.commit": False,
        "auto.offset.reset": "earliest",
        "isolation.level": "read_committed",
        "fetch.queue.backoff.ms": 10,  # the default of one second can starve the loop
    })
    producer = Producer({
        "bootstrap.servers": servers,
        "transactional.id": group,
        "linger.ms": 20,
        "retry.backoff.ms": 5,
        "delivery.report.only.error": True,
    })
    decode = json.JSONDecoder().decode
    encode = json.JSONEncoder(separators=(",", ":"), check_circular=False).encode
    producer.init_transactions()
    producer.list_topics(output_topic)
    consumer.subscribe([input_topic])
    while not stopping.is_set():
        producer.begin_transaction()
        deadline = time.monotonic() + int(commit_interval_ms) / 1000
        while time.monotonic() < deadline:
            for message in consumer.consume(500, 0.01):
                order = decode(message.value().decode())
                order["itemCount"] = len(order["items"])
                producer.produce(output_topic, encode(order), message.key())
        offsets = consumer.position(consumer.assignment())
        producer.send_offsets_to_transaction(offsets, consumer.consumer_group_metadata())
        producer.commit_transaction()
    consumer.close()


run(*sys.argv[1:])
