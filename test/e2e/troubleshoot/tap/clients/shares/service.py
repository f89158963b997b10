"""Copies its input in a share group, and acknowledges each record after its output.

Each option plants a bug. See ../../services/service-trial.ts.
- ack-first: it acknowledges before its work.
- accept-failed: it accepts a record whose write failed.
- poison: it always releases the record with the key 7.
- quits: it ends after its first batch.
"""

import os
import signal
import sys
import time

from confluent_kafka import AcknowledgeType, KafkaException, Producer, ShareConsumer

name, stop_file, *options = sys.argv[1:]
base = {"bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"], "log_level": 0, "reconnect.backoff.max.ms": 1000}
producer = Producer({**base, "enable.idempotence": True, "partitioner": "murmur2"})
consumer = ShareConsumer({**base, "group.id": name, "share.acknowledgement.mode": "explicit", "max.poll.records": 10})
signals = []
signal.signal(signal.SIGTERM, lambda number, _frame: signals.append(number))


def acknowledge(records, failed_keys):
    for record in records:
        is_failed = record.key() in failed_keys and "accept-failed" not in options
        consumer.acknowledge(record, AcknowledgeType.RELEASE if is_failed else AcknowledgeType.ACCEPT)
    consumer.commit_sync()


def work(records):
    """Returns the keys that have no output."""
    failed_keys = {b"7"} if "poison" in options else set()
    for record in records:
        time.sleep(0.1)
        if record.key() not in failed_keys:
            producer.produce(
                f"{name}-out",
                record.value(),
                record.key(),
                on_delivery=lambda error, output: error and failed_keys.add(output.key()),
            )
    producer.flush()
    return failed_keys


consumer.subscribe([f"{name}-in"])
while not signals and not os.path.exists(stop_file):
    try:
        batch = list(consumer.poll(0.2))
    except KafkaException as error:
        print(error, flush=True)
        continue
    if not batch:
        continue
    if "ack-first" in options:
        acknowledge(batch, set())
        work(batch)
    else:
        acknowledge(batch, work(batch))
    if "quits" in options:
        break
consumer.close()
