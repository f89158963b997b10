"""Prints for each file whether librdkafka makes a producer and a consumer of it. The files name no broker."""
import sys
from confluent_kafka import Consumer, KafkaException, Producer

for path in sys.argv[1:]:
    with open(path) as lines:
        settings = {"log_level": 0, **dict(line.strip().split("=", 1) for line in lines)}
    try:
        Producer(settings)
        Consumer({**settings, "group.id": "g"}).close()
        print("accepted")
    except KafkaException:
        print("refused")
