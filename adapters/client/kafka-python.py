# kwire's adapter for kafka-python. Save it as adapter.py, then:
#
#   pip install kafka-python==3.0.13 lz4 python-snappy xxhash zstandard
#   kwire test client -- python3 adapter.py
#
# On Python 3.15, pip needs a C compiler, because lz4 has no wheel for it.
import json
import sys
import time
from contextlib import contextmanager
from itertools import chain, repeat

import kafka
from kafka import ConsumerRebalanceListener, KafkaConsumer, KafkaProducer, OffsetAndMetadata, TopicPartition
from kafka.coordinator.assignors.cooperative_sticky import CooperativeStickyAssignor
from kafka.coordinator.assignors.sticky.sticky_assignor import StickyPartitionAssignor

FEATURES = """produce consume gzip snappy lz4 zstd repeated-headers sasl-plain idempotence transactions
    pipelining read-committed message-sets binary headers classic-groups bootstrap-list short-timeouts new-partitions
    slow-processing commit seek close sticky-assignor cooperative-assignor static-membership rack
    latest calls""".split()
# The library's settings, with the job's optional key for each.
SETTINGS = dict(request_timeout_ms="requestTimeoutMs", metadata_max_age_ms="metadataMaxAgeMs",
                group_instance_id="instanceId", client_rack="rack")
ASSIGNORS = {"sticky": StickyPartitionAssignor, "cooperative-sticky": CooperativeStickyAssignor}
job = json.loads(sys.stdin.buffer.read())
connection = dict(bootstrap_servers=job["bootstrap"].split(","))
connection.update({setting: job[key] for setting, key in SETTINGS.items() if key in job})
if sasl := job["sasl"]:
    connection.update(security_protocol="SASL_PLAINTEXT", sasl_mechanism="PLAIN",
                      sasl_plain_username=sasl["username"], sasl_plain_password=sasl["password"])


def emit(event, **fields):
    print(json.dumps({"event": event, **fields}, default=lambda data: data.hex()), flush=True)


def create(client_class, *topics, **options):
    """Prints the library's version and settings, and returns a client."""
    settings = {name: str(value) for name, value in options.items() if not name.startswith(("bootstrap", "sasl"))}
    emit("library", name="kafka-python", version=kafka.__version__, settings=settings)
    return client_class(*topics, **options)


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
    return producer.send(record["topic"], partition=record["partition"], timestamp_ms=record["timestamp"],
                         key=from_hex(record["key"]), value=from_hex(record["value"]),
                         headers=[(header["key"], from_hex(header["value"])) for header in record["headers"]])


def produce():
    producer = create(
        KafkaProducer, **connection, acks=-1, linger_ms=50, enable_idempotence=job["idempotent"],
        transactional_id=job["transactionalId"],
        compression_type=None if job["compression"] == "none" else job["compression"])
    if job["transactionalId"]:
        producer.init_transactions()
    pending, confirmed = [], set()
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
                    pending.append((record["id"], send(producer, record)))
        if step["end"] == "close":
            with reporting("error"):
                producer.flush()
                producer.close()
        while step["end"] != "continue" and pending:
            record_id, future = pending.pop(0)
            with reporting("failed", id=record_id):
                emit("confirmed", id=record_id, offset=str(future.get().offset))
                confirmed.add(record_id)
        if step["end"] == "close":
            emit("closed")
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


def emit_record(record):
    emit("record", topic=record.topic, partition=record.partition, offset=str(record.offset),
         timestamp=-1 if record.timestamp is None else record.timestamp, key=record.key, value=record.value,
         headers=[{"key": key, "value": value} for key, value in record.headers or []])


def handle(consumer, record):
    emit_record(record)
    if "processingMs" in job:
        time.sleep(job["processingMs"] / 1000)
    partition = TopicPartition(record.topic, record.partition)
    if "commit" in job["needs"]:
        with reporting("error"):
            consumer.commit({partition: OffsetAndMetadata(record.offset + 1, "", record.leader_epoch)})
            emit("committed", topic=record.topic, partition=record.partition, offset=str(record.offset + 1))
    seek = job.get("seek")
    if seek and partition == (seek["topic"], seek["partition"]) and record.offset == int(seek["after"]):
        del job["seek"]
        with reporting("error"):
            consumer.seek(partition, int(seek["to"]))
            emit("seeked")


def emit_partitions(event, partitions):
    emit(event, partitions=[{"topic": each.topic, "partition": each.partition} for each in partitions])


class Listener(ConsumerRebalanceListener):
    def on_partitions_assigned(self, partitions):
        emit_partitions("assigned", partitions)

    def on_partitions_revoked(self, partitions):
        emit_partitions("revoked", partitions)


def make_call(consumer, call, topic=None, partition=None, **arguments):
    """Returns the offset that the call asks for."""
    place = TopicPartition(topic, partition)
    match call:
        case "subscribe":
            consumer.subscribe(arguments["topics"], listener=Listener())
        case "assign":
            consumer.assign([TopicPartition(**each) for each in arguments["partitions"]])
        case "poll":
            polled = consumer.poll(timeout_ms=arguments["timeoutMs"], max_records=arguments["limit"])
            for record in chain(*polled.values()):
                emit_record(record)
        case "pause":
            consumer.pause(place)
        case "resume":
            consumer.resume(place)
        case "seek":
            consumer.seek(place, int(arguments["offset"]))
        case "seek-to-start":
            consumer.seek_to_beginning(place)
        case "seek-to-end":
            consumer.seek_to_end(place)
        case "position":
            return consumer.position(place)
        case "commit":
            consumer.commit()
        case "committed":
            return consumer.committed(place)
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
    options = dict(connection, enable_auto_commit="commit" not in job["needs"])
    if "requestTimeoutMs" in job:
        options.update(session_timeout_ms=6000, max_poll_interval_ms=6000)
    if "assignor" in job:
        options.update(partition_assignment_strategy=[ASSIGNORS[job["assignor"]]])
    consumer = create(
        KafkaConsumer, *job["topics"], **options, group_id=job["group"], isolation_level="read_committed",
        auto_offset_reset=job.get("offsetReset", "earliest"), heartbeat_interval_ms=500, auto_commit_interval_ms=500)
    if "calls" in job:
        return make_calls(consumer)
    printed = 0
    while True:
        with reporting("error"):
            for record in consumer:
                handle(consumer, record)
                printed += 1
                if printed == job.get("closeAfter"):
                    with reporting("error"):
                        consumer.close()
                    emit("closed")
                    break
            return
        time.sleep(0.1)


if missing := [need for need in job["needs"] if need not in FEATURES]:
    emit("absent", feature=missing[0])
else:
    with reporting("error"):
        {"produce": produce, "consume": consume}[job["action"]]()
