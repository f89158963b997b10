# kwire's codec adapter for aiokafka. Save it as adapter.py, then:
#
#   pip install aiokafka==0.15.0
#   kwire conformance --codec -- python3 adapter.py
import json
import sys

import aiokafka.admin  # noqa: F401 (defines the remaining requests)
from aiokafka.coordinator.protocol import ConsumerProtocol
from aiokafka.protocol.api import RequestStruct

CODECS = {
    ("data", "ConsumerProtocolSubscription", 0): ConsumerProtocol.METADATA,
    ("data", "ConsumerProtocolAssignment", 0): ConsumerProtocol.ASSIGNMENT,
}
for request in RequestStruct.__subclasses__():
    CODECS["request", request.API_KEY, request.API_VERSION] = request
    CODECS["response", request.API_KEY, request.API_VERSION] = request.RESPONSE_TYPE


def round_trip(vector):
    codec = CODECS.get((vector["type"], vector.get("apiKey", vector["schema"]), vector["version"]))
    if codec is None:
        return {"absent": True}
    try:
        return {"hex": codec.decode(bytes.fromhex(vector["hex"])).encode().hex()}
    except Exception as error:
        return {"error": repr(error)}


for vector in map(json.loads, sys.stdin):
    print(json.dumps({"id": vector["id"], **round_trip(vector)}), flush=True)
