// Gives settings to franz-go and Sarama. libraries.ts writes the function main.
package main

import (
	"context"
	"fmt"

	"github.com/IBM/sarama"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/sasl/oauth"
)

func provider(context.Context) (oauth.Auth, error) { return oauth.Auth{Token: "token"}, nil }

type tokens struct{}

func (tokens) Token() (*sarama.AccessToken, error) { return &sarama.AccessToken{Token: "token"}, nil }

func franz(role, address string, options ...kgo.Opt) {
	options = append(options, kgo.SeedBrokers(address))
	if role == "consumer" {
		options = append(options, kgo.ConsumerGroup("franz-go"), kgo.ConsumeTopics("settings"))
	}
	report(kgo.ValidateOpts(options...))
}

func validate(change func(*sarama.Config, sarama.AccessTokenProvider)) {
	config := sarama.NewConfig()
	change(config, tokens{})
	report(config.Validate())
}

func report(err error) {
	if err != nil {
		fmt.Println(err)
	} else {
		fmt.Println("ok")
	}
}
