// The codec adapter for sarama. The codec is private, so bench/codecs.ts adds this file to a copy of the library.
package sarama

import (
	"encoding/hex"
	"encoding/json"
	"os"
)

type vector struct {
	ID, Type, Hex   string
	APIKey, Version int16
}

func roundTrip(v vector) (key string, value any) {
	request, response := allocateBody(v.APIKey, v.Version), allocateResponseBody(v.APIKey, v.Version)
	message := map[string]protocolBody{"request": request, "response": response}[v.Type]
	if request == nil || message == nil || !request.isValidVersion() {
		return "absent", true
	}
	body, _ := hex.DecodeString(v.Hex)
	if err := versionedDecode(body, message, v.Version, nil); err != nil {
		return "error", err.Error()
	}
	if join, ok := message.(*JoinGroupRequest); ok {
		join.GroupProtocols = nil // The decoder also fills this deprecated copy, and the encoder only takes one.
	}
	output, err := encode(message, nil)
	if err != nil {
		return "value", message // The library read the bytes, but refuses to send such a message.
	}
	return "hex", hex.EncodeToString(output)
}

// RunAdapter replies to each vector on standard input.
func RunAdapter() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for v := (vector{}); input.Decode(&v) == nil; v = (vector{}) {
		key, value := roundTrip(v)
		output.Encode(map[string]any{"id": v.ID, key: value})
	}
}
