"""Does a job with aiokafka: python3 with_aiokafka.py JOB"""
import asyncio
import time

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer
from aiokafka.admin import AIOKafkaAdminClient, NewTopic
from aiokafka.errors import for_code
from aiokafka.helpers import create_ssl_context
from job import job, key, patience, run, value
from python_settings import connection_settings, consumer_settings, producer_settings

connection = connection_settings()
if job.get("tls"):
    connection["ssl_context"] = create_ssl_context(cafile=job.get("caFile"))


async def produce():
    async with AIOKafkaProducer(**connection, **producer_settings()) as producer:
        if job["action"] == "produce-after-close":
            await producer.stop()
        if job["action"] == "transact":
            await producer.begin_transaction()
        results = []
        for _ in range(job["recordCount"]):
            results.append(await producer.send(job["topic"], value, key, job.get("partition")))
        await asyncio.gather(*results)
        if job["action"] == "transact":
            await producer.commit_transaction()


async def consume():
    async with AIOKafkaConsumer(job["topic"], **connection, **consumer_settings()) as consumer:
        end = time.time() + patience
        while time.time() < end:
            if await consumer.getmany(timeout_ms=500):
                await asyncio.sleep(job["handlerMs"] / 1000)
                await consumer.commit()


async def create_topic():
    admin = AIOKafkaAdminClient(**connection)
    await admin.start()
    response = await admin.create_topics([NewTopic(job["topic"], 1, job["replicationFactor"])])
    await admin.close()
    # The library returns these errors, and doesn't raise them.
    for _, code, message in response.topic_errors:
        if code:
            raise for_code(code)(message)


asyncio.run(run(produce, consume, create_topic))
