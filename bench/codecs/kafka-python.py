# The codec adapter for kafka-python. bench/codecs.ts installs and runs it.
import json
import sys

from kafka.protocol.api_message import ApiMessage

CODECS = {codec.name: codec for codec in ApiMessage.__subclasses__()}


def round_trip(vector):
    codec, version = CODECS.get(vector["schema"]), vector["version"]
    if codec is None or not codec.min_version <= version <= codec.max_version:
        return {"absent": True}
    try:
        message = codec.decode(bytes.fromhex(vector["hex"]), version=version)
        message._header = None  # encode() reads it, but decode() only sets it for a whole frame.
        return {"hex": message.encode(version=version).hex()}
    except Exception as error:
        return {"error": repr(error)}


for vector in map(json.loads, sys.stdin):
    print(json.dumps({"id": vector["id"], **round_trip(vector)}), flush=True)
