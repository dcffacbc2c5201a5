// Reads a history as JSON, in the form of linearizable.ts, and prints Porcupine's verdict: true or false.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"math"
	"os"

	"github.com/anishathalye/porcupine"
)

type call struct {
	Key, Kind, Value, Expected, Result string
	InvokedAt, ReturnedAt              int64
}

var register = porcupine.Model{
	Init: func() any { return "" },
	Step: func(state, input, _ any) (bool, any) {
		c := input.(call)
		switch {
		case c.Kind == "read":
			return state == c.Value, state
		case c.Kind == "write":
			return true, c.Value
		case state == c.Expected:
			return c.Result != "conflict", c.Value
		default:
			return c.Result != "done", state
		}
	},
}

func main() {
	var calls []call
	if err := json.NewDecoder(os.Stdin).Decode(&calls); err != nil {
		log.Fatal(err)
	}
	byKey := map[string][]porcupine.Operation{}
	for _, c := range calls {
		// A write that never takes effect is one that does so after everything else.
		if c.Result == "unknown" {
			c.ReturnedAt = math.MaxInt64
		}
		byKey[c.Key] = append(byKey[c.Key], porcupine.Operation{Input: c, Call: c.InvokedAt, Return: c.ReturnedAt})
	}
	isLinearizable := true
	for _, operations := range byKey {
		isLinearizable = isLinearizable && porcupine.CheckOperations(register, operations)
	}
	fmt.Println(isLinearizable)
}
