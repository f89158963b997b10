// The codec adapter for kafka-go, which only reads whole frames. bench/codecs.ts installs and runs it.
package main

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"os"
	"slices"

	_ "github.com/segmentio/kafka-go" // Registers the messages.
	"github.com/segmentio/kafka-go/protocol"
)

type vector struct {
	ID, Type, Prefix, Hex string
	APIKey                protocol.ApiKey
	Version               int16
}

// The library also reports the versions 0 to 0 for each API that it lacks.
var onlyVersion0 = []protocol.ApiKey{
	protocol.IncrementalAlterConfigs, protocol.AlterPartitionReassignments, protocol.ListPartitionReassignments,
	protocol.OffsetDelete, protocol.DescribeUserScramCredentials, protocol.AlterUserScramCredentials,
}

func isSupported(v vector) bool {
	hasAPI := v.APIKey.MaxVersion() > 0 || slices.Contains(onlyVersion0, v.APIKey)
	return v.Prefix != "" && hasAPI && v.APIKey.MinVersion() <= v.Version && v.Version <= v.APIKey.MaxVersion()
}

func roundTrip(v vector, output *bytes.Buffer) error {
	frame, _ := hex.DecodeString(v.Prefix + v.Hex)
	if v.Type == "request" {
		version, correlationID, clientID, request, err := protocol.ReadRequest(bytes.NewBuffer(frame))
		if err != nil {
			return err
		}
		return protocol.WriteRequest(output, version, correlationID, clientID, request)
	}
	correlationID, response, err := protocol.ReadResponse(bytes.NewBuffer(frame), v.APIKey, v.Version)
	if err != nil {
		return err
	}
	return protocol.WriteResponse(output, v.Version, correlationID, response)
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for v := (vector{}); input.Decode(&v) == nil; v = (vector{}) {
		var frame bytes.Buffer
		if !isSupported(v) {
			output.Encode(map[string]any{"id": v.ID, "absent": true})
		} else if err := roundTrip(v, &frame); err != nil {
			output.Encode(map[string]any{"id": v.ID, "error": err.Error()})
		} else {
			output.Encode(map[string]any{"id": v.ID, "hex": hex.EncodeToString(frame.Bytes())[len(v.Prefix):]})
		}
	}
}
