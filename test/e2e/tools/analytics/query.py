"""query.py FOLDER STATEMENT …: runs each statement in DuckDB, in that folder, and prints its rows as one line."""

import os
import sys

import duckdb

os.chdir(sys.argv[1])
for statement in sys.argv[2:]:
    print(duckdb.execute(statement).fetchall())
