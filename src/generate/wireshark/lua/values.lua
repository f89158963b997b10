---- Values --------------------------------------------------------------------------------------------------------
-- The state of reading, its errors, and how numbers, lengths and texts are read and shown.

local byte, sub, find, format, floor = string.byte, string.sub, string.find, string.format, math.floor
local add, append, set_text, set_len = TreeItem.add, TreeItem.append_text, TreeItem.set_text, TreeItem.set_len
local set_generated, range_of, raw = TreeItem.set_generated, Tvb.range, Tvb.raw

-- The most fields that a message can show. This also limits how long a wrong count can keep Wireshark busy.
local MAX_FIELDS = 500000

-- The bytes being read, as a string and as a Tvb; where they end; whether lengths are compact.
local bytes, tvb, stop, compact
-- Which fields to show, and whether that is all of them.
local shown, show_all
local NOTHING = {}
-- The fields and element numbers that lead to the current position.
local path, elements, depth, fields_left = {}, {}, 0, 0
-- For the packet list: the first error code and the topics of the message.
local first_error, other_topics, first_topic, topic_count
-- Topic names by ID, learned from every message that has both. No message names the fixed ID of the metadata log.
local function known_topic_names() return { [("\0"):rep(15) .. "\1"] = "__cluster_metadata" } end
local topic_names = known_topic_names()

local TOPIC = field("Topic", "string", "topic")
local UNKNOWN_TAG = field("UnknownTaggedField", "bytes")
local MALFORMED = ProtoExpert.new("kwire.malformed", "Malformed", expert.group.MALFORMED, expert.severity.ERROR)
local ERROR_RESPONSE = ProtoExpert.new("kwire.error", "Error", expert.group.RESPONSE_CODE, expert.severity.WARN)

-- Stops reading the message. The error has the path of the field: topics[0].partitions[2].records
local function fail(at, text)
  local parts = {}
  for i = 1, depth do
    local name = path[i].name
    parts[i] = name:sub(1, 1):lower() .. name:sub(2) .. (elements[i] and "[" .. elements[i] .. "]" or "")
  end
  error({ at = at, text = (depth > 0 and table.concat(parts, ".") .. ": " or "") .. text })
end

-- Adds the error of a failed reading to the tree.
local function report(tree, problem)
  -- Other errors are mistakes in this file. Wireshark shows them.
  if type(problem) ~= "table" then error(problem, 0) end
  tree:add_proto_expert_info(MALFORMED, ("Byte %d, %s"):format(problem.at, problem.text))
end

local function need(size, at)
  if size > stop - at then fail(at, ("expected %.0f bytes, got %d"):format(size, stop - at)) end
end

local function count_fields(count, at)
  fields_left = fields_left - count
  if fields_left < 0 then fail(at, "expected at most " .. MAX_FIELDS .. " fields in a message") end
end

local function read_int16(at)
  local a, b = byte(bytes, at + 1, at + 2)
  if not b then need(2, at) end
  return a < 128 and a * 256 + b or a * 256 + b - 65536
end

local function read_int32(at)
  local a, b, c, d = byte(bytes, at + 1, at + 4)
  if not d then need(4, at) end
  if a >= 128 then a = a - 256 end
  return ((a * 256 + b) * 256 + c) * 256 + d
end

-- Exact up to 2^53.
local function read_int64(at) return read_int32(at) * 4294967296 + read_int32(at + 4) % 4294967296 end

-- Returns the number and the position after it.
local function read_uvarint(at)
  local first = byte(bytes, at + 1)
  if first and first < 128 then return first, at + 1 end
  -- A float, because the integers of Lua 5.4 would overflow and become negative.
  local value, factor = 0.0, 1.0
  for i = at + 1, at + 10 do
    local c = byte(bytes, i)
    if not c then need(i - at, at) end
    if c < 128 then return floor(value + c * factor), i end
    value, factor = value + (c - 128) * factor, factor * 128
  end
  fail(at, "expected a varint of at most 10 bytes")
end

-- Returns a length or count, -1 for null, and the position after it.
local function read_length(at, is_int16)
  if compact then
    local c = byte(bytes, at + 1)
    if c and c < 128 then return c - 1, at + 1 end
    local value, after = read_uvarint(at)
    return value - 1, after
  end
  local a, b, c, d = byte(bytes, at + 1, at + 4)
  if is_int16 then
    if not b then need(2, at) end
    return a < 128 and a * 256 + b or -1, at + 2
  end
  if not d then need(4, at) end
  return a < 128 and ((a * 256 + b) * 256 + c) * 256 + d or -1, at + 4
end

local BASE64 = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"

-- An ID as Kafka's tools print it.
local function uuid_text(id)
  local text = {}
  for i = 1, 16, 3 do
    local a, b, c = byte(id, i, i + 2)
    local bits = a * 65536 + (b or 0) * 256 + (c or 0)
    for shift = 18, c and 0 or 12, -6 do
      local at = floor(bits / 2 ^ shift) % 64 + 1
      text[#text + 1] = sub(BASE64, at, at)
    end
  end
  return table.concat(text)
end

-- Most records are from the same second as the one before.
local last_second, last_date

local function time_text(ms)
  if ms < 0 or ms > 1e14 then return "" end
  local second = floor(ms / 1000)
  if second ~= last_second then last_second, last_date = second, os.date("! (%Y-%m-%d %H:%M:%S.", second) end
  return last_date .. format("%03d UTC)", ms % 1000)
end

-- Adds a string or bytes, which are shown as text if they are ASCII. A size of -1 is null.
local function add_sized(line, tree, at, from, size)
  if size <= 0 then
    set_text(add(tree, line.field, range_of(tvb, at, 0)), line.name .. (size < 0 and ": null" or ": empty"))
  elseif line.type == "string" then
    local text = sub(bytes, from + 1, from + size)
    add(tree, line.field, range_of(tvb, from, size), text)
    if line.is_title then append(tree, ": " .. text) end
  else
    local item, start = add(tree, line.field, range_of(tvb, from, size)), sub(bytes, from + 1, from + (size < 200 and size or 200))
    local _, printable = find(start, "^[ -~\t\r\n]*")
    if printable == #start then set_text(item, line.name .. ": " .. start .. (size > #start and "\xe2\x80\xa6" or "")) end
  end
end
