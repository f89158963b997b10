"""Copies topic NAME-in to NAME-out until SIGTERM. Usage: python3 stopped.py NAME closes | commits-at-stop

In the second mode, it drops its batch at SIGTERM, but still commits it.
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

consumer.subscribe([f"{name}-in"])
while not signals:
    batch = [record for record in consumer.consume(10, 1) if not record.error()]
    if not batch:
        continue
    time.sleep(1)
    if mode == "closes" or not signals:
        for record in batch:
            producer.produce(f"{name}-out", record.value(), record.key())
    producer.flush()
    consumer.commit(asynchronous=False)
consumer.close()
