---- Layouts -------------------------------------------------------------------------------------------------------
-- Makes Wireshark's fields from LAYOUTS and ENUMERATIONS, and lists the fields of a message at one version.

local kwire = Proto("kwire", "Kafka (kwire)")
-- The fields are in a protocol of their own, so that one question tells whether a filter or column needs any of them.
local kwire_fields = Proto("kwire_fields", "Fields of Kafka (kwire)")
function kwire_fields.dissector() return 0 end

local FIELD_TYPES = {
  bool = ftypes.BOOLEAN, int8 = ftypes.INT32, int16 = ftypes.INT32, uint16 = ftypes.INT32, int32 = ftypes.INT32,
  uint32 = ftypes.UINT32, int64 = ftypes.INT64, time = ftypes.INT64, float64 = ftypes.DOUBLE, uuid = ftypes.STRING,
  string = ftypes.STRING, bytes = ftypes.BYTES, records = ftypes.BYTES,
}
local SIZES = { bool = 1, int8 = 1, int16 = 2, uint16 = 2, int32 = 4, uint32 = 4, int64 = 8, time = 8, float64 = 8, uuid = 16 }

local fields, type_of = {}, {}

local function filter_of(name, filter) return "kwire." .. (filter or name:gsub("(%l)(%u)", "%1_%2"):lower()) end

-- The filters that have 64 bits in some message. Narrower integers take that width, so that one filter finds them all.
local is_wide = {}
for name, type, rest in LAYOUTS:gmatch(" (%S+) %[?%]?(%w*)([^\n]*)\n") do
  if FIELD_TYPES[type] == ftypes.INT64 then is_wide[filter_of(name, rest:match(" /(%S+)"))] = true end
end

-- Makes a field, or finds it. Wireshark needs one type for each filter, so a field of another type gets a longer filter.
local function field(name, type, filter, values)
  filter = filter_of(name, filter)
  local field_type = is_wide[filter] and type:find("^int") and ftypes.INT64 or FIELD_TYPES[type] or ftypes.NONE
  if type_of[filter] and type_of[filter] ~= field_type then filter = filter .. "." .. (SIZES[type] and type or "list") end
  type_of[filter] = field_type
  local key = name .. " " .. filter .. " " .. (values or "")
  if not fields[key] then
    local is_integer = field_type == ftypes.INT32 or field_type == ftypes.UINT32 or field_type == ftypes.INT64
    local display = name == "Crc" and base.HEX or is_integer and base.DEC or base.NONE
    fields[key] = ProtoField.new(name, filter, field_type, ENUMERATIONS[values], display)
  end
  return fields[key]
end

local function in_range(versions, version) return versions and version >= versions[1] and version <= versions[2] end

local function range(text, pattern)
  local first, last = text:match(pattern .. "(%d+)%-(%d+)")
  return first and { tonumber(first), tonumber(last) }
end

-- Reads layouts. A line is a message or a field; a message or struct has the lines of its fields as elements.
local function parse(text)
  local lists = { [0] = {} }
  for indent, name, type, rest in text:gmatch("( *)(%S+) (%S+)([^\n]*)\n") do
    local line = { name = name, type = type, versions = range(rest, " ") }
    local depth = #indent
    if depth == 0 then
      line.flexible, line.short_header = range(rest, " flexible "), range(rest, " short header ")
      line.long_header = range(rest, " long header ")
    else
      line.values, line.filter, line.tag = rest:match(" =(%S+)"), rest:match(" /(%S+)"), tonumber(rest:match(" #(%d+)"))
      line.element = type:match("^%[%](.*)")
      line.field = field(name, line.element or type, line.filter, line.values)
    end
    table.insert(lists[depth], line)
    lists[depth + 1] = line
  end
  return lists[0]
end

-- By API key: { name, request, response }
local apis = {}
for _, message in ipairs(parse(LAYOUTS)) do
  local key, name, direction = tonumber(message.type), message.name:match("^(.*)(Re%l+)$")
  apis[key] = apis[key] or { name = name }
  apis[key][direction:lower()] = message
end
