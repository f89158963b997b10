"""Copies topic NAME-in to NAME-out until SIGTERM. Usage: python3 stopped.py NAME closes | commits-at-stop | drops-record

In the second mode, it drops its batch at SIGTERM, but still commits it.
In the third, it reads one record at a time. It drops and commits the record in hand, unless that is its first:
a stop at the start of the work then does no harm.
"""

import os
import signal
import sys
import time

from confluent_kafka import Consumer, Producer

name, mode = sys.argv[1:]
signals = []
signal.signal(signal.SIGTERM, lambda number, _frame: signals.append(number))
base = {"bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"], "log_level": 0}
producer = Producer({**base, "enable.idempotence": True})
consumer = Consumer({**base, "group.id": name, "auto.offset.reset": "earliest", "enable.auto.commit": False})

batch_size = 1 if mode == "drops-record" else 10
has_written = False

consumer.subscribe([f"{name}-in"])
while not signals:
    batch = [record for record in consumer.consume(batch_size, 1) if not record.error()]
    if not batch:
        continue
    time.sleep(batch_size / 10)
    may_drop = mode == "commits-at-stop" or (mode == "drops-record" and has_written)
    if not (may_drop and signals):
        has_written = True
        for record in batch:
            producer.produce(f"{name}-out", record.value(), record.key())
    producer.flush()
    consumer.commit(asynchronous=False)
consumer.close()
