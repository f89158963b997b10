"""`protobuf_cases.py SEED COUNT` prints random schemas, each with a value that Google's protobuf wrote and what it reads."""

import base64
import json
import random
import sys
import tempfile
from importlib import resources
from pathlib import Path

import values
from google.protobuf import descriptor_pb2, descriptor_pool, json_format, message_factory
from grpc_tools import protoc

INTEGERS = "int32 int64 uint32 uint64 sint32 sint64 fixed32 fixed64 sfixed32 sfixed64".split()
KEYS = INTEGERS + ["bool", "string"]
NUMBERS = INTEGERS + ["bool", "float", "double"]
WRAPPERS = [f"{name}Value" for name in "Double Float Int64 UInt64 Int32 UInt32 Bool String Bytes".split()]
WELL_KNOWN = [f"google.protobuf.{name}" for name in ["Timestamp", "Duration", "Struct", "Value", "Empty"] * 2 + WRAPPERS]
IMPORTS = ["lib/shared"] + [f"google/protobuf/{name}" for name in "timestamp duration struct empty wrappers".split()]
SHARED = """syntax = "proto3";
package lib;
enum Level { LOW = 0; HIGH = 1; BELOW = -1; }
message Point { sint32 x = 1; Level level = 2; repeated Point more = 3; }
"""
SYNTAXES = ['syntax = "proto2";', 'syntax = "proto3";', 'edition = "2023";']


class Generator:
    """Writes a file with three messages, which can use each other. Each has a message and an enum of its own."""

    def __init__(self, rng, package):
        self.rng = rng
        self.package = package
        self.syntax = rng.choice(SYNTAXES)
        self.optional = "optional " if "proto2" in self.syntax else ""

    def file(self):
        lines = [self.syntax, f"package {self.package};", *(f'import "{name}.proto";' for name in IMPORTS)]
        lines += [self.message(f"M{i}", True) for i in range(3)]
        if "proto3" not in self.syntax:
            lines.append(f"extend M0 {{ {self.optional}{self.type()} extra = 5000; }}")
        return "\n".join(lines)

    def message(self, name, is_outer):
        numbers = [*range(1, 20), 300, 2047, 2048, 70000, 536870911]
        self.rng.shuffle(numbers)
        members = [self.member(numbers) for _ in range(self.rng.randint(1, 8))]
        if is_outer:
            members.append(self.message("Inner", False))
            members.append("enum Kind { option allow_alias = true; K0 = 0; K1 = 1; SAME = 1; KN = -5; K9 = 70000; }")
            self.rng.shuffle(members)
        if is_outer and "proto3" not in self.syntax:
            members.append("extensions 5000 to 5999;")
        return f"// A comment.\nmessage {name} {{\n" + "\n".join(members) + "\n}"

    def type(self, own=()):
        other = f"M{self.rng.randrange(3)}"
        named = [other, f"{other}.Inner", f".{self.package}.{other}.Kind", "lib.Point", "lib.Level", *own]
        return self.rng.choice(self.rng.choice([NUMBERS, NUMBERS, ["string", "bytes"], named, WELL_KNOWN]))

    def member(self, numbers):
        rng = self.rng
        number = numbers.pop()
        type = self.type(["Inner", "Kind"])
        field = f"{type} field_{number} = {number}"
        is_edition = "edition" in self.syntax
        way = rng.randrange(8)
        if way == 0:
            return f"map<{rng.choice(KEYS)}, {type}> field_{number} = {number};"
        if way == 1:
            other = numbers.pop()
            return f"oneof choice_{number} {{ {field}; {self.type()} field_{other} = {other}; }}"
        if way == 2 and type in NUMBERS:
            is_packed = rng.random() < 0.5
            feature = f"features.repeated_field_encoding = {'PACKED' if is_packed else 'EXPANDED'}"
            return f"repeated {field} [{feature if is_edition else f'packed = {json.dumps(is_packed)}'}];"
        if way in (2, 3):
            return f"repeated {field};"
        if way == 4 and is_edition:
            return f"lib.Point field_{number} = {number} [features.message_encoding = DELIMITED];"
        if way == 4 and self.optional:
            label = rng.choice(["optional", "repeated"])
            return f"{label} group SomeGroup{number} = {number} {{ optional {type} inside = 1; }}"
        return f"{'optional ' if way == 5 and not is_edition else self.optional}{field};"


def scalar(rng, field):
    if field.enum_type:
        return rng.choice(field.enum_type.values).number
    name = descriptor_pb2.FieldDescriptorProto.Type.Name(field.type).removeprefix("TYPE_").lower()
    if name in INTEGERS:
        return values.integer(rng, int(name[-2:]), signed=name[0] in "is")
    if name in ("float", "double"):
        return values.real(rng, 4 if name == "float" else 8)
    return rng.random() < 0.5 if name == "bool" else values.text(rng) if name == "string" else values.blob(rng)


def fill(rng, message, depth):
    name = message.DESCRIPTOR.full_name.removeprefix("google.protobuf.")
    message.SetInParent()
    nanos = rng.randrange(0, 10**9, rng.choice([1, 10**3, 10**6, 10**9]))
    if name == "Timestamp":
        message.seconds, message.nanos = rng.randint(-62135596800, 253402300799), nanos
    elif name == "Duration":
        sign = rng.choice([1, -1])
        message.seconds, message.nanos = sign * rng.choice([0, 1, 315576000000]), sign * nanos
    elif name in ("Struct", "Value"):
        struct = {"a": rng.choice([None, True, 1.5, [], {}, [values.text(rng), {"b": [None]}]])}
        json_format.ParseDict(struct if name == "Struct" else struct["a"], message)
    elif depth < 4:
        for field in message.DESCRIPTOR.fields:
            if rng.random() < 0.8:
                fill_field(rng, message, field, depth + 1)
        for field in message.DESCRIPTOR.file.pool.FindAllExtensions(message.DESCRIPTOR):
            if field.message_type:
                fill(rng, message.Extensions[field], depth + 1)
            else:
                message.Extensions[field] = scalar(rng, field)


def fill_field(rng, message, field, depth):
    target = getattr(message, field.name)
    if not field.is_repeated:
        return fill(rng, target, depth) if field.message_type else setattr(message, field.name, scalar(rng, field))
    for _ in range(rng.randrange(4)):
        if not field.message_type:
            target.append(scalar(rng, field))
        elif not field.message_type.GetOptions().map_entry:
            fill(rng, target.add(), depth)
        else:
            key, value = field.message_type.fields
            if value.message_type:
                fill(rng, target[scalar(rng, key)], depth)
            else:
                target[scalar(rng, key)] = scalar(rng, value)


def compile_files(texts):
    """Returns the descriptors of the files and of their imports."""
    with tempfile.TemporaryDirectory() as folder:
        for name, text in {"lib/shared.proto": SHARED, **texts}.items():
            Path(folder, name).parent.mkdir(exist_ok=True)
            Path(folder, name).write_text(text)
        includes = [f"-I{folder}", f"-I{resources.files('grpc_tools') / '_proto'}"]
        assert protoc.main(["protoc", *includes, "--include_imports", f"-o{folder}/set", *texts]) == 0
        return {file.name: file for file in descriptor_pb2.FileDescriptorSet.FromString(Path(folder, "set").read_bytes()).file}


def written(rng, message_class):
    message = message_class()
    fill(rng, message, 0)
    return message.SerializeToString()


def read(message_class, data):
    return json_format.MessageToDict(message_class.FromString(data), preserving_proto_field_name=True)


seed, count = map(int, sys.argv[1:])
texts = {f"p{n}.proto": Generator(random.Random(f"{seed} schema {n}"), f"demo.p{n}").file() for n in range(count)}
descriptors = compile_files(texts)
pool = descriptor_pool.DescriptorPool()
for descriptor in descriptors.values():
    pool.Add(descriptor)
for name, text in texts.items():
    rng = random.Random(f"{seed} {name}")
    index = rng.randrange(3)
    message_class = message_factory.GetMessageClass(pool.FindFileByName(name).message_types_by_name[f"M{index}"])
    first = written(rng, message_class)
    # Two messages after each other are one merged message.
    data = first + written(rng, message_class) if rng.random() < 0.4 else first
    try:
        value = read(message_class, data)
    except (ValueError, json_format.SerializeToJsonError):
        # Merging gave a Duration two different signs.
        data, value = first, read(message_class, first)
    case = {"schema": text, "shared": SHARED, "index": index, "hex": data.hex(), "json": json.dumps(value)}
    print(json.dumps({**case, "descriptor": base64.b64encode(descriptors[name].SerializeToString()).decode()}))
