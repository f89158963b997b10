---- Bodies --------------------------------------------------------------------------------------------------------
-- Reads the body of a message, and adds the fields that somebody wants to see.

-- How each type is read. A reader gets a line of the layout, the position and the tree, and returns the position after it.
local readers = {}

local read_number = { [2] = read_int16, [4] = read_int32, [8] = read_int64 }

local function read_fixed(line, at, tree)
  local size = line.size
  if size > stop - at then need(size, at) end
  if shown[line.field] then
    local item = add(tree, line.field, range_of(tvb, at, size))
    if line.special or line.type == "time" then
      local value = read_number[size](at)
      local name = line.special and line.special[value]
      if name or line.type == "time" then append(item, name and " (" .. name .. ")" or time_text(value)) end
    elseif line.is_title then
      local value = read_number[size](at)
      append(tree, line.names and ": " .. (line.names[value] or value) or format(": partition %d", value))
    end
  end
  return at + size
end

for type in pairs(SIZES) do readers[type] = read_fixed end

-- Wireshark would take it for a negative number.
function readers.uint16(line, at, tree)
  need(2, at)
  if shown[line.field] then add(tree, line.field, range_of(tvb, at, 2), read_int16(at) % 65536) end
  return at + 2
end

function readers.uuid(line, at, tree)
  need(16, at)
  if shown[line.field] then add(tree, line.field, range_of(tvb, at, 16), uuid_text(sub(bytes, at + 1, at + 16))) end
  return at + 16
end

local function error_name(code) return ENUMERATIONS.ErrorCode[code] or "error " .. code end

function readers.error_code(line, at, tree)
  local code = read_int16(at)
  if code ~= 0 then first_error = first_error or code end
  if shown[line.field] then
    local item = add(tree, line.field, range_of(tvb, at, 2))
    if code ~= 0 and show_all then item:add_proto_expert_info(ERROR_RESPONSE, error_name(code)) end
  end
  return at + 2
end

function readers.bytes(line, at, tree)
  local size, from = read_length(at, line.type == "string")
  if size > stop - from then need(size, from) end
  if shown[line.field] then add_sized(line, tree, at, from, size) end
  return size > 0 and from + size or from
end

readers.string = readers.bytes

-- The name and ID of a topic, until the last field of the struct that has one.
local topic_name, topic_id
local NO_ID = ("\0"):rep(16)

local function end_topic(line, tree)
  local name, id = topic_name, topic_id ~= NO_ID and topic_id
  topic_name, topic_id = nil, nil
  if id and name then
    topic_names[id] = name
  elseif id then
    name = topic_names[id]
    if name and shown[TOPIC] then set_generated(add(tree, TOPIC, name)) end
    name = name or "topic " .. uuid_text(id)
  end
  if not name then return end
  if show_all and line.is_topic_title then append(tree, ": " .. name) end
  if not first_topic then
    first_topic, topic_count = name, 1
  elseif name ~= first_topic then
    other_topics = other_topics or {}
    if not other_topics[name] then other_topics[name], topic_count = true, topic_count + 1 end
  end
end

function readers.topic_name(line, at, tree)
  local size, from = read_length(at, true)
  if size > stop - from then need(size, from) end
  if shown[line.field] then add_sized(line, tree, at, from, size) end
  local after = size > 0 and from + size or from
  topic_name = size > 0 and sub(bytes, from + 1, after) or nil
  if line.ends_topic then end_topic(line, tree) end
  return after
end

function readers.topic_id(line, at, tree)
  local after = readers.uuid(line, at, tree)
  topic_id = sub(bytes, at + 1, after)
  if line.ends_topic then end_topic(line, tree) end
  return after
end

local function read_tagged_fields(list, at, tree)
  local count
  count, at = read_uvarint(at)
  for _ = 1, count do
    count_fields(1, at)
    local tag, size, from
    tag, from = read_uvarint(at)
    size, from = read_uvarint(from)
    local line = list.tagged[tag]
    need(size, from)
    if line then
      path[depth] = line
      at = line.read(line, from, tree)
    else
      if shown[UNKNOWN_TAG] then append(add(tree, UNKNOWN_TAG, range_of(tvb, from, size)), " (tag " .. tag .. ")") end
      at = from + size
    end
  end
  return at
end

local function read_fields(list, at, tree)
  count_fields(#list, at)
  depth = depth + 1
  elements[depth] = nil
  for i = 1, #list do
    local line = list[i]
    path[depth] = line
    at = line.read(line, at, tree)
  end
  if compact then
    if byte(bytes, at + 1) == 0 then at = at + 1 else at = read_tagged_fields(list, at, tree) end
  end
  depth = depth - 1
  return at
end

function readers.struct(line, at, tree)
  if not shown[line.field] then return read_fields(line.fields, at, tree) end
  local item = add(tree, line.field, range_of(tvb, at, 0))
  local after = read_fields(line.fields, at, item)
  set_len(item, after - at)
  return after
end

-- A struct that can be null starts with an int8, negative for null. In a tagged field, that is a uvarint, 0 for null.
readers["struct?"] = function(line, at, tree)
  local flag, from
  if line.tag then
    flag, from = read_uvarint(at)
  else
    need(1, at)
    flag, from = byte(bytes, at + 1) < 128 and 1 or 0, at + 1
  end
  if flag > 0 then return readers.struct(line, from, tree) end
  if shown[line.field] then append(add(tree, line.field, range_of(tvb, at, from - at)), ": null") end
  return from
end

local function read_element(element, at, tree) return read_fields(element.fields, at, tree) end

function readers.array(line, at, tree)
  local count, from = read_length(at)
  local element, is_shown = line.element, shown[line.field]
  -- Every element has at least one byte.
  if count > stop - from then fail(at, ("expected %.0f elements, got %d bytes"):format(count, stop - from)) end
  if element.size and count > 0 then
    local size = count * element.size
    if size > stop - from then need(size, from) end
    if not is_shown then return from + size end
  end
  local list, after = tree, from
  if is_shown and (element.fields or show_all) then
    local head, text = range_of(tvb, at, from - at), count < 0 and ": null" or format(" (%d)", count)
    list = element.fields and append(add(tree, line.field, head), text) or add(tree, head, line.name .. text)
  end
  if count <= 0 then return after end
  count_fields(count, at)
  for i = 0, count - 1 do
    elements[depth] = i
    if element.fields and show_all then
      if after >= stop then need(1, after) end
      local start, item = after, add(list, range_of(tvb, after, 0), line.name .. format("[%d]", i))
      after = read_fields(element.fields, start, item)
      set_len(item, after - start)
    else
      after = element.read(element, after, list)
    end
  end
  elements[depth] = nil
  if not rawequal(list, tree) then set_len(list, after - at) end
  return after
end

-- Chooses the field that tells the elements of an array apart while they are collapsed: "Topics[0]: orders".
local function choose_title(list)
  for _, line in ipairs(list) do
    line.is_topic_title = line.ends_topic
    line.is_title = line.type == "int32" and line.filter == "partition" or line.filter == "api_keys.api_key"
      or line.type == "string" and line.filter ~= "topic" and line.name ~= "ErrorMessage"
    if line.is_title or line.is_topic_title then break end
  end
  return list
end

-- Lists the fields of a version, with everything that their readers need.
local function fields_of(lines, version)
  local list, topic = { tagged = {} }, nil
  for _, line in ipairs(lines) do
    if not line.versions or in_range(line.versions, version) then
      local type, element = line.type, line.element
      local one = {
        name = line.name, field = line.field, filter = line.filter, type = type, size = SIZES[type], tag = line.tag,
        names = ENUMERATIONS[line.values], special = SPECIAL_VALUES[line.values],
      }
      local function is_topic(kind) return kind == "string" and line.filter == "topic" end
      if is_topic(type) or line.name == "TopicId" then
        type, topic = is_topic(type) and "topic_name" or "topic_id", one
      elseif line.values == "ErrorCode" then
        type = "error_code"
      elseif element == "" then
        type = "array"
        one.element = { fields = choose_title(fields_of(line, version)), read = read_element }
      elseif element then
        type = "array"
        local read = is_topic(element) and readers.topic_name or readers[element]
        one.element = { name = line.name, field = line.field, type = element, size = SIZES[element], read = read, ends_topic = true }
      elseif #line > 0 then
        one.fields = fields_of(line, version)
      end
      one.read = readers[type]
      if one.tag then list.tagged[one.tag] = one else list[#list + 1] = one end
    end
  end
  if topic then topic.ends_topic = true end
  return list
end
