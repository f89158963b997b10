"""Registers schemas with Confluent's client, and prints the values that its serializers write with them.

Arguments: the registry's URL, then where the ID goes: `prefix`, `header` or both.
"""
import json
import sys
import tempfile
from pathlib import Path

import grpc_tools
from google.type import dayofweek_pb2
from confluent_kafka.schema_registry import Schema, SchemaReference, SchemaRegistryClient, header_schema_id_serializer
from confluent_kafka.schema_registry.avro import AvroDeserializer, AvroSerializer
from confluent_kafka.schema_registry.json_schema import JSONSerializer
from confluent_kafka.schema_registry.protobuf import ProtobufSerializer
from confluent_kafka.serialization import MessageField, SerializationContext
from grpc_tools import protoc

CONFIG = {"url": sys.argv[1], "basic.auth.user.info": "ann:secret"}
PLACE = {"type": "record", "name": "Place", "namespace": "geo", "fields": [{"name": "city", "type": "string"}]}
TRIP = {"type": "record", "name": "Trip", "fields": [{"name": "id", "type": "long"}, {"name": "to", "type": "geo.Place"}]}
JSON_OBJECT = {"$schema": "http://json-schema.org/draft-07/schema#", "type": "object"}
PROTOS = {
    "place.proto": 'syntax = "proto3"; package geo; message Place { string city = 1; }',
    "leg.proto": 'syntax = "proto3"; import "place.proto"; message Leg { geo.Place to = 1; }',
    "trip.proto": """syntax = "proto3"; import "leg.proto"; import "google/protobuf/timestamp.proto";
        import "google/type/dayofweek.proto";
        message Other {} message Trip { int64 id = 1; Leg leg = 2; google.protobuf.Timestamp at = 3; google.type.DayOfWeek day = 4; }""",
}


def show(serializer, topic, value):
    context = SerializationContext(topic, MessageField.VALUE, [])
    data = serializer(value, context)
    print(json.dumps({"topic": topic, "value": data.hex(), "headers": [[key, header.hex()] for key, header in context.headers]}))
    return data, context


def compiled_trip():
    with tempfile.TemporaryDirectory() as folder:
        for name, text in PROTOS.items():
            Path(folder, name).write_text(text)
        builtin = Path(grpc_tools.__file__).parent / "_proto"
        assert protoc.main(["protoc", f"-I{folder}", f"-I{builtin}", f"-I{Path(dayofweek_pb2.__file__).parents[2]}", f"--python_out={folder}", *PROTOS]) == 0
        sys.path.insert(0, folder)
        return __import__("trip_pb2").Trip


client = SchemaRegistryClient(CONFIG)
client.register_schema("place", Schema(json.dumps(PLACE), "AVRO"))
trip_schema = Schema(json.dumps(TRIP), "AVRO", [SchemaReference("geo.Place", "place", 1)])
trip = {"id": 2**53 + 1, "to": {"city": "Bern"}}
message = compiled_trip()(id=2**53 + 1, leg={"to": {"city": "Bern"}}, at={"seconds": 86400}, day="TUESDAY")
client.register_schema("geo/place.json", Schema(json.dumps(JSON_OBJECT), "JSON"))
json_trip = {**JSON_OBJECT, "title": "Trip", "properties": {"to": {"$ref": "place.json"}}}
json_schema = Schema(json.dumps(json_trip), "JSON", [SchemaReference("place.json", "geo/place.json", 1)])
for place in sys.argv[2:]:
    conf = {"schema.id.serializer": header_schema_id_serializer} if place == "header" else {}
    written = show(AvroSerializer(client, trip_schema, conf=dict(conf)), "avro", trip)
    # A new client has no cache, so it asks the registry as kwire does.
    assert AvroDeserializer(SchemaRegistryClient(CONFIG))(*written) == trip
    show(ProtobufSerializer(type(message), client, dict(conf)), "proto", message)
    show(JSONSerializer(json_schema, client, conf=dict(conf)), "json", trip)
