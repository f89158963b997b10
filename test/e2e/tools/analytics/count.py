"""count.py FOLDER TIME_COLUMN …: prints the rows, the distinct times and the last time that each reader finds in a folder."""

import sys

import duckdb
import pyarrow.parquet
from pyspark.sql import SparkSession

duckdb.sql("SET TimeZone = 'UTC'")
spark = SparkSession.builder.master("local[1]").config("spark.ui.enabled", "false").getOrCreate()
for folder, time in zip(sys.argv[1::2], sys.argv[2::2]):
    rows = pyarrow.parquet.read_table(folder)
    times = {
        "DuckDB": [row[0] for row in duckdb.sql(f"SELECT epoch_us({time}) FROM '{folder}/*.parquet'").fetchall()],
        "pyarrow": rows[time].cast("int64").to_pylist(),
        "Spark": [row[0] for row in spark.read.parquet(folder).selectExpr(f"unix_micros({time})", "*").collect()],
    }
    for reader, found in times.items():
        print(reader, len(found), len(set(found)), max(found))
