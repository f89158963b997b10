# librdkafka 2.17.0: a running consumer jumps to the end of a partition, half a second after the response to a
# ListOffsets request of an earlier assignment. Here the partition has no commit, auto.offset.reset has its
# default, latest, and assign() changes the assignment, as a rebalance would.
#
# It creates a topic and a group, so use a test broker that creates topics automatically:
#   pip install confluent-kafka==2.17.0
#   python3 librdkafka-late-timer.py localhost:9092
#
# A consumer reads a topic that is being written, so each offset should follow the one before.
# Expect "Reproduced", and the exit code 1. It depends on timing, so it may need several runs.
import sys
import time
import uuid

from confluent_kafka import Consumer, Producer, TopicPartition

connection = {"bootstrap.servers": sys.argv[1], "log_level": 0}
topic = f"late-timer-{uuid.uuid4()}"

producer = Producer(connection)
producer.produce(topic, b"value", partition=0)
producer.flush()

consumer = Consumer({
    **connection,
    "group.id": topic,
    # A broker handles a connection's requests in order, so a waiting Fetch makes ListOffsets slow.
    "fetch.wait.max.ms": 10_000,
    # With a short queue, the fetcher falls behind, as it does in a busy application.
    "queued.min.messages": 1,
})


def assign_and_wait():
    consumer.assign([TopicPartition(topic, 0)])
    consumer.poll(1)


assign_and_wait()  # Now a Fetch waits at the broker.
assign_and_wait()  # Now a ListOffsets request waits for that Fetch.
assign_and_wait()  # Now that request is outdated. The next record ends the wait.

offsets = []
deadline = time.monotonic() + 4
while time.monotonic() < deadline:
    producer.produce(topic, b"value", partition=0)
    producer.flush()
    record = consumer.poll(0.01)
    if record is not None and not record.error():
        offsets.append(record.offset())
    time.sleep(0.01)  # The application works on the record.
if not offsets:
    raise RuntimeError("expected records, got none")
consumer.commit(offsets=[TopicPartition(topic, 0, offsets[-1] + 1)], asynchronous=False)
consumer.close()

for previous, offset in zip(offsets, offsets[1:]):
    if offset > previous + 1:
        sys.exit(f"Reproduced: the consumer got offset {offset} after {previous}.")
print(f"Not reproduced: the consumer got {len(offsets)} records without a gap.")
