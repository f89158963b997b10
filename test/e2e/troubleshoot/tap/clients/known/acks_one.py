"""Sends 300 records with acks=1 in 12 s, waits, and reads the end of the log.

Usage: python3 acks_one.py TOPIC. It prints when to kill the leader.
"""

import os
import sys
import time

from confluent_kafka import Consumer, Producer, TopicPartition

base, topic = {"bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"], "log_level": 0}, sys.argv[1]
confirmed = []
producer = Producer({**base, "acks": 1, "max.in.flight": 1})
for number in range(300):
    if number == 260:
        print("Pause the followers now.", flush=True)
    producer.produce(topic, str(number), partition=0, on_delivery=lambda error, record: error or confirmed.append(record))
    producer.poll(0)
    time.sleep(0.04)
producer.flush(60)
print("Kill the leader, and let the followers go on.", flush=True)
time.sleep(20)
consumer = Consumer({**base, "group.id": f"{topic}-test"})
end = consumer.get_watermark_offsets(TopicPartition(topic, 0), 30)[1]
consumer.close()
print(f"truth: {len(confirmed)} confirmed, {end} in the log")
