import { createPrivateKey, generateKeyPairSync, type KeyObject } from 'node:crypto'
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { cutTile, pathOf, type Tile, type TilePlace, WIDTH } from '../tiles.ts'

/** What a witness keeps, as plain files: its key, its copy of the log, the checkpoints that it has cosigned, and evidence. */
export interface WitnessFolder {
  path: string
  secret: KeyObject
  /** '' when there is no such file. */
  read(name: string): string
  /** Replaces a file in one step, and has it on the disk before it returns. */
  write(name: string, content: string | Buffer): void
  findTile(place: TilePlace): Buffer | null
  writeTile(tile: Tile): void
}

export function openWitnessFolder(path: string): WitnessFolder {
  const read = (name: string): string =>
    existsSync(join(path, name)) ? readFileSync(join(path, name), 'utf8') : ''
  const write = (name: string, content: string | Buffer): void => {
    const file = join(path, name)
    mkdirSync(dirname(file), { recursive: true })
    writeFileSync(`${file}.baru`, content, { mode: name === KEY ? 0o600 : 0o644, flush: true })
    renameSync(`${file}.baru`, file)
  }
  if (read(KEY) === '')
    write(KEY, generateKeyPairSync('ed25519').privateKey.export({ format: 'pem', type: 'pkcs8' }))
  // One file for each tile, as wide as it has become.
  const nameOf = (place: TilePlace): string => pathOf({ ...place, width: WIDTH })
  return {
    path,
    secret: createPrivateKey(read(KEY)),
    read,
    write,
    findTile(place) {
      const file = join(path, nameOf(place))
      return existsSync(file) ? cutTile(readFileSync(file), place) : null
    },
    writeTile: (tile) => write(nameOf(tile), tile.bytes),
  }
}

const KEY = 'kunci-saksi.pem'
