"""Tests that do no harm, although the log or the group's offsets could suggest it.

Usage: python3 harmless.py MODE. The last line lists the modes.
"""

import os
import sys
import time
import uuid

from confluent_kafka import Consumer, KafkaError, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

ROWS = [f"row {number}" for number in range(60)]
base = {"bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"], "log_level": 0, "message.max.bytes": 20_000_000}
topic = f"case-{uuid.uuid4().hex[:8]}"
reader = {**base, "group.id": topic, "enable.auto.commit": False, "auto.offset.reset": "earliest"}
admin = AdminClient(base)


def fill(values, config=None):
    admin.create_topics([NewTopic(topic, 1, config=config or {})])[topic].result()
    confirmed = []
    producer = Producer({**base, "enable.idempotence": True, "compression.type": "gzip"})
    for number, value in enumerate(values):
        producer.produce(topic, value, f"k{number % 3}", on_delivery=lambda error, record: error or confirmed.append(record))
        if number % 10 == 9:
            producer.flush(60)
            time.sleep(0.2)
    producer.flush(60)
    return len(confirmed)


def count_log():
    consumer = Consumer({**reader, "enable.partition.eof": True})
    consumer.assign([TopicPartition(topic, 0, 0)])
    count = 0
    while (record := consumer.poll(60)) is not None:
        if not record.error():
            count += 1
        elif record.error().code() == KafkaError._PARTITION_EOF:
            break
    consumer.close()
    return count


def huge():
    confirmed = fill([*ROWS[:30], "x" * 9_000_000, *ROWS[30:]])
    return f"{confirmed} confirmed, {count_log()} in the log"


def rewritten():
    confirmed = fill(ROWS, {"message.timestamp.type": "LogAppendTime", "compression.type": "zstd"})
    return f"{confirmed} confirmed, {count_log()} in the log"


def compacted():
    confirmed = fill(ROWS, {"cleanup.policy": "compact", "segment.ms": "100", "min.cleanable.dirty.ratio": "0"})
    deadline = time.time() + 60
    while (count := count_log()) == confirmed and time.time() < deadline:
        time.sleep(1)
    return f"{confirmed} confirmed, {confirmed - count} compacted"


def deleted():
    confirmed, count = fill(ROWS), count_log()
    admin.delete_topics([topic])[topic].result()
    return f"{confirmed} confirmed, {count} deleted"


def part():
    confirmed, count = fill(ROWS), 0
    consumer = Consumer(reader)
    consumer.subscribe([topic])
    while count < 20 and (record := consumer.poll(60)) is not None:
        count += not record.error()
    consumer.commit(asynchronous=False)
    consumer.close()
    return f"{confirmed} confirmed, {count} read"


print("truth:", {mode.__name__: mode for mode in (huge, rewritten, compacted, deleted, part)}[sys.argv[1]]())
