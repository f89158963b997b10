/** Finds the messages in a stream, and pairs requests with responses. */
export const LUA_DISSECTOR: string = `
---- Streams -------------------------------------------------------------------------------------------------------

-- Larger messages are taken for other bytes. Brokers accept 100 MB by default.
local MAX_SIZE = 200 * 1024 * 1024
-- Larger messages are read in two steps, because they may not be complete yet.
local HEAD_SIZE = 4096
-- The packet list has no room for a longer text.
local MAX_SUMMARY = 4096
-- How many connections between different hosts can have the same ports at the same time.
local MAX_SAME_PORTS = 1000

local referenced, length_of = TreeItem.referenced, Tvb.len

-- A stream is one direction of a connection. Both directions share the requests without a response yet, by correlation ID.
-- Streams are found by ports and addresses, because Wireshark only has tcp.stream in passes that build a tree.
local streams_by_ports, streams_by_frame = {}, {}
-- By frame number: the requests that its messages are or respond to, by correlation ID.
local frames = {}

function kwire.init() streams_by_ports, streams_by_frame, frames, topic_names = {}, {}, {}, {} end

local FIELDS

-- Adding fields takes most of the time, so only those are added that are visible, in a filter or in a column.
local function choose_fields(tree)
  FIELDS = FIELDS or Dissector.get("kwire_fields")
  local is_needed = referenced(tree, FIELDS)
  show_all = is_needed and tree.visible
  if show_all then return EVERYTHING end
  if not is_needed then return NOTHING end
  return setmetatable({}, { __index = function(known, one)
    known[one] = referenced(tree, one)
    return known[one]
  end })
end

local function find_stream(pinfo)
  local stream, src, dst = streams_by_ports[pinfo.src_port * 65536 + pinfo.dst_port], pinfo.src, pinfo.dst
  for _ = 1, MAX_SAME_PORTS do
    if not stream or stream.src == src and stream.dst == dst then return stream end
    stream = stream.older
  end
end

local function open_stream(pinfo, is_from_client)
  local requests = {}
  local function open(ports, src, dst, is_from_client)
    streams_by_ports[ports] = { src = src, dst = dst, is_from_client = is_from_client, requests = requests, older = streams_by_ports[ports] }
    return streams_by_ports[ports]
  end
  open(pinfo.dst_port * 65536 + pinfo.src_port, pinfo.dst, pinfo.src, not is_from_client)
  return open(pinfo.src_port * 65536 + pinfo.dst_port, pinfo.src, pinfo.dst, is_from_client)
end

local function has_text_as_client_id()
  local length = stop >= 15 and read_int16(12) or 0
  return length > 0 and not find(sub(bytes, 15, 14 + length), "%c")
end

-- Returns the kind and correlation ID if a request can start with these bytes: its client ID ends inside the message, and
-- either the version is known or the client ID is text.
local function read_request_header(size)
  local key_high, key, version_high, version, a, b, c, d, length_high, length = byte(bytes, 5, 14)
  -- Keys and versions are small numbers, also those of future releases.
  if size < 12 or not d or key_high > 3 or version_high > 3 then return end
  local kind, id = kind_of(key_high * 256 + key, version_high * 256 + version), ((a * 256 + b) * 256 + c) * 256 + d
  local layout = kind.request
  if layout.fields and not layout.has_client_id then return kind, id end
  length = length and length_high * 256 + length
  if length and (length == 65535 or length <= size - 14) and (layout.fields or has_text_as_client_id()) then return kind, id end
end

-- Pairs requests and responses in the first pass. Returns the request that a message is or responds to.
local function pair(stream, id, kind, number, pinfo)
  local frame = frames[number]
  local request = frame and frame[id]
  if request and (kind == request.kind or not kind and request.response) then return request end
  if kind then
    request = { kind = kind, number = number, time = pinfo.abs_ts, response = false, latency = false }
    stream.requests[id] = request
    -- After version 0 of SaslHandshake, tokens have a size but no header.
    if kind.key == 17 and kind.version == 0 then stream.requests.has_tokens = true end
  else
    request, stream.requests[id] = request or stream.requests[id], nil
    request.response, request.latency = number, pinfo.abs_ts - request.time
  end
  if frame then frame[id] = request else frames[number] = { [id] = request } end
  return request
end

-- Returns the correlation ID if a response to an earlier request starts with these bytes.
local function read_response_header(stream, number)
  local id = read_int32(4) % 4294967296
  local waiting, frame = stream.requests[id], frames[number]
  return (waiting and waiting.number < number or frame and frame[id]) and id
end

local last_number, last_text

local function set_columns(pinfo, number, text)
  local columns = pinfo.cols
  -- Wireshark may ask again for other messages in the same packet. It puts their text after the earlier one.
  local is_more = number == last_number and find(tostring(columns.info), last_text, 1, true)
  columns.protocol, columns.info = "Kafka", is_more and "; " .. text or text
  last_number, last_text = number, text
end

function kwire.dissector(packet, pinfo, tree)
  local total, at, number, summary = length_of(packet), 0, pinfo.number, nil
  -- If the packet was recognized by its port, that port is the broker's.
  local stream = streams_by_frame[number] or find_stream(pinfo) or open_stream(pinfo, pinfo.match_uint ~= pinfo.src_port)
  streams_by_frame[number] = stream
  local is_from_client = stream.is_from_client
  shown, inflated_left = choose_fields(tree), MAX_INFLATED
  while at < total do
    local left = total - at
    stop = left < HEAD_SIZE and left or HEAD_SIZE
    bytes = raw(packet, at, stop)
    local size = stop >= 4 and read_int32(0) + 4
    local is_size = size and size >= 4 and size <= MAX_SIZE
    local kind, id, text
    if is_size and is_from_client then
      kind, id = read_request_header(size)
    elseif is_size and size >= 8 and stop >= 8 then
      id = read_response_header(stream, number)
    end
    if (not size or is_size and size > left and (id or left < 15)) and pinfo.can_desegment > 0 then
      -- Later passes have to wait here too, when the request has its response.
      if id and not kind and not pinfo.visited then
        frames[number] = frames[number] or {}
        frames[number][id] = frames[number][id] or stream.requests[id]
      end
      pinfo.desegment_offset, pinfo.desegment_len = at, size and size - left or DESEGMENT_ONE_MORE_SEGMENT
      break
    end
    local is_whole = is_size and size <= left
    local length = is_whole and size or left
    if id then
      if length ~= stop then bytes, stop = raw(packet, at, length), length end
      tvb = length == total and packet or range_of(packet, at, length):tvb()
      local root = shown == NOTHING and add(tree, kwire) or add(tree, kwire, range_of(packet, at, length))
      text = dissect_message(pair(stream, id, kind, number, pinfo), is_from_client, root, not is_whole)
    elseif at == 0 and byte(bytes, 1) == 22 and byte(bytes, 2) == 3 then
      -- TLS: Wireshark recognizes it if nobody else wants it, and then asks again with the decrypted bytes.
      return 0
    else
      text = is_whole and (stream.requests.has_tokens and "SASL token" or not is_from_client and "Response without a request") or "Unknown bytes"
      add(tree, kwire, range_of(packet, at, length), "Kafka: " .. text)
    end
    summary = not summary and text or #summary < MAX_SUMMARY and summary .. "; " .. text or summary
    at = at + length
  end
  if summary then set_columns(pinfo, number, summary) end
  return total
end

-- On other ports, a connection is Kafka's once it has a known request with a client ID. ApiVersions, which comes first, needs none.
local function starts_with_request(packet)
  stop = math.min(length_of(packet), HEAD_SIZE)
  if stop < 8 then return false end
  bytes = raw(packet, 0, stop)
  local size, key = read_int32(0) + 4, read_int16(4)
  if size < 14 or size > MAX_SIZE or not apis[key] then return false end
  if key == 18 and size < HEAD_SIZE and byte(bytes, 7) == 0 then return stop < 15 or read_request_header(size) end
  local kind = read_request_header(size)
  return kind and kind.request.fields and has_text_as_client_id()
end

local function is_kafka(packet, pinfo, tree)
  if not starts_with_request(packet) then return false end
  pinfo.conversation = kwire
  kwire.dissector(packet, pinfo, tree)
  return true
end

-- TLS asks for each packet, so a known connection is enough.
local function is_kafka_in_tls(packet, pinfo, tree)
  if not find_stream(pinfo) and not starts_with_request(packet) then return false end
  kwire.dissector(packet, pinfo, tree)
  -- TCP keeps the text for the next message of the packet, but TLS doesn't.
  pinfo.cols.info:fence()
  return true
end

DissectorTable.get("tcp.port"):add(9092, kwire)
kwire:register_heuristic("tcp", is_kafka)
kwire:register_heuristic("tls", is_kafka_in_tls)
`;
