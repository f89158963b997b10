"""Copies its input, and commits after each batch.

With the option `commit-first`, it commits before its work. See ../../services/service-trial.ts.
"""

import os
import sys
import time

from confluent_kafka import Consumer, KafkaError, KafkaException, Producer

name, stop_file, *options = sys.argv[1:]
base = {"bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"], "log_level": 0, "reconnect.backoff.max.ms": 1000}
producer = Producer({**base, "enable.idempotence": True, "partitioner": "murmur2"})
consumer = Consumer({
    **base,
    "group.id": name,
    "auto.offset.reset": "earliest",
    "enable.auto.commit": False,
    "session.timeout.ms": 6000,
    "heartbeat.interval.ms": 500,
})


def commit():
    try:
        consumer.commit(asynchronous=False)
    except KafkaException as error:
        if error.args[0].code() != KafkaError._NO_OFFSET:
            print(error, flush=True)


def exit_on_error(error, _record):
    if error:
        sys.exit(str(error))


consumer.subscribe([f"{name}-in"])
while not os.path.exists(stop_file):
    batch = [record for record in consumer.consume(10, 0.2) if not record.error()]
    if "commit-first" in options:
        commit()
    for record in batch:
        time.sleep(0.05)
        producer.produce(f"{name}-out", record.value(), record.key(), on_delivery=exit_on_error)
    producer.flush()
    commit()
consumer.close()
