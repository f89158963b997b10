"""The settings that kafka-python and aiokafka share."""
import json

from job import job

MISTAKES = {
    "invalid-value": {"compression_type": "zip"},
    "unknown-name": {"linger_millis": 5},
    "idempotence-without-acks": {"enable_idempotence": True, "acks": 1},
}


def connection_settings():
    settings = {"bootstrap_servers": job["bootstrap"], "request_timeout_ms": job["requestTimeoutMs"]}
    if job.get("tls"):
        settings["security_protocol"] = "SSL"
    if "sasl" in job:
        settings["security_protocol"] = "SASL_PLAINTEXT"
        settings["sasl_mechanism"] = job["sasl"]["mechanism"]
        settings["sasl_plain_username"] = job["sasl"]["username"]
        settings["sasl_plain_password"] = job["sasl"]["password"]
    return settings


def producer_settings():
    settings = dict(MISTAKES.get(job.get("mistake"), {}))
    if job["action"] == "transact":
        settings["transactional_id"] = job["transactionalId"]
        settings["transaction_timeout_ms"] = job["transactionTimeoutMs"]
    return settings


def consumer_settings():
    return {
        "group_id": job["group"] or None,
        "group_instance_id": job.get("instanceId"),
        "session_timeout_ms": job["sessionTimeoutMs"],
        "heartbeat_interval_ms": 1000,
        "max_poll_interval_ms": job["maxPollIntervalMs"],
        "auto_offset_reset": "none" if job.get("noReset") else "earliest",
        "enable_auto_commit": False,
        "value_deserializer": json.loads if job.get("parseJson") else None,
    }
