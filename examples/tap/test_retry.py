"""Tests that a producer survives a leader change.

Run: pip install pytest confluent-kafka, then KAFKA=127.0.0.1:9092 pytest
The kwire command must be in your PATH.
"""

import json
import os
import subprocess
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from urllib.request import Request, urlopen

import pytest
from confluent_kafka import Producer


@dataclass
class Tap:
    address: str
    url: str
    token: str

    def call(self, method: str, path: str, body: str = "") -> dict:
        headers = {"Authorization": f"Bearer {self.token}"}
        with urlopen(Request(self.url + path, body.encode(), headers, method=method)) as response:
            return json.load(response)


@pytest.fixture(scope="session")
def tap() -> Iterator[Tap]:
    broker = os.environ.get("KAFKA", "127.0.0.1:9092")
    flags = ["--listen", "0", "--control", "0", "--wait", "60s", "--ready-json", "--quiet"]
    with subprocess.Popen(["kwire", "tap", "--to", broker, *flags], stdout=subprocess.PIPE) as process:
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
