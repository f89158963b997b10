"""`payload-peer.py COUNT` writes orders with Confluent's serializers, and times its deserializers. See payloads.ts."""

import datetime
import decimal
import json
import random
import sys
import tempfile
import time
from importlib import import_module, resources
from pathlib import Path

from confluent_kafka.schema_registry import SchemaRegistryClient
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufDeserializer, ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from google.protobuf.json_format import MessageToDict
from grpc_tools import protoc

SCHEMAS = Path(__file__).parent.parent / "examples/schemas"
CONTEXT = SerializationContext("orders", MessageField.VALUE)
ROUNDS = 3
rng = random.Random(1)


def common_fields():
    return {
        "serial": rng.getrandbits(rng.choice([20, 62])),
        "city": rng.choice(["Zürich", "San Francisco", "Oslo", "東京"]),
        "state": rng.choice(["OPEN", "SEALED"]),
    }


def labels():
    return {key: f"{rng.getrandbits(40):x}" for key in rng.sample(["tone", "size", "origin", "batch"], 2)}


def avro_order():
    return {
        **common_fields(),
        "amount": decimal.Decimal(rng.randrange(10**7)).scaleb(-2),
        "at": datetime.datetime.fromtimestamp(1_772_000_000 + rng.randrange(10**7), datetime.UTC),
        "parts": [{"delta": rng.randint(-5000, 5000), "labels": labels()} for _ in range(rng.randint(1, 5))],
    }


def protobuf_order(order_class):
    parts = [
        {"delta": rng.randint(-5000, 5000), "steps": rng.sample(range(999), 3), "city": "Basel"}
        for _ in range(rng.randint(1, 5))
    ]
    return order_class(**common_fields(), parts=parts, labels=labels())


def compiled_order_class():
    with tempfile.TemporaryDirectory() as folder:
        Path(folder, "order.proto").write_text((SCHEMAS / "3.proto").read_text())
        includes = [f"-I{folder}", f"-I{resources.files('grpc_tools') / '_proto'}"]
        assert protoc.main(["protoc", *includes, f"--python_out={folder}", "order.proto"]) == 0
        sys.path.append(folder)
        return import_module("order_pb2").Order


def seconds(run):
    """Returns the CPU time of the median round."""
    times = []
    for _ in range(ROUNDS):
        start = time.process_time()
        run()
        times.append(time.process_time() - start)
    return sorted(times)[ROUNDS // 2]


def report(format, registry, values, deserialize, to_plain):
    encode = json.JSONEncoder(default=str, ensure_ascii=False, separators=(",", ":")).encode

    def objects():
        for value in values:
            deserialize(value, CONTEXT)

    def lines():
        for value in values:
            (encode(to_plain(deserialize(value, CONTEXT))) + "\n").encode()

    schema = registry.get_schema(int.from_bytes(values[0][1:5], "big")).schema_str
    times = {"objectSeconds": seconds(objects), "lineSeconds": seconds(lines)}
    print(json.dumps({"format": format, "schema": schema, "values": [value.hex() for value in values], **times}))


count = int(sys.argv[1])

registry = SchemaRegistryClient.new_client({"url": "mock://avro"})
serialize = AvroSerializer(registry, (SCHEMAS / "1.avsc").read_text())
values = [serialize(avro_order(), CONTEXT) for _ in range(count)]
report("avro", registry, values, AvroDeserializer(registry), lambda order: order)

Order = compiled_order_class()
registry = SchemaRegistryClient.new_client({"url": "mock://protobuf"})
serialize = ProtobufSerializer(Order, registry)
values = [serialize(protobuf_order(Order), CONTEXT) for _ in range(count)]
report("protobuf", registry, values, ProtobufDeserializer(Order), MessageToDict)
