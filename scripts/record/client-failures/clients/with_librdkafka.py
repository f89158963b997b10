"""Does a job with librdkafka, through confluent-kafka: python3 with_librdkafka.py JOB"""
import json
import time

from confluent_kafka import Consumer, DeserializingConsumer, KafkaException, Producer, SerializingProducer
from confluent_kafka.admin import AdminClient, NewTopic
from confluent_kafka.serialization import StringSerializer
from job import job, key, patience, run, value

MISTAKES = {
    "invalid-value": {"compression.type": "zip"},
    "unknown-name": {"linger.millis": 5},
    "idempotence-without-acks": {"enable.idempotence": True, "acks": 1},
}

connection = {
    "bootstrap.servers": job["bootstrap"],
    "error_cb": print,
    "socket.timeout.ms": job["requestTimeoutMs"],
    "socket.connection.setup.timeout.ms": job["requestTimeoutMs"],
}
if job.get("tls"):
    connection["security.protocol"] = "SSL"
if "caFile" in job:
    connection["ssl.ca.location"] = job["caFile"]
if "sasl" in job:
    connection["security.protocol"] = "SASL_PLAINTEXT"
    connection.update({f"sasl.{name}": text for name, text in job["sasl"].items()})


def on_delivery(error, _):
    if error:
        print(error)


def new_producer():
    settings = connection | MISTAKES.get(job.get("mistake"), {})
    settings["message.timeout.ms"] = job["patienceMs"]
    settings["topic.metadata.propagation.max.ms"] = 2000
    if job.get("smallBuffer"):
        settings["queue.buffering.max.messages"] = 5
    if job["action"] == "transact":
        settings["transactional.id"] = job["transactionalId"]
        settings["transaction.timeout.ms"] = job["transactionTimeoutMs"]
    if job.get("wrongType"):
        return SerializingProducer(settings | {"value.serializer": StringSerializer()})
    return Producer(settings)


def produce():
    producer = new_producer()
    if job["action"] == "produce-after-close":
        producer.close()
    if job["action"] == "transact":
        producer.init_transactions(patience)
        producer.begin_transaction()
    partition = job.get("partition", -1)
    for _ in range(job["recordCount"]):
        producer.produce(job["topic"], key=key, value=value, partition=partition, on_delivery=on_delivery)
        if job.get("smallBuffer"):
            # The first records reach the broker before the buffer is full.
            producer.poll(0.5)
    producer.flush()
    if job["action"] == "transact":
        producer.commit_transaction(patience)


def new_consumer():
    settings = connection | {
        "session.timeout.ms": job["sessionTimeoutMs"],
        "heartbeat.interval.ms": 1000,
        "max.poll.interval.ms": job["maxPollIntervalMs"],
        "auto.offset.reset": "error" if job.get("noReset") else "earliest",
        "enable.auto.commit": False,
        "check.crcs": True,
    }
    if job["group"]:
        settings["group.id"] = job["group"]
    if "instanceId" in job:
        settings["group.instance.id"] = job["instanceId"]
    if job.get("parseJson"):
        return DeserializingConsumer(settings | {"value.deserializer": lambda data, _: json.loads(data)})
    return Consumer(settings)


def consume():
    consumer = new_consumer()
    consumer.subscribe([job["topic"]])
    end = time.time() + patience
    while time.time() < end:
        message = consumer.poll(0.5)
        if message is None:
            continue
        if message.error():
            raise KafkaException(message.error())
        time.sleep(job["handlerMs"] / 1000)
        consumer.commit(message, asynchronous=False)


def create_topic():
    admin = AdminClient(connection)
    admin.create_topics([NewTopic(job["topic"], 1, job["replicationFactor"])])[job["topic"]].result()


run(produce, consume, create_topic)
