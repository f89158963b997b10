"""Reads the job (../job.ts) from the command line, and sets up the logger."""
import json
import logging
import sys

job = json.loads(sys.argv[1])
key = None if job.get("nullKey") else b"key"
value = {"total": 12} if job.get("wrongType") else b"x" * job["valueBytes"]
patience = job["patienceMs"] / 1000

# The form feed shows whether a traceback belongs to the entry before it.
logging.StreamHandler.terminator = "\n\f"
logging.basicConfig(level=logging.INFO, format="%(asctime)s %(levelname)s %(name)s: %(message)s")


def run(produce, consume, create_topic):
    """Calls the function for the job's action."""
    return {"consume": consume, "create-topic": create_topic}.get(job["action"], produce)()
