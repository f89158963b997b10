"""A test that fills an input topic, and runs a service that copies it to an output topic.

Usage: python3 service.py MODE
It prints the truth from the log, and always exits with 0, so only the tap judges.

safe          has idempotence, and commits after its work
unsafe        has no idempotence
crash         restarts in the middle of a batch
commit-first  does the same, but commits before its work
poison        crashes four times on one record, and gives up
no-commit     never commits
stop          stops if a commit fails
restart       restarts if a commit fails
event-id      does the same, and gives each output a new ID
swallow       ignores sends that expire
"""

import os
import sys
import time
import uuid
from collections import Counter

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

COUNT = 120
mode = sys.argv[1]
base = {"bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"], "log_level": 0}
name = f"case-{uuid.uuid4().hex[:8]}"
source, sink = f"{name}-in", f"{name}-out"


def fill():
    admin = AdminClient({**base, "client.id": "test"})
    for future in admin.create_topics([NewTopic(source, 1), NewTopic(sink, 1)]).values():
        future.result()
    producer = Producer({**base, "client.id": "test", "enable.idempotence": True})
    for number in range(COUNT):
        producer.produce(source, str(number))
    producer.flush(60)


def serve(crash_at=None):
    consumer = Consumer({
        **base,
        "client.id": "service",
        "group.id": name,
        "auto.offset.reset": "earliest",
        "enable.auto.commit": False,
        "heartbeat.interval.ms": 500,
    })
    producer = Producer({
        **base,
        "client.id": "service",
        "enable.idempotence": mode != "unsafe",
        "message.timeout.ms": 2000 if mode == "swallow" else 60000,
    })
    consumer.subscribe([source])
    last, deadline = -1, time.time() + 90
    while last < COUNT - 1 and time.time() < deadline:
        batch = [one for one in consumer.consume(30, 1) if not one.error()]
        if not batch:
            continue
        if mode == "commit-first":
            consumer.commit(asynchronous=False)
        for record in batch:
            last = record.offset()
            if last == crash_at:
                producer.flush(60)
                consumer.close()
                return
            event_id = f" {uuid.uuid4()}" if mode == "event-id" else ""
            producer.produce(sink, record.value().decode() + event_id)
            producer.poll(0)
            time.sleep(0.08)
        producer.flush(60)
        if mode == "no-commit":
            continue
        try:
            consumer.commit(asynchronous=False)
        except KafkaException:
            if mode == "stop":
                break
            if mode in ("restart", "event-id"):
                consumer.close()
                return serve()
    consumer.close()


def truth():
    consumer = Consumer({**base, "client.id": "test", "group.id": f"{name}-test", "enable.auto.commit": False, "enable.partition.eof": True})
    consumer.assign([TopicPartition(sink, 0, 0)])
    copies = Counter()
    while True:
        record = consumer.poll(1)
        if record and not record.error():
            copies[record.value().split()[0]] += 1
        elif record and record.error().code() == KafkaError._PARTITION_EOF:
            break
    consumer.close()
    print(f"truth: {COUNT - len(copies)} missing, {sum(count > 1 for count in copies.values())} twice")


fill()
if mode in ("crash", "commit-first"):
    serve(crash_at=45)
if mode == "poison":
    for _ in range(4):
        serve(crash_at=60)
else:
    serve()
truth()
