---- Compression ---------------------------------------------------------------------------------------------------
-- Decompresses records: lz4 and snappy here, because not every Wireshark can, and the rest with what Wireshark has.

-- The most bytes that the compressed records of a packet can have, and how many of them are left.
local MAX_INFLATED = 16 * 1024 * 1024
local inflated_left

-- The decompressed bytes, one by one.
local inflated

local function read_uint(at, size)
  need(size, at)
  local value = 0
  for i = at + size, at + 1, -1 do value = value * 256 + byte(bytes, i) end
  return value
end

local function count_inflated(size, at)
  inflated_left = inflated_left - size
  if inflated_left < 0 then fail(at, "expected at most " .. MAX_INFLATED .. " bytes after decompression") end
end

local function copy_literals(at, size)
  need(size, at)
  count_inflated(size, at)
  local before = #inflated
  for i = 1, size do inflated[before + i] = byte(bytes, at + i) end
  return at + size
end

local function copy_match(at, distance, size)
  count_inflated(size, at)
  local before = #inflated
  if distance < 1 or distance > before then fail(at, "expected a distance of at most " .. before .. ", got " .. distance) end
  for i = before + 1, before + size do inflated[i] = inflated[i - distance] end
end

-- A length of 15 goes on in the next bytes.
local function read_lz4_length(length, at)
  if length < 15 then return length, at end
  local more
  repeat
    more, at = read_uint(at, 1), at + 1
    length = length + more
  until more < 255
  return length, at
end

local function inflate_lz4_block(at, last)
  while at < last do
    local token = read_uint(at, 1)
    local size
    size, at = read_lz4_length(floor(token / 16), at + 1)
    at = copy_literals(at, size)
    if at >= last then return end
    local distance = read_uint(at, 2)
    size, at = read_lz4_length(token % 16, at + 2)
    copy_match(at, distance, size + 4)
  end
end

local function inflate_lz4(at)
  local flags = read_uint(at + 4, 1)
  local has_size, has_checksums = floor(flags / 8) % 2 == 1, floor(flags / 16) % 2 == 1
  at = at + 7 + (has_size and 8 or 0)
  while true do
    local size = read_uint(at, 4)
    if size == 0 then return end
    at = at + 4
    if size >= 2147483648 then
      size = size - 2147483648
      copy_literals(at, size)
    else
      need(size, at)
      inflate_lz4_block(at, at + size)
    end
    at = at + size + (has_checksums and 4 or 0)
  end
end

local function inflate_snappy_block(at, last)
  at = select(2, read_uvarint(at))
  while at < last do
    local tag = read_uint(at, 1)
    local kind, size = tag % 4, floor(tag / 4) + 1
    at = at + 1
    if kind == 0 then
      if size > 60 then
        local width = size - 60
        size, at = read_uint(at, width) + 1, at + width
      end
      at = copy_literals(at, size)
    elseif kind == 1 then
      copy_match(at, floor(tag / 32) * 256 + read_uint(at, 1), floor(tag / 4) % 8 + 4)
      at = at + 1
    else
      local width = kind == 2 and 2 or 4
      copy_match(at, read_uint(at, width), size)
      at = at + width
    end
  end
end

-- Java clients write blocks, each with its size, after a header of 16 bytes. Others write one block.
local function inflate_snappy(at)
  if sub(bytes, at + 1, at + 8) ~= "\130SNAPPY\0" then return inflate_snappy_block(at, stop) end
  at = at + 16
  while at < stop do
    local size = read_int32(at) % 4294967296
    need(size, at + 4)
    inflate_snappy_block(at + 4, at + 4 + size)
    at = at + 4 + size
  end
end

-- Decompresses the bytes from a position to where reading stops. Returns a Tvb, or nil if this Wireshark can't do it.
local function inflate(codec, at)
  local title = "Decompressed records"
  need(1, at)
  count_inflated(0, at)
  if codec == "gzip" or codec == "zstd" then
    local method = rawget(TvbRange, codec == "gzip" and "uncompress" or "uncompress_zstd")
    if not method then return nil end
    local plain = method(range_of(tvb, at, stop - at), title)
    if not plain then fail(at, "expected records compressed with " .. codec) end
    count_inflated(plain:len(), at)
    return plain:tvb()
  end
  inflated = {}
  if codec == "lz4" then inflate_lz4(at) else inflate_snappy(at) end
  local parts = {}
  for i = 1, #inflated, 4096 do parts[#parts + 1] = string.char(table.unpack(inflated, i, math.min(i + 4095, #inflated))) end
  inflated = nil
  return ByteArray.new(table.concat(parts), true):tvb(title)
end
