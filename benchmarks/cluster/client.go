// The client of both stores, on Go's net/http: HTTP/1.1 for Hightower KV, and gRPC for etcd, whose JSON gateway would be
// slower. A client in JavaScript would take as much of the processor as the servers. Every response is checked.
package main

import (
	"bytes"
	"encoding/binary"
	"flag"
	"fmt"
	"io"
	"log"
	"math/rand/v2"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"time"
)

var (
	store      = flag.String("store", "", "htkv or etcd")
	url        = flag.String("url", "", "addresses of the store, with commas, which the clients take in turn; the token of htkv is in HTKV_TOKEN")
	task       = flag.String("task", "", "fill; put, get or mix, which print calls a second; probe, which ends at the first put that succeeds")
	clients    = flag.Int("clients", 256, "calls at a time")
	seconds    = flag.Int("seconds", 1, "how long put, get and mix run")
	keys       = flag.Int("keys", 1, "number of keys")
	valueBytes = flag.Int("value-bytes", 1, "length of each value")
)

// A put that the dead leader has lost may wait for a time-out, so a new one is sent this often.
const probeInterval = 100 * time.Millisecond

// The share of gets in the task mix.
const getShare = 0.95

// A call puts the value, or without one makes a linearizable get. It returns the body of the response.
type call func(key string, value []byte) ([]byte, error)

func main() {
	flag.Parse()
	var sends []call
	for _, address := range strings.Split(*url, ",") {
		sends = append(sends, map[string]call{"htkv": htkvCall(address), "etcd": etcdCall(address)}[*store])
	}
	value := bytes.Repeat([]byte("v"), *valueBytes)
	put := func(client, key int) error {
		_, err := sends[client%len(sends)](fmt.Sprint("key:", key), value)
		return err
	}
	get := func(client, key int) error {
		body, err := sends[client%len(sends)](fmt.Sprint("key:", key), nil)
		if err == nil && !bytes.Contains(body, value) {
			return fmt.Errorf("key %d has another value", key)
		}
		return err
	}
	switch *task {
	case "fill":
		inParallel(func(client int) {
			for key := client; key < *keys; key += *clients {
				must(put(client, key))
			}
		})
	case "put":
		fmt.Println(rateOf(put))
	case "get":
		fmt.Println(rateOf(get))
	case "mix":
		fmt.Println(rateOf(func(client, key int) error {
			if rand.Float64() < getShare {
				return get(client, key)
			}
			return put(client, key)
		}))
	case "probe":
		for ; ; time.Sleep(probeInterval) {
			go func() {
				if put(0, 0) == nil {
					os.Exit(0)
				}
			}()
		}
	default:
		log.Fatal("expected a task")
	}
}

// Each client sends its next call, for a random key, when it has the response to the last.
func rateOf(send func(client, key int) error) float64 {
	// Opens the connections.
	inParallel(func(client int) { must(send(client, 0)) })
	var calls atomic.Int64
	began := time.Now()
	inParallel(func(client int) {
		for time.Since(began) < time.Duration(*seconds)*time.Second {
			must(send(client, rand.IntN(*keys)))
			calls.Add(1)
		}
	})
	return float64(calls.Load()) / time.Since(began).Seconds()
}

// One connection for each client.
func htkvCall(address string) call {
	transport := &http.Transport{MaxIdleConnsPerHost: *clients, DisableCompression: true}
	header := http.Header{"Authorization": {"Bearer " + os.Getenv("HTKV_TOKEN")}, "Content-Type": {"application/octet-stream"}}
	return func(key string, value []byte) ([]byte, error) {
		method := http.MethodPut
		if value == nil {
			method = http.MethodGet
		}
		response, body, err := exchange(transport, method, address+"/values/"+key, header, value)
		if err == nil && response.StatusCode >= 300 {
			return nil, fmt.Errorf("%s", body)
		}
		return body, err
	}
}

// One connection for all clients, as in etcd's own client.
func etcdCall(address string) call {
	transport := &http.Transport{Protocols: new(http.Protocols), MaxConnsPerHost: 1, DisableCompression: true}
	transport.Protocols.SetUnencryptedHTTP2(true)
	header := http.Header{"Content-Type": {"application/grpc"}, "Te": {"trailers"}}
	return func(key string, value []byte) ([]byte, error) {
		method, message := "Range", withField(make([]byte, 5), 1, []byte(key))
		if value != nil {
			method, message = "Put", withField(message, 2, value)
		}
		binary.BigEndian.PutUint32(message[1:], uint32(len(message)-5))
		response, body, err := exchange(transport, http.MethodPost, address+"/etcdserverpb.KV/"+method, header, message)
		if err == nil && response.Trailer.Get("Grpc-Status") != "0" {
			return nil, fmt.Errorf("%s failed: %v %v", method, response.Header, response.Trailer)
		}
		return body, err
	}
}

// Appends a field of bytes to a protobuf message.
func withField(message []byte, number byte, field []byte) []byte {
	return append(binary.AppendUvarint(append(message, number<<3|2), uint64(len(field))), field...)
}

func exchange(transport *http.Transport, method, target string, header http.Header, body []byte) (*http.Response, []byte, error) {
	request, err := http.NewRequest(method, target, bytes.NewReader(body))
	must(err)
	request.Header = header
	response, err := transport.RoundTrip(request)
	if err != nil {
		return nil, nil, err
	}
	defer response.Body.Close()
	content, err := io.ReadAll(response.Body)
	return response, content, err
}

func inParallel(run func(client int)) {
	var group sync.WaitGroup
	for client := range *clients {
		group.Go(func() { run(client) })
	}
	group.Wait()
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
