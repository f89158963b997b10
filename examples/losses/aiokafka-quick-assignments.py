# aiokafka 0.15.0: a consumer with a group ID stops with an error if the application changes its assignment
# while the consumer looks for its coordinator.
#
# This creates topics and a group, so use a test broker that creates topics automatically:
#   pip install aiokafka==0.15.0
#   python3 aiokafka-quick-assignments.py localhost:9092
#
# Each of two topics has one record, and the consumer should get that of its last assignment.
# Expect the library's traceback, then "Reproduced", and the exit code 1.
import asyncio
import sys
import uuid

from aiokafka import AIOKafkaConsumer, AIOKafkaProducer, TopicPartition
from aiokafka.errors import KafkaError


async def read_after_assignments(bootstrap):
    group = f"quick-assignments-{uuid.uuid4()}"
    partitions = [TopicPartition(f"{group}-{name}", 0) for name in "ab"]
    async with AIOKafkaProducer(bootstrap_servers=bootstrap) as producer:
        for topic, partition in partitions:
            await producer.send_and_wait(topic, b"value", partition=partition)

    async with AIOKafkaConsumer(bootstrap_servers=bootstrap, group_id=group, auto_offset_reset="earliest") as consumer:
        for partition in partitions * 2:
            consumer.assign([partition])
            await asyncio.sleep(0)  # Other tasks run, as they do at each await.
        await asyncio.wait_for(consumer.getone(), 30)
        await consumer.commit()


try:
    asyncio.run(read_after_assignments(sys.argv[1]))
except KafkaError as error:
    if "AssertionError" not in str(error):
        raise
    sys.exit(f"Reproduced: the consumer stopped with {error}")
print("Not reproduced: the consumer got its record.")
