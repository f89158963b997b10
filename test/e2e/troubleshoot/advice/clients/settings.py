# Gives settings to a Python client: python3 settings.py LIBRARY JOBS
import asyncio
import inspect
import json
import ssl
import sys

import aiokafka
import aiokafka.abc
import aiokafka.coordinator.assignors.roundrobin
import aiokafka.helpers
import confluent_kafka
import kafka
import kafka.coordinator.assignors.roundrobin
import kafka.net.sasl.oauth

# An unsigned token for alice, which expires in 2100.
TOKEN = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJhbGljZSIsImV4cCI6NDEwMjQ0NDgwMH0."


class Provider(kafka.net.sasl.oauth.AbstractTokenProvider):
    def token(self):
        return TOKEN


class AsyncProvider(aiokafka.abc.AbstractTokenProvider):
    async def token(self):
        return TOKEN


def evaluated(values, library, provider):
    names = {
        "ssl": ssl,
        "provider": provider,
        "create_ssl_context": aiokafka.helpers.create_ssl_context,
        "RoundRobinPartitionAssignor": library.coordinator.assignors.roundrobin.RoundRobinPartitionAssignor,
    }
    return {name: eval(value, names) for name, value in values.items()}


def librdkafka(role, address, connects, values):
    settings = {"bootstrap.servers": address, **values}
    if role == "consumer":
        confluent_kafka.Consumer({"group.id": "librdkafka", **settings}).close()
        return
    # The first delivery or the first error decides. A delivery adds None.
    errors = []
    producer = confluent_kafka.Producer({**settings, "error_cb": errors.append})
    if not connects:
        return
    producer.produce("settings", "a", on_delivery=lambda error, _: errors.append(error))
    while not errors:
        producer.poll(0.1)
    if errors[0]:
        raise confluent_kafka.KafkaException(errors[0])


def kafka_python(role, address, connects, values):
    settings = {"bootstrap_servers": address, "bootstrap_timeout_ms": 10000, **evaluated(values, kafka, Provider())}
    if role == "consumer":
        kafka.KafkaConsumer(**{"group_id": "kafka-python", **settings}).close()
        return
    producer = kafka.KafkaProducer(**settings)
    if connects or "value_serializer" in values:
        producer.send("settings", "a" if "value_serializer" in values else b"a").get(30)
    producer.close()


async def aio(role, address, connects, values):
    settings = {"bootstrap_servers": address, **evaluated(values, aiokafka, AsyncProvider())}
    if role == "producer":
        client = aiokafka.AIOKafkaProducer(**settings)
    else:
        client = aiokafka.AIOKafkaConsumer(**{"group_id": "aiokafka", **settings})
    await client.start()
    await client.stop()


start = {"librdkafka": librdkafka, "kafka-python": kafka_python, "aiokafka": aio}[sys.argv[1]]
for job in json.loads(sys.argv[2]):
    try:
        started = start(**job)
        if inspect.iscoroutine(started):
            asyncio.run(started)
        print("ok")
    except Exception as error:
        print(repr(error))
