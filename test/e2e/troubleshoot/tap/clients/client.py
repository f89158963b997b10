"""Runs jobs with librdkafka. ../clients.ts describes the lines."""

import sys
import threading

from confluent_kafka import Consumer, KafkaError, Message, Producer

OUTPUT = threading.Lock()


def produce(config: dict, topic: str, count: int, pause_ms: int, done: list[int]) -> None:
    def report(error: KafkaError | None, record: Message) -> None:
        if not error:
            done.append(int(record.value()))

    producer = Producer({"batch.num.messages": 10, "socket.timeout.ms": 10000, "message.timeout.ms": 120000, **config})
    for i in range(count):
        producer.produce(topic, f"{i:0100}", partition=i % 2, on_delivery=report)
        threading.Event().wait(pause_ms / 1000)
    producer.flush()


def consume(config: dict, topic: str, count: int, done: list[int]) -> None:
    consumer = Consumer({"group.id": topic, "auto.offset.reset": "earliest", "max.partition.fetch.bytes": 1500, **config})
    consumer.subscribe([topic])
    while len(done) < count:
        record = consumer.poll(0.1)
        if record is not None and not record.error():
            done.append(int(record.value()))
    consumer.close()


def run(action: str, address: str, topic: str, count: str, pause_ms: str, idempotent: str, *settings: str) -> None:
    config = {"bootstrap.servers": address, "log_level": 0, **dict(one.split("=", 1) for one in settings)}
    done: list[int] = []
    try:
        if action == "consume":
            consume(config, topic, int(count), done)
        else:
            produce({"enable.idempotence": idempotent, **config}, topic, int(count), int(pause_ms), done)
    finally:
        with OUTPUT:
            print(topic, *done, flush=True)


for line in sys.stdin:
    threading.Thread(target=run, args=line.rstrip("\n").split("\t"), daemon=True).start()
