// The codec adapter for kafka-go, which only reads whole frames. bench/codecs.ts installs and runs it.
package main

import (
	"bufio"
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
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

func roundTrip(v vector) (key string, value any) {
	if !isSupported(v) {
		return "absent", true
	}
	frame, _ := hex.DecodeString(v.Prefix + v.Hex)
	input, output := bufio.NewReader(bytes.NewReader(frame)), new(bytes.Buffer)
	var message protocol.Message
	var err error
	if v.Type == "request" {
		if _, _, _, message, err = protocol.ReadRequest(input); err == nil {
			err = protocol.WriteRequest(output, v.Version, 1, "kwire", message)
		}
	} else if _, message, err = protocol.ReadResponse(input, v.APIKey, v.Version); err == nil {
		err = protocol.WriteResponse(output, v.Version, 1, message)
	}
	if errors.Is(err, protocol.ErrNoRecord) {
		return "value", message // The library reads an empty records field, but refuses to write one.
	} else if err != nil {
		return "error", err.Error()
	}
	return "hex", hex.EncodeToString(output.Bytes())[len(v.Prefix):]
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for v := (vector{}); input.Decode(&v) == nil; v = (vector{}) {
		key, value := roundTrip(v)
		output.Encode(map[string]any{"id": v.ID, key: value})
	}
}
