"""An idempotent producer logs in with SASL, and writes 30 rows.

Usage: python3 login.py TOPIC
"""

import os
import sys

from confluent_kafka import Producer

offsets = []
producer = Producer({
    "bootstrap.servers": os.environ["KWIRE_BOOTSTRAP"],
    "log_level": 0,
    "enable.idempotence": True,
    "security.protocol": "SASL_PLAINTEXT",
    "sasl.mechanism": "PLAIN",
    "sasl.username": "alice",
    "sasl.password": "alice-secret",
})
for number in range(30):
    producer.produce(sys.argv[1], f"row {number}", partition=0, on_delivery=lambda error, record: error or offsets.append(record.offset()))
    producer.flush(60)
print(f"truth: {len(offsets)} confirmed, {offsets[-1] + 1} in the log")
