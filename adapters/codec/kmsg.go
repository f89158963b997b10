// kwire's codec adapter for franz-go's kmsg. Save it as adapter.go, then:
//
//	go mod init adapter && go get github.com/twmb/franz-go/pkg/kmsg@v1.15.1 && go build
//	kwire test codec -- ./adapter
package main

import (
	"encoding/hex"
	"encoding/json"
	"os"

	"github.com/twmb/franz-go/pkg/kmsg"
)

type vector struct {
	ID, Schema, Type, Hex string
	APIKey, Version       int16
}

type codec interface {
	ReadFrom([]byte) error
	AppendTo([]byte) []byte
}

func findCodec(v vector) codec {
	switch request := kmsg.RequestForKey(v.APIKey); {
	case v.Schema == "ConsumerProtocolSubscription":
		return new(kmsg.ConsumerMemberMetadata)
	case v.Schema == "ConsumerProtocolAssignment":
		return new(kmsg.ConsumerMemberAssignment)
	case request != nil && v.Version <= request.MaxVersion():
		request.SetVersion(v.Version)
		return map[string]codec{"request": request, "response": request.ResponseKind()}[v.Type]
	}
	return nil
}

func main() {
	input, output := json.NewDecoder(os.Stdin), json.NewEncoder(os.Stdout)
	for v := (vector{}); input.Decode(&v) == nil; v = (vector{}) {
		body, _ := hex.DecodeString(v.Hex)
		if message := findCodec(v); message == nil {
			output.Encode(map[string]any{"id": v.ID, "absent": true})
		} else if err := message.ReadFrom(body); err != nil {
			output.Encode(map[string]any{"id": v.ID, "error": err.Error()})
		} else {
			output.Encode(map[string]any{"id": v.ID, "hex": hex.EncodeToString(message.AppendTo(nil))})
		}
	}
}
