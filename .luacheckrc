-- For the Wireshark plugin. Its files share local variables, so test/e2e/tools/wireshark/luacheck.test.ts checks them joined.
std = "max"
max_line_length = 150
read_globals = {
  "ByteArray", "DESEGMENT_ONE_MORE_SEGMENT", "Dissector", "DissectorTable", "Int64", "NSTime", "Proto", "ProtoExpert",
  "ProtoField", "TreeItem", "Tvb", "TvbRange", "base", "expert", "frametype", "ftypes",
}
