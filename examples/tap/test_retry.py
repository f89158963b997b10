"""Tests that a producer survives a leader change.

Run: pip install pytest confluent-kafka, then KAFKA=127.0.0.1:9092 pytest
The kwire command must be in your PATH.
"""

import json
import os
import re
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

    def call(self, method: str, path: str, rule: str = "") -> dict:
        headers = {"Authorization": f"Bearer {self.token}"}
        with urlopen(Request(self.url + path, rule.encode(), headers, method=method)) as response:
            return json.load(response)


@pytest.fixture
def tap() -> Iterator[Tap]:
    broker = os.environ.get("KAFKA", "127.0.0.1:9092")
    token = uuid.uuid4().hex
    command = ["kwire", "tap", "--to", broker, "--listen", "0", "--control", "0", "--quiet"]
    env = {**os.environ, "KWIRE_TOKEN": token}
    with subprocess.Popen(command, env=env, stderr=subprocess.PIPE, text=True) as process:
        output = ""
        while not (ready := re.search(r"Listening on (\S+).*Control: (\S+)/faults", output, re.DOTALL)):
            line = process.stderr.readline()
            assert line, output
            output += line
        yield Tap(ready[1], ready[2], token)
        process.terminate()
        print(process.stderr.read())


def test_order_is_written_once(tap: Tap) -> None:
    topic = f"orders-{uuid.uuid4()}"
    fault = tap.call("POST", "/faults", f"Produce topic={topic} error=NOT_LEADER_OR_FOLLOWER times=2")

    producer = Producer({"bootstrap.servers": tap.address, "enable.idempotence": True})
    producer.produce(topic, "order 1")
    producer.flush(60)

    assert tap.call("GET", f"/faults/{fault['id']}")["hits"] == 2
    report = tap.call("GET", "/report")
    assert report["verdict"] == "passed", report["reasons"]
    assert report["records"]["stored"] == 1
    exchanges = tap.call("GET", "/exchanges?api=Produce")["exchanges"]
    assert {exchange["request"]["acks"] for exchange in exchanges} == {-1}
