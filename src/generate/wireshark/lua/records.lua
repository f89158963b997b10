---- Records -------------------------------------------------------------------------------------------------------
-- Reads record batches and messages of older formats, also compressed ones.

-- The versions of Message are its magic.
local RECORD_LAYOUTS = parse([[
RecordBatch -
 BaseOffset int64
 BatchLength int32
 PartitionLeaderEpoch int32 =LeaderEpoch
 Magic int8
 Crc uint32
 Attributes int16
 LastOffsetDelta int32
 BaseTimestamp time
 MaxTimestamp time
 ProducerId int64 =ProducerId /producer_id
 ProducerEpoch int16 =ProducerEpoch
 BaseSequence int32 =Sequence
 RecordsCount int32
Message -
 Offset int64 /record.offset
 MessageSize int32
 Crc uint32
 Magic int8
 Attributes int8
 Timestamp time 1-1 /record.timestamp
 Key bytes /record.key
 Value bytes /record.value
Record -
 Timestamp time /record.timestamp
 Offset int64 /record.offset
 Key bytes /record.key
 Value bytes /record.value
 HeaderKey string /record.header_key
 HeaderValue bytes /record.header_value
]])
local BATCH, RECORD = fields_of(RECORD_LAYOUTS[1], 2), {}
local MESSAGES = { [0] = fields_of(RECORD_LAYOUTS[2], 0), fields_of(RECORD_LAYOUTS[2], 1) }
for _, line in ipairs(RECORD_LAYOUTS[3]) do RECORD[line.name] = line end

local CODECS = { "gzip", "snappy", "lz4", "zstd" }
-- A varint for signed numbers: 0, -1, 1, -2, …
local function read_varint(at)
  local value, after = read_uvarint(at)
  if after > stop then need(after - at, at) end
  return value % 2 == 0 and value / 2 or -(value + 1) / 2, after
end

-- A key, value or header, which has its length before it.
local function read_data(line, tree, at)
  local size, from = read_varint(at)
  if size > stop - from then need(size, from) end
  if shown[line.field] then add_sized(line, tree, at, from, size) end
  return size > 0 and from + size or from
end

local function add_value(line, tree, from, to, value)
  if not shown[line.field] then return end
  local item = add(tree, line.field, range_of(tvb, from, to - from), Int64.new(value))
  if line.type == "time" then append(item, time_text(value)) end
end

local function read_record(at, tree, base_offset, base_time, append_time)
  count_fields(8, at)
  local size, from = read_varint(at)
  if size < 6 then fail(at, format("expected a record of at least 6 bytes, got %.0f", size)) end
  need(size, from)
  local time, offset_at = read_varint(from + 1)
  local offset, key_at = read_varint(offset_at)
  if show_all then tree = add(tree, range_of(tvb, at, from + size - at), format("Record at offset %.0f", base_offset + offset)) end
  add_value(RECORD.Offset, tree, offset_at, key_at, base_offset + offset)
  add_value(RECORD.Timestamp, tree, from + 1, offset_at, append_time or base_time + time)
  local headers, after = read_varint(read_data(RECORD.Value, tree, read_data(RECORD.Key, tree, key_at)))
  for _ = 1, headers do
    count_fields(2, after)
    after = read_data(RECORD.HeaderValue, tree, read_data(RECORD.HeaderKey, tree, after))
  end
  if after ~= from + size then fail(at, format("expected a record of %d bytes, got %d", size, after - from)) end
  return after
end

-- Reads other bytes, or only some of these.
local function read_part(part, at, last, read, ...)
  local old_tvb, old_bytes, old_stop = tvb, bytes, stop
  if not rawequal(part, tvb) then tvb, bytes = part, part:raw() end
  stop = last or #bytes
  read(at, ...)
  tvb, bytes, stop = old_tvb, old_bytes, old_stop
end

local read_batches

local function read_records(at, tree, count, ...)
  for _ = 1, count do at = read_record(at, tree, ...) end
end

-- Reads what follows in these bytes, which may be compressed.
local function read_compressed(at, tree, codec, read, ...)
  if not codec then return read(at, tree, ...) end
  local part = inflate(codec, at)
  if part then return read_part(part, 0, nil, read, tree, ...) end
  add(tree, range_of(tvb, at, stop - at), "Records compressed with " .. codec .. ", which this Wireshark can't decompress")
end

local function read_batch(at, tree)
  local attributes = read_int16(at + 21)
  local codec, count = CODECS[attributes % 8], read_int32(at + 57)
  local sort = floor(attributes / 32) % 2 == 1 and "control " or floor(attributes / 16) % 2 == 1 and "transactional " or ""
  append(tree, format(": %d %srecord%s%s", count, sort, count == 1 and "" or "s", codec and ", " .. codec or ""))
  read_fields(BATCH, at, tree)
  -- If the broker sets the time, all records have that of the batch.
  local append_time = floor(attributes / 8) % 2 == 1 and read_int64(at + 35)
  read_compressed(at + 61, tree, codec, read_records, count, read_int64(at), read_int64(at + 27), append_time)
end

local function read_old_message(at, tree, magic, is_inner)
  local codec = CODECS[byte(bytes, at + 18) % 8]
  read_fields(MESSAGES[magic], at, tree)
  if codec then
    if is_inner then fail(at, "expected no compression inside a compressed message, got " .. codec) end
    local value = at + (magic == 1 and 26 or 18)
    value = value + 4 + math.max(read_int32(value), 0) + 4
    append(tree, ", " .. codec)
    read_compressed(value, tree, codec, read_batches, true)
  end
end

function read_batches(at, tree, is_inner)
  while at < stop do
    local size = stop - at >= 17 and read_int32(at + 8) + 12
    if not size or size > stop - at then
      add(tree, range_of(tvb, at, stop - at), "Start of a batch that didn't fit")
      return
    end
    local magic = byte(bytes, at + 17)
    if magic > 2 then fail(at + 16, "expected magic 0, 1 or 2, got " .. magic) end
    local least = magic < 2 and 26 or 61
    if size < least then fail(at, format("expected a batch of at least %d bytes, got %d", least, size)) end
    local item = show_all and add(tree, range_of(tvb, at, size), magic < 2 and "Message" or "RecordBatch") or tree
    read_part(tvb, at, at + size, magic < 2 and read_old_message or read_batch, item, magic, is_inner)
    at = at + size
  end
end

local function needs_records()
  for _, list in ipairs({ BATCH, MESSAGES[1], RECORD_LAYOUTS[3] }) do
    for _, line in ipairs(list) do
      if shown[line.field] then return true end
    end
  end
end

-- Errors in records don't stop the message: their size tells where it goes on.
function readers.records(line, at, tree)
  if shown == NOTHING then return readers.bytes(line, at, tree) end
  local size, from = read_length(at)
  if size <= 0 or not needs_records() then return readers.bytes(line, at, tree) end
  need(size, from)
  local item = shown[line.field] and add(tree, line.field, range_of(tvb, from, size)):set_text(line.name .. ": " .. size .. " bytes") or tree
  local old_tvb, old_bytes, old_stop, old_depth, old_compact = tvb, bytes, stop, depth, compact
  compact, stop = false, from + size
  local is_read, problem = pcall(read_batches, from, item)
  tvb, bytes, stop, depth, compact = old_tvb, old_bytes, old_stop, old_depth, old_compact
  if not is_read then report(item, problem) end
  return from + size
end
