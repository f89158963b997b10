"""Does a job with kafka-python: python3 with_kafka_python.py JOB"""
import time

from job import job, key, patience, run, value
from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer
from python_settings import connection_settings, consumer_settings, producer_settings

connection = connection_settings() | {"ssl_cafile": job.get("caFile"), "bootstrap_timeout_ms": job["patienceMs"]}


def produce():
    timeouts = {"max_block_ms": job["patienceMs"], "delivery_timeout_ms": job["patienceMs"]}
    producer = KafkaProducer(**connection, **timeouts, **producer_settings())
    if job["action"] == "produce-after-close":
        producer.close()
    if job["action"] == "transact":
        producer.init_transactions()
        producer.begin_transaction()
    results = []
    for _ in range(job["recordCount"]):
        results.append(producer.send(job["topic"], value, key, partition=job.get("partition")))
    for result in results:
        result.get()
    if job["action"] == "transact":
        producer.commit_transaction()


def consume():
    consumer = KafkaConsumer(job["topic"], **connection, **consumer_settings())
    end = time.time() + patience
    while time.time() < end:
        if consumer.poll(500):
            time.sleep(job["handlerMs"] / 1000)
            consumer.commit()


def create_topic():
    topic = {"num_partitions": 1, "replication_factor": job["replicationFactor"]}
    KafkaAdminClient(**connection).create_topics({job["topic"]: topic})


run(produce, consume, create_topic)
