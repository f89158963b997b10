/** Finds the topics, the first error and the end of a body, which is all that the packet list needs. */
export const LUA_SKIM: string = `
---- Skimming ------------------------------------------------------------------------------------------------------

-- Lists the fields that skimming has to look at. Each step, and the list at its end, skips the fields of fixed size before it.
local function steps_of(list, is_compact)
  local steps = { skip = 0, tagged = list.tagged }
  for _, line in ipairs(list) do
    if line.read == read_fixed then
      steps.skip = steps.skip + line.size
    else
      local element = line.element or NOTHING
      local inner = element.fields and steps_of(element.fields, is_compact)
      local kind = line.read == readers.error_code and "error" or inner and "structs" or element.size and "sized"
        or (line.read == readers.bytes or line.type == "records") and "sized"
      steps[#steps + 1] = { skip = steps.skip, kind = kind, line = line, steps = inner, size = element.size or 1, is_int16 = line.type == "string" }
      steps.skip = 0
    end
  end
  steps.is_fixed = #steps == 0 and not is_compact
  return steps
end

-- Skims structs, and returns the position after them. It leaves out most checks: with malformed bytes, it ends in any error
-- or in the wrong place. read_fields can then tell why.
local function skim(steps, at, count)
  if steps.is_fixed then return at + count * steps.skip end
  for _ = 1, count do
    for i = 1, #steps do
      local step = steps[i]
      local kind = step.kind
      at = at + step.skip
      if not kind then
        at = step.line.read(step.line, at)
      elseif kind == "error" then
        local high, low = byte(bytes, at + 1, at + 2)
        if high + low > 0 then first_error = first_error or read_int16(at) end
        at = at + 2
      else
        local length
        length, at = read_length(at, step.is_int16)
        if length > stop then need(length, at) end
        if length > 0 then at = kind == "sized" and at + length * step.size or skim(step.steps, at, length) end
      end
    end
    at = at + steps.skip
    if compact then at = byte(bytes, at + 1) == 0 and at + 1 or read_tagged_fields(steps, at) end
  end
  return at
end
`;
