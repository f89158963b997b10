"""Random values that both generators use. Limits and special values are likelier than others."""

import math
import struct

CHARACTERS = 'abcXYZ019 "\\/\n\t\x00\x1b\x7f\x9büß€語\u2028\u202e\ufeff\ufffd😀'


def integer(rng, bits, signed=True):
    low, high = (-(2 ** (bits - 1)), 2 ** (bits - 1) - 1) if signed else (0, 2**bits - 1)
    if rng.random() < 0.3:
        near = rng.choice([low, high, 0, 2**31, -(2**31), 2**48, -(2**48), 2**49, 2**53, -(2**53)])
        return max(low, min(high, near + rng.randint(-1, 1)))
    return rng.randint(low, high) >> rng.randrange(bits)


def real(rng, size):
    """Returns a float of 4 or 8 bytes."""
    form = "<f" if size == 4 else "<d"
    if rng.random() < 0.5:
        return struct.unpack(form, rng.randbytes(size))[0]
    value = rng.choice([0.0, -0.0, math.inf, -math.inf, math.nan, 1e21, round(rng.uniform(-999, 999), 2)])
    return struct.unpack(form, struct.pack(form, value))[0]


def text(rng):
    return "".join(rng.choices(CHARACTERS, k=rng.choice([0, 1, 3, 8, 30, 140])))


def blob(rng):
    return rng.randbytes(rng.choice([0, 1, 2, 3, 20, 130]))
