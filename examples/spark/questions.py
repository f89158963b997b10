"""Asks three questions of a folder of captures, with Spark on as many machines as you like.

    spark-submit questions.py captures table

Spark runs kwire once for each capture, on any of the machines. The exchanges go into one table with a folder for each day.
All machines need the folder of captures under the same path.
If kwire isn't on the PATH of your machines, set the variable KWIRE to its command.
"""

import json
import os
import shlex
import subprocess
import sys
from pathlib import Path

from pyspark.sql import SparkSession

captures, table = sys.argv[1:]
command = shlex.split(os.environ.get("KWIRE", "kwire"))

SCHEMA = """time TIMESTAMP, number LONG, latencyMs DOUBLE, client STRING, broker STRING, apiKey INT, apiName STRING,
    apiVersion INT, correlationId INT, clientId STRING, clientSoftware STRING, topics ARRAY<STRING>, errors ARRAY<STRING>,
    warnings ARRAY<STRING>, requestBytes INT, responseBytes INT"""


def read_captures(files):
    for file in files:
        with subprocess.Popen([*command, "capture", file, "--ndjson"], stdout=subprocess.PIPE, encoding="utf-8") as kwire:
            yield from kwire.stdout
        if kwire.returncode != 0:
            print(f"{file}: kwire exited with code {kwire.returncode}, so exchanges may be missing", file=sys.stderr)


spark = SparkSession.builder.config("spark.sql.session.timeZone", "UTC").getOrCreate()
files = sorted(str(path.resolve()) for path in Path(captures).iterdir())
tasks = min(len(files), 4 * spark.sparkContext.defaultParallelism)
lines = spark.sparkContext.parallelize(files, tasks).mapPartitions(read_captures)
exchanges = spark.read.schema(SCHEMA).json(lines).selectExpr("*", "date(time) AS day")
exchanges.write.mode("overwrite").partitionBy("day").parquet(table)
spark.read.parquet(table).createOrReplaceTempView("exchanges")

SLOWEST_TOPICS = """
    SELECT topic, count(*) AS exchanges, round(percentile(latencyMs, 0.95), 1) AS p95_ms
    FROM (SELECT explode(topics) AS topic, latencyMs FROM exchanges)
    GROUP BY topic ORDER BY p95_ms DESC NULLS LAST, topic LIMIT 10"""

CLIENTS_BY_VERSION = """
    SELECT clientSoftware AS software, count(DISTINCT clientId) AS clients
    FROM exchanges WHERE clientSoftware IS NOT NULL
    GROUP BY clientSoftware ORDER BY clients DESC, software"""

ERRORS_PER_HOUR = """
    SELECT date_format(time, "yyyy-MM-dd'T'HH") AS hour, error, count(*) AS exchanges
    FROM (SELECT time, explode(errors) AS error FROM exchanges)
    GROUP BY hour, error ORDER BY hour, error"""

for question in [SLOWEST_TOPICS, CLIENTS_BY_VERSION, ERRORS_PER_HOUR]:
    for row in spark.sql(question).collect():
        print(json.dumps(row.asDict()))
