"""`avro_cases.py SEED COUNT` prints random schemas, each with a value that fastavro wrote and what fastavro reads."""

import base64
import datetime
import decimal
import io
import json
import math
import random
import sys
import uuid

import fastavro
import values

decimal.getcontext().prec = 100
EPOCH = datetime.datetime(1970, 1, 1)


def moment(rng, unit):
    """Returns a time in the years 1 to 9999, in units of microseconds."""
    seconds = rng.choice([rng.randint(-62135596800, 253402300799), rng.randint(-2, 2), rng.randint(0, 2**31)])
    return EPOCH + datetime.timedelta(seconds=seconds, microseconds=rng.randrange(0, 10**6, unit))


def utc(time):
    return time.replace(tzinfo=datetime.UTC)


def logical(base, name, make):
    return {"type": base, "logicalType": name}, make


SCALARS = [
    ("null", lambda rng: None),
    ("boolean", lambda rng: rng.random() < 0.5),
    ("int", lambda rng: values.integer(rng, 32)),
    ("long", lambda rng: values.integer(rng, 64)),
    ({"type": "long"}, lambda rng: values.integer(rng, 64)),
    ("float", lambda rng: values.real(rng, 4)),
    ("double", lambda rng: values.real(rng, 8)),
    ("string", values.text),
    ("bytes", values.blob),
    logical("int", "date", lambda rng: moment(rng, 1).date()),
    logical("int", "time-millis", lambda rng: moment(rng, 1000).time()),
    logical("long", "time-micros", lambda rng: moment(rng, 1).time()),
    logical("long", "timestamp-millis", lambda rng: utc(moment(rng, 1000))),
    logical("long", "timestamp-micros", lambda rng: utc(moment(rng, 1))),
    logical("long", "local-timestamp-millis", lambda rng: moment(rng, 1000)),
    logical("long", "local-timestamp-micros", lambda rng: moment(rng, 1)),
    logical("string", "uuid", lambda rng: uuid.UUID(bytes=rng.randbytes(16))),
    logical("long", "unknown-to-all", lambda rng: values.integer(rng, 64)),
]


class Generator:
    """Makes pairs of a schema and a function that returns a value for it."""

    def __init__(self, rng):
        self.rng = rng
        self.count = 0
        self.named = []

    def any(self, depth, namespace):
        kinds = [self.scalar] * 5 + [self.decimal, self.enum, self.fixed, self.known]
        if depth < 4:
            kinds += [self.record, self.array, self.map, self.union] * (2 if depth else 5)
        return self.rng.choice(kinds)(depth + 1, namespace)

    def name(self, namespace):
        """Returns the properties that name a type, its full name and its namespace."""
        self.count += 1
        short = f"T{self.count}"
        way = self.rng.randrange(3)
        if way == 0:
            return {"name": short}, f"{namespace}.{short}".lstrip("."), namespace
        own = self.rng.choice(["a", "a.b", "c"])
        return {"name": short, "namespace": own} if way == 1 else {"name": f"{own}.{short}"}, f"{own}.{short}", own

    def define(self, full_name, schema, make):
        self.named.append((full_name, make))
        return schema, make

    def scalar(self, depth, namespace):
        return self.rng.choice(SCALARS)

    def known(self, depth, namespace):
        usable = [(name, make) for name, make in self.named if "." in name or not namespace]
        if not usable:
            return self.scalar(depth, namespace)
        name, make = self.rng.choice(usable)
        around, _, short = name.rpartition(".")
        return short if around == namespace else name, make

    def decimal(self, depth, namespace):
        precision = self.rng.randint(1, 38)
        scale = self.rng.randint(0, precision)
        schema = {"type": "bytes", "logicalType": "decimal", "precision": precision, "scale": scale}

        def make(rng):
            most = 10 ** rng.randint(1, precision) - 1
            return decimal.Decimal(rng.randint(-most, most)).scaleb(-scale)

        if self.rng.random() < 0.5:
            return schema, make
        names, full_name, _ = self.name(namespace)
        return self.define(full_name, {**schema, **names, "type": "fixed", "size": 17}, make)

    def enum(self, depth, namespace):
        names, full_name, _ = self.name(namespace)
        symbols = [f"S{i}" for i in range(self.rng.choice([1, 3, 70]))]
        return self.define(full_name, {"type": "enum", **names, "symbols": symbols}, lambda rng: rng.choice(symbols))

    def fixed(self, depth, namespace):
        names, full_name, _ = self.name(namespace)
        # fastavro refuses the size 0, so test/core/payload/avro.test.ts has that case.
        size = self.rng.choice([1, 2, 16])
        return self.define(full_name, {"type": "fixed", **names, "size": size}, lambda rng: rng.randbytes(size))

    def array(self, depth, namespace):
        schema, make = self.any(depth, namespace)
        return {"type": "array", "items": schema}, lambda rng: [make(rng) for _ in range(rng.randrange(4))]

    def map(self, depth, namespace):
        schema, make = self.any(depth, namespace)
        return {"type": "map", "values": schema}, lambda rng: {
            values.text(rng): make(rng) for _ in range(rng.randrange(4))
        }

    def union(self, depth, namespace):
        kinds = self.rng.sample([self.scalar, self.record, self.enum, self.array], self.rng.randint(1, 3))
        branches = [self.branch(kind, depth + 1, namespace) for kind in kinds]
        if SCALARS[0] not in branches:
            branches.insert(self.rng.randint(0, 1), SCALARS[0])
        return [schema for schema, _ in branches], lambda rng: rng.choice(branches)[1](rng)

    def branch(self, kind, depth, namespace):
        """Names the branch of a value, because fastavro would take an enum's symbol for a string."""
        schema, make = kind(depth, namespace)
        if kind != self.enum:
            return schema, make
        full_name, _ = self.named[-1]
        return schema, lambda rng: (full_name, make(rng))

    def record(self, depth, namespace):
        names, full_name, own = self.name(namespace)
        fields = [(f"f{i}", *self.any(depth, own)) for i in range(self.rng.randrange(7))]

        def make(rng):
            return {name: make_field(rng) for name, _, make_field in fields}

        if self.rng.random() < 0.2:
            fields.append(("next", ["null", full_name], lambda rng: make(rng) if rng.random() < 0.5 else None))
        schema = {"type": "record", **names, "fields": [{"name": name, "type": type} for name, type, _ in fields]}
        return self.define(full_name, schema, make)


def plain(value):
    """Returns what fastavro read, with the types that JSON has."""
    if isinstance(value, dict):
        return {key: plain(inner) for key, inner in value.items()}
    if isinstance(value, list):
        return [plain(inner) for inner in value]
    if isinstance(value, bytes):
        return base64.b64encode(value).decode()
    if isinstance(value, decimal.Decimal):
        return format(value, "f")
    if isinstance(value, (datetime.datetime, datetime.time)):
        return {"$time": value.isoformat(timespec="microseconds").replace("+00:00", "Z")}
    if isinstance(value, (datetime.date, uuid.UUID)):
        return str(value)
    if isinstance(value, float) and not math.isfinite(value):
        return json.dumps(value)
    return value


def written(rng):
    """Returns a schema and a value's bytes."""
    while True:
        schema, make = Generator(rng).any(0, "")
        buffer = io.BytesIO()
        try:
            fastavro.schemaless_writer(buffer, schema, make(rng))
            return schema, buffer.getvalue()
        except ValueError:
            # fastavro finds no branch for some records in unions.
            continue


seed, count = map(int, sys.argv[1:])
for number in range(count):
    schema, data = written(random.Random(f"{seed} {number}"))
    read = fastavro.schemaless_reader(io.BytesIO(data), schema)
    print(json.dumps({"schema": json.dumps(schema), "hex": data.hex(), "json": json.dumps(plain(read))}))
