---- Skimming ------------------------------------------------------------------------------------------------------
-- Finds the topics, the first error and the end of a body, which is all that the packet list needs.

-- Code that reads a length or count into n. Null is negative.
local COMPACT_LENGTH = "n = byte(bytes, at + 1) - 1 if n < 127 then at = at + 1 else n, at = read_length(at) end"
local INT16_LENGTH = "a, b = byte(bytes, at + 1, at + 2) n, at = a < 128 and a * 256 + b or -1, at + 2"
local INT32_LENGTH = "a, b, c, d = byte(bytes, at + 1, at + 4) n, at = a < 128 and ((a * 256 + b) * 256 + c) * 256 + d or -1, at + 4"

local function on_error(at) first_error = first_error or read_int16(at) end

-- Writes the code that skims a struct, and adds the lines that it refers to. Also returns the struct's size if that is fixed.
local function skim_code(list, is_compact, lines)
  local code, size = {}, not is_compact and 0
  for i, line in ipairs(list) do
    local element = line.element or NOTHING
    local length = (is_compact and COMPACT_LENGTH or line.type == "string" and INT16_LENGTH or INT32_LENGTH)
      .. " if n > #bytes then return end"
    local inner, inner_size = nil, element.size
    if element.fields then inner, inner_size = skim_code(element.fields, is_compact, lines) end
    size = size and line.read == read_fixed and size + line.size
    if line.read == read_fixed then
      code[i] = "at = at + " .. line.size
    elseif line.read == readers.error_code then
      code[i] = "a, b = byte(bytes, at + 1, at + 2) if a + b > 0 then on_error(at) end at = at + 2"
    elseif inner_size or line.read == readers.bytes or line.type == "records" then
      code[i] = format("%s if n > 0 then at = at + n * %d end", length, inner_size or 1)
    elseif inner then
      code[i] = format("%s for _ = 1, n do %s end", length, inner)
    else
      lines[#lines + 1] = line
      code[i] = format("a = lines[%d] at = a.read(a, at)", #lines)
    end
  end
  if is_compact then
    lines[#lines + 1] = list
    code[#code + 1] = format("at = byte(bytes, at + 1) == 0 and at + 1 or read_tagged_fields(lines[%d], at)", #lines)
  end
  return table.concat(code, "\n"), size
end

-- Compiles a function that skims a body and returns the position after it. It leaves out most checks: with malformed bytes,
-- it fails or returns a wrong position. read_fields can then tell why.
local function compile_skim(list, is_compact)
  local lines = {}
  local source = "local lines, byte, read_length, read_tagged_fields, on_error = ... "
    .. "return function(bytes, at) local a, b, c, d, n " .. skim_code(list, is_compact, lines) .. " return at end"
  return assert(load(source))(lines, byte, read_length, read_tagged_fields, on_error)
end
