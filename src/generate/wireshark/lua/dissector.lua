---- Streams -------------------------------------------------------------------------------------------------------
-- Finds the messages in a stream, and pairs requests with responses.

-- Larger messages are taken for other bytes. Brokers accept 100 MB by default.
local MAX_SIZE = 200 * 1024 * 1024
-- Larger messages are read in two steps, because they may not be complete yet.
local HEAD_SIZE = 4096
-- The packet list has no room for a longer text.
local MAX_SUMMARY = 4096
-- How many connections between different hosts can have the same ports.
local MAX_SAME_PORTS = 1000

local referenced, length_of = TreeItem.referenced, Tvb.len

-- A stream is one direction of a connection. Both directions share the requests without a response yet, by correlation ID.
-- Streams are found by ports and addresses, because Wireshark only has tcp.stream in passes that build a tree.
local streams = {}
-- The request that a message is or responds to, for later passes. The key is its place: frame number and correlation ID.
local seen = {}
-- The clients that PROXY headers named, by the load balancer's end of the connection.
local real_clients = {}

function kwire.init() streams, seen, real_clients, topic_names = {}, {}, {}, known_topic_names() end

local function sender_of(pinfo) return tostring(pinfo.src) .. " " .. pinfo.src_port .. " " .. pinfo.dst_port end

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
  local stream = streams[pinfo.src_port * 65536 + pinfo.dst_port]
  -- Addresses are slow to get. Responses only need them if the requests of several connections had these ports.
  if not stream or not stream.is_from_client and not stream.older then return stream end
  local src, dst = pinfo.src, pinfo.dst
  for _ = 1, MAX_SAME_PORTS do
    if not stream or stream.src == src and stream.dst == dst then return stream end
    stream = stream.older
  end
end

local function open_stream(pinfo, is_from_client)
  local requests = {}
  local function open(ports, src, dst, is_client)
    streams[ports] = { src = src, dst = dst, is_from_client = is_client, requests = requests, older = streams[ports] }
    return streams[ports]
  end
  open(pinfo.dst_port * 65536 + pinfo.src_port, pinfo.dst, pinfo.src, not is_from_client)
  return open(pinfo.src_port * 65536 + pinfo.dst_port, pinfo.src, pinfo.dst, is_from_client)
end

local function has_text_as_client_id()
  local length = stop >= 15 and read_int16(12) or 0
  return length > 0 and not find(sub(bytes, 15, 14 + length), "%c")
end

-- Reads the size of a message. If it can start with these bytes, also returns its correlation ID, and the kind of a request.
-- A request's client ID must end inside the message, and either the version is known or the client ID is text.
local function read_head(is_from_client)
  local s1, s2, s3, s4, a, b, c, d, i1, i2, i3, i4, l1, l2 = byte(bytes, 1, 14)
  if not s4 then return end
  local size = ((s1 * 256 + s2) * 256 + s3) * 256 + s4 + 4
  if not d or size < 8 or size > MAX_SIZE then return size end
  if not is_from_client then return size, ((a * 256 + b) * 256 + c) * 256 + d end
  -- Keys and versions are small numbers, also those of future releases.
  if not i4 or size < 12 or a > 3 or c > 3 then return size end
  local kind, length = kind_of(a * 256 + b, c * 256 + d), l2 and l1 * 256 + l2
  local layout, fits = kind.request, length and (length == 65535 or length <= size - 14)
  if layout.fields and (fits or not layout.has_client_id) or fits and has_text_as_client_id() then
    return size, ((i1 * 256 + i2) * 256 + i3) * 256 + i4, kind
  end
  return size
end

-- Finds the request that a message is or responds to. The first pass pairs them, once the message is complete.
local function find_request(requests, id, kind, number, pinfo, is_complete)
  local place = id % 2097152 * 4294967296 + number
  local request = seen[place]
  if not kind then
    request = request or requests[id]
    if not request or request.number > number then return end
    if is_complete and not request.response then
      request.response, request.seconds, requests[id] = number, pinfo.abs_ts - request.seconds, nil
    end
  elseif not request or request.kind ~= kind then
    -- "seconds" is the request's time until the response arrives, then its latency. A fifth field would double the memory.
    request = { kind = kind, number = number, seconds = pinfo.abs_ts, response = false }
    if next(real_clients) then request.client = real_clients[sender_of(pinfo)] end
    if is_complete then requests[id] = request end
    -- After version 0 of SaslHandshake, tokens have a size but no header.
    if kind.key == 17 and kind.version == 0 then requests.has_tokens = true end
  end
  seen[place] = request
  return request
end

local last_number, last_text

local function set_columns(pinfo, number, text)
  local columns = pinfo.cols
  -- Wireshark may ask again for other messages in the same packet. It puts their text after the earlier one.
  local is_more = number == last_number and find(tostring(columns.info), last_text, 1, true)
  columns.protocol, columns.info = "Kafka", is_more and "; " .. text or text
  last_number, last_text = number, text
end

local function dissect(packet, pinfo, tree)
  local total, at, number, summary = length_of(packet), 0, pinfo.number, nil
  -- If the packet was recognized by its port, that port is the broker's.
  local stream = find_stream(pinfo) or open_stream(pinfo, pinfo.match_uint ~= pinfo.src_port)
  local is_from_client = stream.is_from_client
  shown, inflated_left = choose_fields(tree), MAX_INFLATED
  while at < total do
    local left = total - at
    stop = left < HEAD_SIZE and left or HEAD_SIZE
    bytes = raw(packet, at, stop)
    local size, id, kind = read_head(is_from_client)
    local proxy_size, client
    if not id and at == 0 and is_from_client then proxy_size, client = read_proxy_header() end
    size = proxy_size or size
    local is_whole = size and size <= left
    local can_wait = not is_whole and (size or 0) <= MAX_SIZE and pinfo.can_desegment > 0
    local request = id and find_request(stream.requests, id, kind, number, pinfo, not can_wait)
    -- 15 bytes tell whether a message starts here.
    if can_wait and (request or proxy_size or left < 15) then
      pinfo.desegment_offset, pinfo.desegment_len = at, size and size - left or DESEGMENT_ONE_MORE_SEGMENT
      break
    end
    local length = is_whole and size or left
    local text
    if request then
      if length ~= stop then bytes, stop = raw(packet, at, length), length end
      tvb = length == total and packet or range_of(packet, at, length):tvb()
      local root = shown == NOTHING and add(tree, kwire) or add(tree, kwire, range_of(packet, at, length))
      text = dissect_message(request, is_from_client, root, not is_whole)
    elseif proxy_size then
      real_clients[sender_of(pinfo)], text = client, client and "PROXY header for " .. client or "PROXY header"
      add(tree, kwire, range_of(packet, at, length), "Kafka: " .. text)
    elseif at == 0 and byte(bytes, 1) == 22 and byte(bytes, 2) == 3 then
      -- TLS: Wireshark recognizes it if nobody else wants it, and then asks again with the decrypted bytes.
      return 0
    else
      text = is_whole and (stream.requests.has_tokens and "SASL token" or id and "Response without a request")
      if not text then text, length = "Unknown bytes", is_whole and size >= 8 and size or left end
      add(tree, kwire, range_of(packet, at, length), "Kafka: " .. text)
    end
    summary = not summary and text or #summary < MAX_SUMMARY and summary .. "; " .. text or summary
    at = at + length
  end
  if summary then set_columns(pinfo, number, summary) end
  return total
end

-- On other ports, a connection is Kafka's once it has a known request with a client ID. ApiVersions, which comes first, needs none.
local function starts_with_request(packet, pinfo, at)
  stop = math.min(length_of(packet) - at, HEAD_SIZE)
  if stop < 8 then return false end
  bytes = raw(packet, at, stop)
  -- Any protocol can follow a PROXY header, so one that is alone in its packet is only remembered.
  local proxy_size, client = read_proxy_header()
  if proxy_size and at == 0 then
    real_clients[sender_of(pinfo)] = client
    return starts_with_request(packet, pinfo, proxy_size)
  end
  local size, key = read_int32(0) + 4, read_int16(4)
  if size < 14 or size > MAX_SIZE or not apis[key] then return false end
  local _, _, kind = read_head(true)
  if key == 18 and size < HEAD_SIZE and byte(bytes, 7) == 0 then return kind or stop < 15 end
  return kind and kind.request.fields and has_text_as_client_id()
end

-- A response with a small correlation ID and a topic starts like a Produce request, but the rest doesn't fit.
local function is_response()
  local size, _, kind = read_head(true)
  shown, show_all = NOTHING, false
  return kind and kind.key == 0 and size <= stop and select(2, pcall(read_message, kind.request, 12)) ~= size
end

local function is_kafka(packet, pinfo, tree)
  if not starts_with_request(packet, pinfo, 0) then return false end
  if not find_stream(pinfo) then open_stream(pinfo, pinfo.src_port > pinfo.dst_port or not is_response()) end
  pinfo.conversation = kwire
  dissect(packet, pinfo, tree)
  return true
end

-- TLS asks for each packet, so a known connection is enough.
local function is_kafka_in_tls(packet, pinfo, tree)
  if not find_stream(pinfo) and not starts_with_request(packet, pinfo, 0) then return false end
  dissect(packet, pinfo, tree)
  -- TCP keeps the text for the next message of the packet, but TLS doesn't.
  pinfo.cols.info:fence()
  return true
end

-- Calling kwire.dissector would go through Wireshark, which then doesn't let it wait for more bytes.
kwire.dissector = dissect
DissectorTable.get("tcp.port"):add(9092, kwire)
kwire:register_heuristic("tcp", is_kafka)
kwire:register_heuristic("tls", is_kafka_in_tls)
