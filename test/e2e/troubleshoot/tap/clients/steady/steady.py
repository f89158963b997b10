"""Produces at a steady rate with librdkafka. ../../verdict/programs.ts describes the arguments."""

import os
import sys
import threading
import time

from confluent_kafka import Consumer, KafkaException, Producer

SETTINGS = dict(argument.split("=", 1) for argument in sys.argv[1:])
COMMON = {"bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"], "log_level": 0}
TIMEOUT_SECONDS = 60

confirmed: set[int] = set()
failed: list[int] = []
done = threading.Event()


def setting(name: str) -> int:
    return int(SETTINGS.get(f"app.{name}", 0))


def send(producer: Producer, number: int, **options) -> None:
    key = f"customer-{number % setting('keys')}" if setting("keys") else None
    producer.produce(SETTINGS["app.topic"], f"{number:0100}", key, partition=number % setting("partitions"), **options)


def send_and_count(producer: Producer, number: int) -> None:
    send(producer, number, on_delivery=lambda error, _: failed.append(number) if error else confirmed.add(number))


def resend(producer: Producer) -> None:
    while "app.resend" in SETTINGS and failed:
        send_and_count(producer, failed.pop(0))


def produce(producer: Producer) -> None:
    for number in range(setting("count")):
        producer.poll(0)
        resend(producer)
        send_and_count(producer, number)
        time.sleep(setting("pause.ms") / 1000)
    for _ in range(setting("tries")):
        producer.flush()
        resend(producer)
    producer.flush()


def transact(producer: Producer, numbers: range) -> None:
    producer.begin_transaction()
    try:
        for number in numbers:
            send(producer, number)
            time.sleep(setting("pause.ms") / 1000)
        producer.commit_transaction(TIMEOUT_SECONDS)
        confirmed.update(numbers)
    except KafkaException as error:
        print(error, file=sys.stderr)
        producer.abort_transaction(TIMEOUT_SECONDS)


def produce_in_transactions(producer: Producer) -> None:
    producer.init_transactions(TIMEOUT_SECONDS)
    for first in range(0, setting("count"), setting("transaction.size")):
        for _ in range(setting("tries")):
            if first not in confirmed:
                transact(producer, range(first, first + setting("transaction.size")))


def consume() -> None:
    intervals = {"auto.commit.interval.ms": 1000, "heartbeat.interval.ms": 1000}
    consumer = Consumer({**COMMON, **intervals, "group.id": SETTINGS["app.group"], "auto.offset.reset": "earliest"})
    consumer.subscribe([SETTINGS["app.topic"]])
    while not done.is_set():
        consumer.poll(0.1)
    consumer.close()


config = {name: value for name, value in SETTINGS.items() if not name.startswith("app.")}
# In librdkafka, request.timeout.ms only limits the broker's wait for replicas.
config["socket.timeout.ms"] = config["request.timeout.ms"]
if "app.group" in SETTINGS:
    threading.Thread(target=consume).start()
try:
    (produce_in_transactions if "transactional.id" in config else produce)(Producer({**COMMON, **config}))
except KafkaException as error:
    print(error, file=sys.stderr)
finally:
    done.set()
print("confirmed", sorted(confirmed))
