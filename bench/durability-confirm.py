"""Repeats failed durability checks with librdkafka, without any code of kwire. Needs confluent-kafka.

    python3 bench/durability-confirm.py PORT CHECK,... -- COMMAND...

A check is an ID without `durability/`, such as `kill/next-transaction`. COMMAND starts a broker on 127.0.0.1.
Each scenario is a generator: it yields where the broker restarts, and returns what it got and what it expected.
"""

import contextlib
import itertools
import json
import os
import signal
import socket
import subprocess
import sys
import threading
import time
import uuid

from confluent_kafka import Consumer, ConsumerGroupTopicPartitions, KafkaError, KafkaException, Producer, TopicPartition
from confluent_kafka.admin import AdminClient, NewTopic

PORT, CHECKS, _, *COMMAND = sys.argv[1:]
SETTINGS = {"bootstrap.servers": f"127.0.0.1:{PORT}", "log_level": 0, "reconnect.backoff.max.ms": 300}
SIGNALS = {
    "running": [],
    "term": [signal.SIGTERM],
    "kill": [signal.SIGKILL],
    "kill/after-term": [signal.SIGTERM, signal.SIGKILL],
}
TIMEOUT_S = 30
# A reader ends after this long without a record, because markers can follow their EndTxn response.
QUIET_S = 4


def is_listening():
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", int(PORT))) == 0


class Broker:
    def start(self):
        if is_listening():
            sys.exit(f"port {PORT} is already taken")
        self.process = subprocess.Popen(COMMAND, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, start_new_session=True)
        deadline = time.monotonic() + 3 * TIMEOUT_S
        while not is_listening():
            if self.process.poll() is not None or time.monotonic() > deadline:
                self.stop(signal.SIGKILL)
                sys.exit("the broker didn't start")
            time.sleep(0.05)

    def stop(self, signal_number):
        if self.process.poll() is None:
            os.killpg(self.process.pid, signal_number)
        self.process.wait(TIMEOUT_S)

    def restart(self, signal_number):
        self.stop(signal_number)
        self.start()


def change_cluster(method, *arguments):
    admin = AdminClient(SETTINGS)
    for future in method(admin, list(arguments)).values():
        future.result(TIMEOUT_S)


def create_topic():
    name = uuid.uuid4().hex
    change_cluster(AdminClient.create_topics, NewTopic(name, 1, 1))
    return name


def write(producer, topic, key, value=""):
    """Returns the record's offset once the broker has acknowledged it."""
    reports = []
    producer.produce(topic, value, key, partition=0, on_delivery=lambda *report: reports.append(report))
    producer.flush(TIMEOUT_S)
    error, message = reports[0] if reports else (KafkaError(KafkaError._TIMED_OUT), None)
    if error:
        raise KafkaException(error)
    return message.offset()


def open_consumer(group):
    settings = {"group.id": group, "enable.auto.commit": False, "auto.offset.reset": "earliest", "isolation.level": "read_committed"}
    return contextlib.closing(Consumer(SETTINGS | settings))


def read(*topics):
    """Returns the keys that a consumer with read_committed gets, sorted."""
    with open_consumer("reader") as consumer:
        consumer.assign([TopicPartition(topic, 0, 0) for topic in topics])
        keys = []
        deadline = time.monotonic() + TIMEOUT_S
        while time.monotonic() < deadline and (message := consumer.poll(QUIET_S)) is not None:
            if not message.error():
                keys.append(message.key().decode())
        return sorted(keys)


def read_commit(topic):
    with open_consumer(topic) as consumer:
        return max(-1, consumer.committed([TopicPartition(topic, 0)], TIMEOUT_S)[0].offset)


def begin_transaction(transactional_id):
    producer = Producer(SETTINGS | {"transactional.id": transactional_id, "transaction.timeout.ms": 600_000})
    producer.init_transactions(TIMEOUT_S)
    producer.begin_transaction()
    return producer


@contextlib.contextmanager
def keep_busy(*actions):
    """Calls each action with 0, 1, 2 and so on, in its own thread. Gives the numbers that succeeded, for each action."""
    ended = threading.Event()
    successes = [[] for _ in actions]

    def repeat(action, numbers):
        for number in itertools.takewhile(lambda _: not ended.is_set(), itertools.count()):
            with contextlib.suppress(KafkaException):
                action(number)
                numbers.append(number)

    threads = [threading.Thread(target=repeat, args=pair, daemon=True) for pair in zip(actions, successes)]
    for thread in threads:
        thread.start()
    time.sleep(2)
    yield successes
    ended.set()
    for thread in threads:
        thread.join(TIMEOUT_S)


def records():
    topic, producer = create_topic(), Producer(SETTINGS)
    write(producer, topic, "a")
    write(producer, topic, "b")
    yield
    return read(topic), ["a", "b"]


def commits():
    topic = create_topic()
    with open_consumer(topic) as consumer:
        consumer.commit(offsets=[TopicPartition(topic, 0, 2)], asynchronous=False)
        yield
    return read_commit(topic), 2


def find_new_producer_id():
    ids = [-1]
    statistics = {"statistics.interval.ms": 50, "stats_cb": lambda text: ids.append(json.loads(text)["eos"]["producer_id"])}
    producer = Producer(SETTINGS | statistics | {"enable.idempotence": True})
    deadline = time.monotonic() + TIMEOUT_S
    while ids[-1] < 0:
        if time.monotonic() > deadline:
            raise KafkaException(KafkaError(KafkaError._TIMED_OUT))
        producer.poll(0.05)
    return ids[-1]


def producer_ids():
    earlier_id = find_new_producer_id()
    yield
    return {"same ID": find_new_producer_id() == earlier_id}, {"same ID": False}


def deleted_topic():
    topic = create_topic()
    # A broker that only saves now and then must have saved the topic.
    broker.restart(signal.SIGTERM)
    change_cluster(AdminClient.delete_topics, topic)
    yield
    return {"listed": topic in AdminClient(SETTINGS).list_topics(timeout=TIMEOUT_S).topics}, {"listed": False}


def emptied_log():
    topic, producer = create_topic(), Producer(SETTINGS)
    write(producer, topic, "a")
    write(producer, topic, "b")
    change_cluster(AdminClient.delete_records, TopicPartition(topic, 0, 2))
    yield
    return write(producer, topic, "c"), 2


def two_topics():
    first, second = create_topic(), create_topic()
    write(Producer(SETTINGS), first, "plain")
    producer = begin_transaction(first)
    write(producer, first, "aborted")
    write(producer, second, "aborted")
    producer.abort_transaction(TIMEOUT_S)
    yield
    return read(first, second), ["plain"]


def ended_transactions():
    topic = create_topic()
    producer = begin_transaction(topic)
    write(producer, topic, "committed")
    # A broker that only saves now and then must have saved the record.
    time.sleep(7)
    producer.commit_transaction(TIMEOUT_S)
    yield
    return read(topic), ["committed"]


def idle_producer():
    topic = create_topic()
    producer = begin_transaction(topic)
    yield
    write(producer, topic, "committed")
    producer.commit_transaction(TIMEOUT_S)
    return read(topic), ["committed"]


def open_transaction():
    topic = create_topic()
    write(begin_transaction(topic), topic, "open")
    yield
    begin_transaction(topic)
    write(Producer(SETTINGS), topic, "plain")
    return read(topic), ["plain"]


def next_transaction():
    topic = create_topic()
    write(begin_transaction(topic), topic, "open")
    yield
    producer = begin_transaction(topic)
    write(producer, topic, "committed")
    producer.commit_transaction(TIMEOUT_S)
    return read(topic), ["committed"]


def later_commit():
    first, second = create_topic(), create_topic()
    producer = begin_transaction(first)
    write(producer, first, "before")
    yield
    write(producer, second, "after")
    producer.commit_transaction(TIMEOUT_S)
    return read(first, second), ["after", "before"]


def later_abort():
    topic = create_topic()
    producer = begin_transaction(topic)
    write(producer, topic, "before")
    yield
    write(producer, topic, "after")
    producer.abort_transaction(TIMEOUT_S)
    write(Producer(SETTINGS), topic, "plain")
    return read(topic), ["plain"]


def fenced_producer():
    topic = create_topic()
    earlier = begin_transaction(topic)
    write(earlier, topic, "committed")
    earlier.commit_transaction(TIMEOUT_S)
    yield
    begin_transaction(topic)
    with contextlib.suppress(KafkaException):
        earlier.begin_transaction()
        write(earlier, topic, "fenced")
        earlier.commit_transaction(TIMEOUT_S)
    return read(topic), ["committed"]


def busy_producer():
    """librdkafka only retries if the stop takes a response away, so several producers try."""
    topic = create_topic()

    def create_writer(index):
        producer = Producer(SETTINGS | {"enable.idempotence": True, "linger.ms": 0})
        return lambda number: write(producer, topic, f"{index}-{number}")

    with keep_busy(*map(create_writer, range(8))) as successes:
        yield
    acknowledged = {f"{index}-{number}" for index, numbers in enumerate(successes) for number in numbers}
    keys = read(topic)
    return {"lost": len(acknowledged - set(keys)), "twice": len(keys) - len(set(keys))}, {"lost": 0, "twice": 0}


def busy_committer():
    """It always stops the broker with SIGTERM."""
    topic = create_topic()
    # A consumer's commit would wait for the next broker.
    admin = AdminClient(SETTINGS)

    def commit(offset):
        request = ConsumerGroupTopicPartitions(topic, [TopicPartition(topic, 0, offset)])
        [partition] = admin.alter_consumer_group_offsets([request], request_timeout=2)[topic].result().topic_partitions
        if partition.error:
            raise KafkaException(partition.error)

    with keep_busy(commit) as [offsets]:
        # A commit to the new broker would hide a loss, so the client ends before the start.
        broker.stop(signal.SIGTERM)
    admin = None  # This closes the client.
    yield
    return {"lost": max(0, offsets[-1] - read_commit(topic))}, {"lost": 0}


def segments():
    """It needs no CreateTopics."""
    topic, producer = uuid.uuid4().hex, Producer(SETTINGS)
    sizes = {f"large-{number}": 100_000 for number in range(36)} | {"small": 10}
    for key, size in sizes.items():
        write(producer, topic, key, "x" * size)
    yield
    return {"records": len(read(topic))}, {"records": len(sizes)}


SCENARIOS = [
    records, commits, producer_ids, deleted_topic, emptied_log, two_topics, ended_transactions, idle_producer,
    open_transaction, next_transaction, later_commit, later_abort, fenced_producer, busy_producer, busy_committer, segments,
]


def play(check):
    folder, name = check.rsplit("/", 1)
    scenario = {function.__name__.replace("_", "-"): function for function in SCENARIOS}[name]()
    try:
        next(scenario)
        for signal_number in SIGNALS[folder]:
            broker.restart(signal_number)
            # A broker can open its port before it has loaded its data.
            AdminClient(SETTINGS).list_topics(timeout=TIMEOUT_S)
        next(scenario)
    except StopIteration as end:
        found, expected = end.value
        return f"right: {found}" if found == expected else f"wrong: expected {expected}, got {found}"
    except KafkaException as error:
        return f"the application gets an error: {error}"


signal.signal(signal.SIGTERM, signal.default_int_handler)
broker = Broker()
broker.start()
try:
    for check in CHECKS.split(","):
        print(f"{check}: {play(check)}", flush=True)
finally:
    broker.stop(signal.SIGKILL)
