# librdkafka 2.17.0: a consumer that closes skips the records that it has fetched but not delivered,
# if a transaction marker follows them. The commit settings are the defaults.
#
# This creates topics and groups, so use a test broker that creates topics automatically:
#   pip install confluent-kafka==2.17.0
#   python3 librdkafka-close-skips.py localhost:9092
#
# A consumer takes the first of ten records and closes, so the next one should start at offset 1.
# Expect "Reproduced", and the exit code 1. It depends on a race, so the program tries up to five times.
import sys
import time
import uuid

from confluent_kafka import Consumer, Producer

connection = {"bootstrap.servers": sys.argv[1], "log_level": 0}


def write_transaction(topic, count):
    producer = Producer({**connection, "transactional.id": topic})
    producer.init_transactions()
    producer.begin_transaction()
    for _ in range(count):
        producer.produce(topic, b"value", partition=0)
    producer.commit_transaction()


def take_one_record_and_close(topic, group):
    consumer = Consumer({**connection, "group.id": group, "auto.offset.reset": "earliest"})
    consumer.subscribe([topic])
    record = consumer.poll(30)
    if record is None or record.error():
        raise RuntimeError(f"expected a record, got {record and record.error()}")
    time.sleep(0.3)  # The application works on the record.
    consumer.close()
    return record.offset()


for _ in range(5):
    topic = f"close-skips-{uuid.uuid4()}"
    write_transaction(topic, 10)
    first = take_one_record_and_close(topic, group=topic)
    write_transaction(topic, 1)  # The next consumer gets a record, even if it starts too late.
    second = take_one_record_and_close(topic, group=topic)
    if second > first + 1:
        sys.exit(f"Reproduced: one consumer got offset {first}, and the next one started at {second}.")
    if second <= first:
        raise RuntimeError(f"expected a commit after offset {first}, but the next consumer started at {second}")
print("Not reproduced: each second consumer started at the next record.")
