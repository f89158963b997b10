# kwire's adapter for librdkafka. Save it as adapter.py, then:
#
#   pip install confluent-kafka==2.17.0
#   kwire test client -- python3 adapter.py
import json
import sys
import time
from contextlib import contextmanager
from itertools import chain, repeat

import confluent_kafka
from confluent_kafka import OFFSET_BEGINNING, OFFSET_END, Consumer, KafkaException, Producer, TopicPartition

FEATURES = """produce consume gzip snappy lz4 zstd null-headers repeated-headers sasl-plain idempotence transactions
    pipelining read-committed message-sets binary headers classic-groups consumer-groups bootstrap-list short-timeouts
    new-partitions slow-processing commit seek close cooperative-assignor static-membership rack latest calls""".split()
# The library's settings, with the job's optional key for each.
SETTINGS = {"socket.timeout.ms": "requestTimeoutMs", "socket.connection.setup.timeout.ms": "requestTimeoutMs",
            "api.version.request.timeout.ms": "requestTimeoutMs", "group.instance.id": "instanceId",
            "topic.metadata.refresh.interval.ms": "metadataMaxAgeMs", "partition.assignment.strategy": "assignor",
            "client.rack": "rack"}
job = json.loads(sys.stdin.buffer.read())
confirmed = set()
connection = {"bootstrap.servers": job["bootstrap"]}
connection |= {setting: job[key] for setting, key in SETTINGS.items() if key in job}
if sasl := job["sasl"]:
    connection |= {"security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN",
                   "sasl.username": sasl["username"], "sasl.password": sasl["password"]}


def emit(event, **fields):
    print(json.dumps({"event": event, **fields}, default=lambda data: data.hex()), flush=True)


def create(client_class, options):
    """Prints the library's version and settings, and returns a client."""
    settings = {name: value for name, value in options.items() if not name.startswith(("bootstrap", "sasl"))}
    emit("library", name=f"librdkafka {confluent_kafka.libversion()[0]} in confluent-kafka",
         version=confluent_kafka.__version__, settings=settings)
    return client_class(options)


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


def close(client):
    with reporting("error"):
        client.close()
    emit("closed")


def produce():
    producer = create(Producer, {**connection, "acks": "all", "linger.ms": 50, "compression.type": job["compression"],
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
        if step["end"] == "close":
            close(producer)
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


def emit_record(message):
    emit("record", topic=message.topic(), partition=message.partition(), offset=str(message.offset()),
         timestamp=message.timestamp()[1], key=message.key(), value=message.value(),
         headers=[{"key": key, "value": value} for key, value in message.headers() or []])


def handle(consumer, message):
    emit_record(message)
    topic, partition, offset = message.topic(), message.partition(), str(message.offset())
    if "processingMs" in job:
        time.sleep(job["processingMs"] / 1000)
    if "commit" in job["needs"]:
        with reporting("error"):
            for result in consumer.commit(message, asynchronous=False):
                if result.error:
                    emit("error", message=str(result.error))
                else:
                    emit("committed", topic=result.topic, partition=result.partition, offset=str(result.offset))
    seek = job.get("seek")
    if seek and (topic, partition, offset) == (seek["topic"], seek["partition"], seek["after"]):
        del job["seek"]
        with reporting("error"):
            consumer.seek(TopicPartition(topic, partition, int(seek["to"])))
            emit("seeked")


def emit_partitions(event, partitions):
    emit(event, partitions=[{"topic": each.topic, "partition": each.partition} for each in partitions])


def check(results):
    """Raises the error of any partition."""
    for result in results:
        if result.error:
            raise KafkaException(result.error)
    return results


def poll(consumer, timeout, limit):
    """Waits for one record, and adds those that are there."""
    for _ in range(limit):
        if (message := consumer.poll(timeout)) is None:
            return
        if message.error():
            raise KafkaException(message.error())
        emit_record(message)
        timeout = 0


def make_call(consumer, call, topic=None, partition=None, **arguments):
    """Returns the offset that the call asks for."""
    match call:
        case "subscribe":
            consumer.subscribe(arguments["topics"], on_assign=lambda _, moved: emit_partitions("assigned", moved),
                               on_revoke=lambda _, moved: emit_partitions("revoked", moved))
        case "assign":
            consumer.assign([TopicPartition(**each) for each in arguments["partitions"]])
        case "poll":
            poll(consumer, arguments["timeoutMs"] / 1000, arguments["limit"])
        case "pause":
            consumer.pause([TopicPartition(topic, partition)])
        case "resume":
            consumer.resume([TopicPartition(topic, partition)])
        case "seek":
            consumer.seek(TopicPartition(topic, partition, int(arguments["offset"])))
        case "seek-to-start":
            consumer.seek(TopicPartition(topic, partition, OFFSET_BEGINNING))
        case "seek-to-end":
            consumer.seek(TopicPartition(topic, partition, OFFSET_END))
        case "position":
            return check(consumer.position([TopicPartition(topic, partition)]))[0].offset
        case "commit":
            check(consumer.commit(asynchronous=False))
        case "committed":
            return check(consumer.committed([TopicPartition(topic, partition)]))[0].offset
        case "close":
            consumer.close()


def make_calls(consumer):
    """Makes the job's calls. If the last one is a poll, it repeats."""
    for call in chain(job["calls"], repeat(job["calls"][-1])):
        try:
            offset = make_call(consumer, **call)
            emit("returned", offset=None if offset is None else str(offset))
        except Exception as error:
            emit("returned", error=repr(error))
            time.sleep(0.1)
        if call["call"] == "close":
            return
        time.sleep(call.get("workMs", 0) / 1000)


def consume():
    timing = {}
    if job["groupProtocol"] == "classic":
        timing["heartbeat.interval.ms"] = 500
        if "requestTimeoutMs" in job:
            timing |= {"session.timeout.ms": 6000, "max.poll.interval.ms": 6000}
    consumer = create(Consumer, {
        **connection, **timing, "group.id": job["group"], "group.protocol": job["groupProtocol"],
        "auto.offset.reset": job.get("offsetReset", "earliest"), "isolation.level": "read_committed",
        "auto.commit.interval.ms": 500, "enable.auto.commit": "commit" not in job["needs"]})
    if "calls" in job:
        return make_calls(consumer)
    consumer.subscribe(job["topics"])
    printed = 0
    while printed != job.get("closeAfter"):
        if (message := consumer.poll(0.5)) is None:
            continue
        if error := message.error():
            emit("error", message=str(error))
            if error.fatal() or error.code() == error._FATAL:
                return
        else:
            handle(consumer, message)
            printed += 1
    close(consumer)


if missing := [need for need in job["needs"] if need not in FEATURES]:
    emit("absent", feature=missing[0])
else:
    with reporting("error"):
        {"produce": produce, "consume": consume}[job["action"]]()
