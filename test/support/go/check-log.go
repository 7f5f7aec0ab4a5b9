// Checks a log with Go's sumdb/note and sumdb/tlog. It reads one JSON object from its input.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"

	"golang.org/x/mod/sumdb/note"
	"golang.org/x/mod/sumdb/tlog"
)

type input struct {
	Vkey, Older, Newer string
	Consistency        tlog.TreeProof
	Records            []struct {
		Index int64
		Entry []byte
		Proof tlog.RecordProof
	}
	// By Go's name of the tile.
	Tiles map[string][]byte
}

func (in input) Height() int                     { return 8 }
func (in input) SaveTiles([]tlog.Tile, [][]byte) {}
func (in input) ReadTiles(tiles []tlog.Tile) (data [][]byte, err error) {
	for _, tile := range tiles {
		data = append(data, in.Tiles[tile.Path()])
	}
	return data, nil
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}

func open(vkey, signed string) tlog.Tree {
	opened := must(note.Open([]byte(signed), note.VerifierList(must(note.NewVerifier(vkey)))))
	lines := strings.Split(opened.Text, "\n")
	return tlog.Tree{N: must(strconv.ParseInt(lines[1], 10, 64)), Hash: must(tlog.ParseHash(lines[2]))}
}

func main() {
	var in input
	must(0, json.NewDecoder(os.Stdin).Decode(&in))
	older, newer := open(in.Vkey, in.Older), open(in.Vkey, in.Newer)
	must(0, tlog.CheckTree(in.Consistency, newer.N, newer.Hash, older.N, older.Hash))
	tiles := tlog.TileHashReader(newer, in)
	for _, record := range in.Records {
		hash := tlog.RecordHash(record.Entry)
		must(0, tlog.CheckRecord(record.Proof, newer.N, newer.Hash, record.Index, hash))
		own := must(tlog.ProveRecord(newer.N, record.Index, tiles))
		must(0, tlog.CheckRecord(own, newer.N, newer.Hash, record.Index, hash))
	}
	fmt.Print("valid")
}
