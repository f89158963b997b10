# The codec adapter for kio. bench/codecs.ts installs and runs it.
import io
import json
import sys

from kio import index, serial

LOADERS = {"request": index.load_request_schema, "response": index.load_response_schema}


def round_trip(vector):
    if vector["type"] not in LOADERS:
        return {"absent": True}
    try:
        schema = LOADERS[vector["type"]](vector["apiKey"], vector["version"])
        message, _size = serial.entity_reader(schema)(bytes.fromhex(vector["hex"]), 0)
        output = io.BytesIO()
        serial.entity_writer(schema)(output, message)
        return {"hex": output.getvalue().hex()}
    except index.KioIndexError:
        return {"absent": True}
    except Exception as error:
        return {"error": repr(error)}


for vector in map(json.loads, sys.stdin):
    print(json.dumps({"id": vector["id"], **round_trip(vector)}), flush=True)
