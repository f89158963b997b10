---- PROXY headers -------------------------------------------------------------------------------------------------
-- Reads the header with which a load balancer names the real client of a connection.

-- Writes an address of 16 bytes. Its first run of zeros becomes "::".
local function ipv6_text(at)
  local groups = {}
  for i = 1, 8 do groups[i] = format("%x", read_int16(at + 2 * i - 2) % 65536) end
  local text = (":" .. table.concat(groups, ":") .. ":"):gsub(":0:0[0:]*:", "::", 1)
  return (text:gsub("^:(%x)", "%1"):gsub("(%x):$", "%1"))
end

-- Returns the size of the header that the bytes start with, and its client. Health checks name none.
local function read_proxy_header()
  if sub(bytes, 1, 12) == "\r\n\r\n\0\r\nQUIT\n" and stop >= 16 then
    local size, command = 16 + read_int16(14) % 65536, read_int16(12)
    if command == 0x2111 and size >= 28 and stop >= 28 then
      local a, b, c, d = byte(bytes, 17, 20)
      return size, format("%d.%d.%d.%d:%d", a, b, c, d, read_int16(24) % 65536)
    end
    local is_ipv6 = command == 0x2121 and size >= 52 and stop >= 52
    return size, is_ipv6 and format("[%s]:%d", ipv6_text(16), read_int16(48) % 65536) or nil
  end
  local line = sub(bytes, 1, 107):match("^PROXY [ -~]*\r\n")
  if not line then return end
  local family, address, port = line:match("^PROXY TCP([46]) ([%x.:]+) [%x.:]+ (%d+) ")
  return #line, family and format(family == "4" and "%s:%s" or "[%s]:%s", address, port)
end
