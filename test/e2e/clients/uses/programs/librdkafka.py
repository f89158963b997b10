# Plays a use that the adapter can't: USE BOOTSTRAP NAME. Prints `done`, `wrong` or `error`.
import json
import os
import sys
import time
import traceback

from confluent_kafka import (Consumer, ConsumerGroupTopicPartitions, KafkaError, KafkaException, Producer,
                             TopicCollection, TopicPartition)
from confluent_kafka.admin import (AdminClient, AlterConfigOpType, ConfigEntry, ConfigResource, ConfigSource, NewTopic,
                                   OffsetSpec)

POLL_SECONDS, TRIES = 0.2, 50
INPUT, OUTPUT = 0, 1
use, bootstrap, name = sys.argv[1:]
connection = {"bootstrap.servers": bootstrap}
# Python would destroy a client at the end of its function, and that can block.
clients = []


def create_and_describe():
    admin = create(AdminClient)
    wait(admin.create_topics([NewTopic(name, 2, 1)]))
    expect_soon("topic is listed", True, lambda: name in admin.list_topics(timeout=10).topics)
    expect("partitions", 2, len(wait(admin.describe_topics(TopicCollection([name]))).partitions))


def change_settings():
    def describe():
        try:
            entries = wait(admin.describe_configs([ConfigResource("topic", name)]))
        except KafkaException as error:
            if error.args[0].code() == KafkaError.UNKNOWN_TOPIC_OR_PART:
                return "an unknown topic"
            raise
        source = ConfigSource.DYNAMIC_TOPIC_CONFIG
        return {key: each.value for key, each in entries.items() if key in settings and each.source == source.value}

    admin = create(AdminClient)
    settings = {"cleanup.policy": "compact,delete", "message.timestamp.type": "CreateTime", "retention.ms": "-1",
                "segment.bytes": "52428800"}
    wait(admin.create_topics([NewTopic(name, 1, 1, config=settings)]))
    expect_soon("the topic's settings", settings, describe)
    change = ConfigEntry("retention.ms", "604800000", incremental_operation=AlterConfigOpType.SET)
    wait(admin.incremental_alter_configs([ConfigResource("topic", name, incremental_configs=[change])]))
    expect_soon("the changed settings", settings | {change.name: change.value}, describe)


def manage_offsets():
    def describe():
        group = wait(admin.describe_consumer_groups([name]))
        return group.state.name, [each.assignment and each.assignment.topic_partitions for each in group.members]

    def fetch():
        group = wait(admin.list_consumer_group_offsets([ConsumerGroupTopicPartitions(name)]))
        return get_offset(group.topic_partitions)

    member = create_consumer()
    member.subscribe([name])
    times = [record.timestamp()[1] for record in read(member, INPUT, "0", "1", "2")]
    check(member.commit(offsets=input_at(3), asynchronous=False))
    admin = create(AdminClient)
    groups = admin.list_consumer_groups().result()
    if groups.errors:
        raise KafkaException(groups.errors[0])
    expect("group is listed", True, any(group.group_id == name for group in groups.valid))
    expect("group", ("STABLE", [[TopicPartition(name, INPUT)]]), describe())
    expect("committed offset", 3, fetch())
    member.close()
    expect_soon("group after leaving", ("EMPTY", []), describe)
    specs = [OffsetSpec.earliest(), OffsetSpec.latest(), OffsetSpec.for_timestamp(times[1]),
             OffsetSpec.for_timestamp(times[1] - 1), OffsetSpec.for_timestamp(times[1] + 1000), OffsetSpec.max_timestamp()]
    offsets = [wait(admin.list_offsets({TopicPartition(name, INPUT): spec})).offset for spec in specs]
    expect("offsets", [0, 3, 1, 1, -1, 1], offsets)
    check(wait(admin.alter_consumer_group_offsets([ConsumerGroupTopicPartitions(name, input_at(1))])).topic_partitions)
    expect("offset after the reset", 1, fetch())


def read_process_write():
    def process(value, next_offset):
        offset = begin_and_write(producer, value)
        producer.send_offsets_to_transaction(input_at(next_offset), member.consumer_group_metadata())
        return offset

    old = create_producer()
    begin_and_write(old, "open")
    read_output(0, "plain")
    member = create_consumer()
    member.subscribe([name])
    read(member, INPUT, "0", "1", "2")
    producer = create_producer()
    process("first", 1)
    producer.commit_transaction()
    aborted = process("aborted", 2)
    producer.abort_transaction()
    expect_soon("offset after the abort", 1, lambda: fetch_committed(member))
    second = process("second", 3)
    producer.commit_transaction()
    expect_soon("offset after the commit", 3, lambda: fetch_committed(member))
    expect("old producer is fenced", True, is_fenced(old))
    expect("written offsets grow", True, 0 < aborted < second)
    read_output(0, "plain", "first", "second")
    read_output(aborted, "second")
    read_output(second, "second")


def commit_in_rebalance():
    first = create_consumer()
    first.subscribe([name], on_revoke=lambda *_: check(first.commit(offsets=input_at(3), asynchronous=False)),
                    on_lost=lambda *_: None)
    read(first, INPUT, "0", "1", "2")
    second = create_consumer()
    second.subscribe([name])
    while len(first.assignment()) != 1 or len(second.assignment()) != 1:
        poll(second, INPUT)
        poll(first, INPUT)
    expect("committed offset", 3, fetch_committed(first))


def create(client_class, settings=None):
    clients.append(client_class(connection | (settings or {})))
    return clients[-1]


def create_consumer():
    return create(Consumer, {"group.id": name, "group.protocol": "classic", "auto.offset.reset": "earliest",
                             "enable.auto.commit": False, "isolation.level": "read_committed"})


def create_producer():
    producer = create(Producer, {"transactional.id": name})
    producer.init_transactions()
    return producer


def begin_and_write(producer, value):
    reports = []
    producer.begin_transaction()
    producer.produce(name, value, partition=OUTPUT, on_delivery=lambda *report: reports.append(report))
    producer.flush()
    error, record = reports[0]
    if error:
        raise KafkaException(error)
    return -1 if record.offset() is None else record.offset()


def is_fenced(producer):
    try:
        producer.commit_transaction()
        return False
    except KafkaException:
        return True


def read_output(offset, *values):
    reader = create_consumer()
    reader.assign([TopicPartition(name, OUTPUT, offset)])
    read(reader, OUTPUT, *values)
    expect("further records", 0, len(poll(reader, OUTPUT)))
    reader.close()


def read(consumer, partition, *values):
    """Reads until it has as many records as `values`, or the last of them."""
    expected, records = [value.encode() for value in values], []
    while len(records) < len(expected) and all(record.value() != expected[-1] for record in records):
        records += poll(consumer, partition)
    expect("records", expected, [record.value() for record in records])
    return records


def poll(consumer, partition):
    if (record := consumer.poll(POLL_SECONDS)) is None:
        return []
    if record.error():
        raise KafkaException(record.error())
    return [record] if record.partition() == partition else []


def input_at(offset):
    return [TopicPartition(name, INPUT, offset)]


def fetch_committed(member):
    return get_offset(member.committed([TopicPartition(name, INPUT)]))


def get_offset(partitions):
    check(partitions)
    return next((each.offset for each in partitions or [] if (each.topic, each.partition) == (name, INPUT)), None)


def check(partitions):
    for partition in partitions or []:
        if partition.error:
            raise KafkaException(partition.error)


def wait(futures):
    [future] = futures.values()
    return future.result()


def expect(what, expected, actual):
    if actual != expected:
        end("wrong", message=f"{what}: expected {expected}, got {actual}")


def expect_soon(what, expected, find):
    for _ in range(TRIES):
        if (actual := find()) == expected:
            return
        time.sleep(POLL_SECONDS)
    expect(what, expected, actual)


def end(event, **fields):
    print(json.dumps({"event": event, **fields}), flush=True)
    os._exit(0)


try:
    {"topics": create_and_describe, "topic-settings": change_settings, "group-offsets": manage_offsets,
     "read-process-write": read_process_write, "rebalance-commit": commit_in_rebalance}[use]()
    end("done")
except Exception:
    end("error", message=traceback.format_exc())
