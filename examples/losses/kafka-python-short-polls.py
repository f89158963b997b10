# kafka-python 3.0.13: a consumer never gets its assignment if the application calls poll() with the
# default timeout of 0, and works between the calls.
#
# This creates a topic and groups, so use a test broker that creates topics automatically:
#   pip install kafka-python==3.0.13
#   python3 kafka-python-short-polls.py localhost:9092
#
# The topic has one record, which two consumers should get: one that waits in poll(), and one that doesn't.
# Expect "Reproduced" after about 20 seconds, and the exit code 1.
import sys
import time
import uuid

from kafka import KafkaConsumer, KafkaProducer

bootstrap = sys.argv[1]
topic = f"short-polls-{uuid.uuid4()}"


def gets_record(timeout_ms):
    group = f"{topic}-{timeout_ms}"
    consumer = KafkaConsumer(topic, bootstrap_servers=bootstrap, group_id=group, auto_offset_reset="earliest")
    deadline = time.monotonic() + 20
    records = {}
    while not records and time.monotonic() < deadline:
        records = consumer.poll(timeout_ms=timeout_ms)
        time.sleep(0.1)  # The application does other work.
    if records:
        consumer.commit()
    consumer.close()
    return bool(records)


producer = KafkaProducer(bootstrap_servers=bootstrap)
producer.send(topic, b"value").get(30)
producer.close()

if not gets_record(timeout_ms=10_000):
    raise RuntimeError("even a consumer that waits in poll() got no record")
if not gets_record(timeout_ms=0):
    sys.exit("Reproduced: poll() returned no record in 20 s, but poll(timeout_ms=10_000) did.")
print("Not reproduced: both consumers got the record.")
