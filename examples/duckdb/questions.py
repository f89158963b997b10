"""Asks three questions of a folder of captures, with DuckDB on one machine.

    kwire capture a.pcap --parquet tables      # one table for each capture, on as many machines as you like
    python questions.py tables
"""

import json
import sys

import duckdb

# Hours are in UTC, wherever you run this.
duckdb.sql("SET TimeZone = 'UTC'")
exchanges = duckdb.read_parquet(f"{sys.argv[1]}/*.parquet")

SLOWEST_TOPICS = """
    SELECT topic, count(*) AS exchanges, round(quantile_cont(latencyMs, 0.95), 1) AS p95_ms
    FROM (SELECT unnest(topics) AS topic, latencyMs FROM exchanges)
    GROUP BY topic ORDER BY p95_ms DESC NULLS LAST, topic LIMIT 10"""

CLIENTS_BY_VERSION = """
    SELECT clientSoftware AS software, count(DISTINCT clientId) AS clients
    FROM exchanges WHERE clientSoftware IS NOT NULL
    GROUP BY clientSoftware ORDER BY clients DESC, software"""

ERRORS_PER_HOUR = """
    SELECT strftime(time, '%Y-%m-%dT%H') AS hour, error, count(*) AS exchanges
    FROM (SELECT time, unnest(errors) AS error FROM exchanges)
    GROUP BY hour, error ORDER BY hour, error"""

for question in [SLOWEST_TOPICS, CLIENTS_BY_VERSION, ERRORS_PER_HOUR]:
    answer = duckdb.sql(question)
    for row in answer.fetchall():
        print(json.dumps(dict(zip(answer.columns, row))))
