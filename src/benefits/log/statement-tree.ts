import { hash } from 'node:crypto'
import { leafOfTicket, type OpenedProof, openProof } from './receipt/receipt.ts'
import type { Verifier } from './note.ts'

/** Every path is at least so long, so that it does not tell how many statements the tree has. */
const DEPTH = 16
const HEAD = 'setara catatan v1\n'
const PART = /^([^\n]+)\n([0-9a-f]{64})\n((?:[0-9a-f]{64}){16,40})\n([^]+)$/

/** A line that can be proved. `id` tells it from an equal line, and stays hidden. */
export interface Statement {
  id: string
  text: string
}

/** A Merkle tree over salted statements. Its root is in the log in the form of a ticket. */
export interface StatementTree {
  leaf: Buffer
  opening: Buffer
  /** The part of a file that leads from the statement to the root; the root's proof follows it. Null when it is not in the tree. */
  prove(statement: Statement): string | null
}

const sha256 = (text: string): string => hash('sha256', text)
const hashStatement = (salt: string, text: string): string => sha256(`0${salt}${text}`)
/** The smaller comes first, so a path needs no index, which would tell a place in the order. */
const hashPair = (a: string, b: string): string => sha256(a < b ? `1${a}${b}` : `1${b}${a}`)

/** `secret` makes the salts, and the nodes that stand in for missing neighbours. */
export function buildTree(secret: string, statements: readonly Statement[]): StatementTree {
  const saltOf = ({ id, text }: Statement) => sha256(`${secret}${id} ${text}`)
  const levels: string[][] = []
  let level = statements.map((one) => hashStatement(saltOf(one), one.text)).toSorted()
  while (levels.length < DEPTH || level.length > 1) {
    const nodes = level.length % 2 === 0 ? level : [...level, sha256(`${secret}${level.at(-1)}`)]
    levels.push(nodes)
    level = Array.from({ length: nodes.length / 2 }, (_, n) =>
      hashPair(nodes[2 * n] ?? '', nodes[2 * n + 1] ?? ''),
    )
  }
  const root = level[0] ?? sha256('')
  const opening = Buffer.concat([
    hash('sha256', `${secret}${root}`, 'buffer').subarray(0, 16),
    Buffer.from(asTicket(root)),
  ])
  return {
    leaf: leafOfTicket(opening),
    opening,
    prove(statement) {
      const salt = saltOf(statement)
      const at = levels[0]?.indexOf(hashStatement(salt, statement.text)) ?? -1
      if (at < 0) return null
      return `${HEAD}${statement.text}\n${salt}\n${levels.map((nodes, n) => nodes[(at >> n) ^ 1]).join('')}\n`
    },
  }
}

function asTicket(root: string): string {
  return Buffer.from(root, 'hex').toString('base64')
}

export function isStatementFile(file: string): boolean {
  return file.trimStart().startsWith(HEAD.trim())
}

export type OpenedStatement = Omit<OpenedProof, 'tiket'> & { text: string }

/** Null unless this log has signed a tree with each statement of the file. */
export function openStatements(file: string, log: Verifier): OpenedStatement[] | null {
  const [, ...parts] = file.replaceAll('\r', '').split(HEAD)
  const opened = parts.flatMap((part) => {
    const [, text = '', salt = '', path = '', rest = ''] = PART.exec(part) ?? []
    const root = (path.match(/.{64}/g) ?? []).reduce(hashPair, hashStatement(salt, text))
    const proof = openProof(rest, log)
    return proof?.tiket === asTicket(root) ? [{ text, index: proof.index, checkpoint: proof.checkpoint }] : []
  })
  return parts.length > 0 && opened.length === parts.length ? opened : null
}
