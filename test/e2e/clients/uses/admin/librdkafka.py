# Creates a topic, lists it and describes it: BOOTSTRAP TOPIC.
import json
import sys
import time

from confluent_kafka import TopicCollection
from confluent_kafka.admin import AdminClient, NewTopic

bootstrap, topic = sys.argv[1:]
admin = AdminClient({"bootstrap.servers": bootstrap})
admin.create_topics([NewTopic(topic, 2, 1)])[topic].result()
while topic not in admin.list_topics(timeout=10).topics:
    time.sleep(0.2)
described = admin.describe_topics(TopicCollection([topic]))[topic].result()
print(json.dumps({"event": "done", "partitionCount": len(described.partitions)}), flush=True)
