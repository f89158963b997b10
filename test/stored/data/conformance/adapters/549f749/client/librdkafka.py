# kwire's adapter for librdkafka. Save it as adapter.py, then:
#
#   pip install confluent-kafka==2.16.1
#   kwire conformance --client -- python3 adapter.py
import json
import sys
import time
from contextlib import contextmanager

from confluent_kafka import Consumer, Producer

FEATURES = """produce consume gzip snappy lz4 zstd null-headers repeated-headers sasl-plain idempotence transactions
    pipelining read-committed message-sets binary headers classic-groups consumer-groups""".split()
job = json.loads(sys.stdin.buffer.read())
confirmed = set()
connection = {"bootstrap.servers": job["bootstrap"]}
if sasl := job["sasl"]:
    connection |= {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN",
                   "sasl.username": sasl["username"], "sasl.password": sasl["password"]}


def emit(event, **fields):
    print(json.dumps({"event": event, **fields}, default=lambda data: data.hex()), flush=True)


def from_hex(text):
    return None if text is None else bytes.fromhex(text)


@contextmanager
def reporting(event, **fields):
    """Prints an exception as this event, and goes on."""
    try:
        yield
    except Exception as error:
        emit(event, **fields, message=repr(error))


def send(producer, record):
    def on_delivery(error, message):
        if error:
            emit("failed", id=record["id"], message=str(error))
        else:
            confirmed.add(record["id"])
            emit("confirmed", id=record["id"], offset=None if message.offset() is None else str(message.offset()))

    producer.produce(record["topic"], partition=-1 if record["partition"] is None else record["partition"],
                     timestamp=record["timestamp"], key=from_hex(record["key"]), value=from_hex(record["value"]),
                     headers=[(header["key"], from_hex(header["value"])) for header in record["headers"]],
                     on_delivery=on_delivery)


def produce():
    producer = Producer({**connection, "acks": "all", "linger.ms": 50, "compression.type": job["compression"],
                         "enable.idempotence": job["idempotent"], "transactional.id": job["transactionalId"]})
    if job["transactionalId"]:
        producer.init_transactions()
    for number, step in enumerate(job["rounds"]):
        time.sleep(step["pauseMs"] / 1000)
        try:
            if job["transactionalId"]:
                producer.begin_transaction()
        except Exception as error:
            for record in step["records"]:
                emit("failed", id=record["id"], message=repr(error))
        else:
            for record in step["records"]:
                with reporting("failed", id=record["id"]):
                    send(producer, record)
        while step["end"] != "continue" and len(producer):
            with reporting("error"):  # A fatal error interrupts the flush.
                producer.flush()
        if job["transactionalId"]:
            committed = False
            if step["end"] == "commit" and all(record["id"] in confirmed for record in step["records"]):
                with reporting("error"):
                    producer.commit_transaction()
                    committed = True
            if not committed:
                with reporting("error"):
                    producer.abort_transaction()
            emit("transaction", round=number, committed=committed)


def consume():
    heartbeat = {"heartbeat.interval.ms": 500} if job["groupProtocol"] == "classic" else {}
    consumer = Consumer({**connection, **heartbeat, "group.id": job["group"], "group.protocol": job["groupProtocol"],
                         "auto.offset.reset": "earliest", "isolation.level": "read_committed",
                         "auto.commit.interval.ms": 500})
    consumer.subscribe(job["topics"])
    while True:
        if (message := consumer.poll(0.5)) is None:
            continue
        if error := message.error():
            emit("error", message=str(error))
            if error.fatal() or error.code() == error._FATAL:
                return
        else:
            emit("record", topic=message.topic(), partition=message.partition(), offset=str(message.offset()),
                 timestamp=message.timestamp()[1], key=message.key(), value=message.value(),
                 headers=[{"key": key, "value": value} for key, value in message.headers() or []])


if missing := [need for need in job["needs"] if need not in FEATURES]:
    emit("absent", feature=missing[0])
else:
    with reporting("error"):
        {"produce": produce, "consume": consume}[job["action"]]()
