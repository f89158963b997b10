"""Does with librdkafka what its adapter doesn't. ../applications.ts describes the arguments."""

import sys
from concurrent.futures import Future

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, Producer, TopicCollection, TopicPartition
from confluent_kafka.admin import AdminClient, ConfigResource, NewPartitions, NewTopic, OffsetSpec

ADDRESS, NAME = sys.argv[1:]
CONNECTION = {"bootstrap.servers": ADDRESS}
TOPICS = [f"{NAME}-a", f"{NAME}-b"]
OFFSETS = [TopicPartition(topic, partition, 1) for topic in TOPICS for partition in range(2)]


def produce() -> None:
    """Writes a record with each value of acks."""
    for acks in (0, 1, -1):
        producer = Producer({**CONNECTION, "acks": acks})
        producer.produce(TOPICS[0], "value")
        producer.flush()


def consume() -> None:
    """Joins a group, and commits its offsets in a transaction."""
    consumer = Consumer({**CONNECTION, "group.id": NAME})
    consumer.subscribe(TOPICS)
    while not consumer.assignment():
        consumer.poll(0.1)
    consumer.poll(2)
    consumer.offsets_for_times(OFFSETS)
    producer = Producer({**CONNECTION, "transactional.id": NAME})
    producer.init_transactions()
    producer.begin_transaction()
    producer.send_offsets_to_transaction(OFFSETS, consumer.consumer_group_metadata())
    producer.commit_transaction()
    consumer.close()


def wait(results: dict[object, Future]) -> None:
    """Raises the first error of an admin call."""
    for result in results.values():
        result.result()


def administer() -> None:
    """Makes the common admin calls."""
    admin = AdminClient(CONNECTION)
    new_topics = [f"{NAME}-c", f"{NAME}-d"]
    wait(admin.create_topics([NewTopic(topic, 1) for topic in new_topics]))
    wait(admin.create_partitions([NewPartitions(topic, 2) for topic in new_topics]))
    admin.list_topics()
    admin.describe_cluster().result()
    wait(admin.describe_topics(TopicCollection(TOPICS)))
    wait(admin.describe_configs([ConfigResource("topic", topic) for topic in TOPICS]))
    wait(admin.list_offsets({partition: OffsetSpec.latest() for partition in OFFSETS}))
    admin.list_consumer_groups().result()
    wait(admin.describe_consumer_groups([NAME]))
    wait(admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(NAME)]))
    wait(admin.alter_consumer_group_offsets([ConsumerGroupTopicPartitions(NAME, OFFSETS)]))
    wait(admin.delete_consumer_groups([NAME]))
    wait(admin.delete_records(OFFSETS))
    wait(admin.delete_topics(new_topics))


produce()
consume()
administer()
