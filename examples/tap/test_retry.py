"""Tests that a producer and a service survive a leader change.

Run: pip install pytest confluent-kafka, then KAFKA=127.0.0.1:9092 pytest
The kwire command must be in your PATH.
"""

import json
import os
import subprocess
import threading
import uuid
import warnings
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.error import HTTPError
from urllib.request import Request, urlopen

import pytest
from confluent_kafka import Consumer, Producer

BROKER = os.environ.get("KAFKA", "127.0.0.1:9092")


@dataclass
class Tap:
    address: str
    url: str
    token: str

    def call(self, method: str, path: str, body: str = "") -> dict:
        headers = {"Authorization": f"Bearer {self.token}"}
        try:
            with urlopen(Request(self.url + path, body.encode(), headers, method=method)) as response:
                return json.load(response)
        except HTTPError as error:
            raise RuntimeError(error.read().decode()) from None

    def report_when_idle(self, idle: str = "5s") -> dict:
        """Waits until the service has finished its input, and has done nothing for that time."""
        report = self.call("GET", f"/final-report?idle={idle}")
        for warning in report.get("warnings", []):
            warnings.warn(warning)
        return report


@pytest.fixture(scope="session")
def tap() -> Iterator[Tap]:
    flags = ["--listen", "0", "--control", "0", "--wait", "60s", "--ready-json", "--quiet"]
    with subprocess.Popen(["kwire", "tap", "--to", BROKER, *flags], stdout=subprocess.PIPE) as process:
        try:
            line = process.stdout.readline()
            assert line, "kwire tap didn't start"
            ready = json.loads(line)
            yield Tap(ready["bootstrap"], ready["control"], ready["token"])
        finally:
            process.terminate()


def test_order_is_written_once(tap: Tap) -> None:
    topic = f"orders-{uuid.uuid4()}"
    plan = {
        "faults": [f"Produce topic={topic} error=NOT_LEADER_OR_FOLLOWER times=2"],
        "expect": [f"count {topic} = 1"],
    }
    [fault] = tap.call("POST", "/test", json.dumps(plan))["faults"]

    producer = Producer({"bootstrap.servers": tap.address, "enable.idempotence": True})
    producer.produce(topic, "order 1")
    producer.flush(60)

    assert tap.call("GET", f"/faults/{fault['id']}")["hits"] == 2
    report = tap.call("GET", "/final-report")
    assert report["verdict"] == "passed", report["reasons"]
    assert report["records"]["stored"] == 1
    exchanges = tap.call("GET", f"/exchanges?api=Produce&topic={topic}")["exchanges"]
    assert {exchange["request"]["acks"] for exchange in exchanges} == {-1}


def test_service_bills_each_order_once(tap: Tap) -> None:
    orders, invoices = f"orders-{uuid.uuid4()}", f"invoices-{uuid.uuid4()}"
    plan = {"scenario": "leader-change", "expect": [f"each {orders} -> {invoices} by key"]}
    tap.call("POST", "/test", json.dumps(plan))

    # The input goes straight to the broker, so that only the service gets faults.
    producer = Producer({"bootstrap.servers": BROKER})
    for number in range(20):
        producer.produce(orders, "1 book", key=f"order {number}")
    producer.flush(60)

    stop = threading.Event()
    service = threading.Thread(target=bill, args=(tap.address, orders, invoices, stop))
    service.start()
    try:
        report = tap.report_when_idle()
    finally:
        stop.set()
        service.join()
    assert report["verdict"] == "passed", report["reasons"]


def bill(address: str, orders: str, invoices: str, stop: threading.Event) -> None:
    """Replace this with your service. Its consumer and its producer both use the tap."""
    consumer = Consumer({"bootstrap.servers": address, "group.id": f"billing-{orders}", "auto.offset.reset": "earliest"})
    producer = Producer({"bootstrap.servers": address, "enable.idempotence": True})
    consumer.subscribe([orders])
    while not stop.is_set():
        order = consumer.poll(0.2)
        if order is not None and not order.error():
            producer.produce(invoices, "invoice", key=order.key())
            producer.flush(60)
    consumer.close()
