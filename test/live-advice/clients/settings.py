# Gives settings to a Python client: python3 settings.py LIBRARY JOBS
import asyncio
import inspect
import json
import ssl
import sys

import aiokafka
import aiokafka.abc
import confluent_kafka
import kafka
import kafka.net.sasl.oauth

# An unsigned token for alice, which expires in 2100.
TOKEN = "eyJhbGciOiJub25lIn0.eyJzdWIiOiJhbGljZSIsImV4cCI6NDEwMjQ0NDgwMH0."


class Provider(kafka.net.sasl.oauth.AbstractTokenProvider):
    def token(self):
        return TOKEN


class AsyncProvider(aiokafka.abc.AbstractTokenProvider):
    async def token(self):
        return TOKEN


def evaluated(values, provider):
    return {name: eval(value, {"ssl": ssl, "provider": provider}) for name, value in values.items()}


def librdkafka(role, address, values):
    settings = {**values, "bootstrap.servers": address}
    if role == "producer":
        confluent_kafka.Producer(settings)
    else:
        confluent_kafka.Consumer({**settings, "group.id": "librdkafka"}).close()


def kafka_python(role, address, values):
    settings = {**evaluated(values, Provider()), "bootstrap_servers": address, "bootstrap_timeout_ms": 10000}
    if role == "producer":
        kafka.KafkaProducer(**settings).close()
    else:
        kafka.KafkaConsumer(**settings, group_id="kafka-python").close()


async def aio(role, address, values):
    settings = {**evaluated(values, AsyncProvider()), "bootstrap_servers": address}
    if role == "producer":
        client = aiokafka.AIOKafkaProducer(**settings)
    else:
        client = aiokafka.AIOKafkaConsumer(**settings, group_id="aiokafka")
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
