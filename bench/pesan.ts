import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { splitSms } from '../src/channels/citizen/sms/gateway/gsm7.ts'
import { type FirstReply, replyTo, talk } from '../src/channels/citizen/sms/talk-for-test.ts'
import { findDangers } from '../src/core/bahaya/find-dangers.ts'
import { sumBy } from '../src/platform/lib/sum.ts'
import { root } from '../test/support/cluster.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

const MOST_MS = 5
const OWN = join(root, 'data', 'pesan')
const WAYS = ['alarm', 'direct', 'menu', 'officer'] as const
/** The labels that an entry of the menu names. An officer is no subject. */
const ON_MENU = [
  'stopped',
  'apply',
  'status',
  'check',
  'complaint',
  'object',
  'health',
  'card',
  'data',
  'decile',
  'stall',
  'info',
  'school',
  'housing',
]

interface Example {
  /** The kinds of reply that fit; none for a text without a label. */
  labels: string[]
  text: string
}

type Answered = Example & FirstReply & { way: (typeof WAYS)[number] }

/** What first messages get, and what reading one costs. `sets` is a folder of further files (data/README.md); each gets its replies beside it. */
export function bench(_size?: number, sets?: string): Promise<BenchRow[]> {
  const own = ['uji-a.tsv', 'uji-b.tsv'].flatMap((name) => readExamples(join(OWN, name)))
  const others = (sets ? readdirSync(sets) : [])
    .filter((name) => name.endsWith('.tsv'))
    .map((name) => judgeFile(sets ?? '', name.slice(0, -'.tsv'.length)))
  return Promise.resolve([
    ...others,
    judgeReplies('model-written messages', own.map(answer)),
    timeReading(own),
  ])
}

function judgeFile(folder: string, name: string): BenchRow {
  const all = readExamples(join(folder, `${name}.tsv`)).map(answer)
  const lines = all.map(({ text, labels, way, kinds, jawab }) =>
    JSON.stringify({ text, labels, way, kinds, reply: jawab }),
  )
  writeFileSync(join(folder, `${name}.replies.jsonl`), `${lines.join('\n')}\n`)
  return judgeReplies(name, all)
}

function answer(example: Example): Answered {
  const reply = { ...example, ...replyTo(example.text) }
  if (reply.isAlarm) return { ...reply, way: 'alarm' }
  if (reply.isPassed) return { ...reply, way: 'officer' }
  return { ...reply, way: reply.kinds.includes('menu') ? 'menu' : 'direct' }
}

export function readExamples(path: string): Example[] {
  const [, ...lines] = readFileSync(path, 'utf8').trimEnd().split('\n')
  return lines.map((line) => {
    const [label = '', , text = ''] = line.split('\t')
    return { labels: label.split(/[|+]/).filter(Boolean), text }
  })
}

function judgeReplies(name: string, all: readonly Answered[]): BenchRow {
  const labelled = all.filter(({ labels }) => labels.length > 0)
  const unfit = labelled.filter(({ labels, kinds }) => !kinds.some((kind) => labels.includes(kind)))
  const offered = unfit.filter(
    ({ way, labels }) => way === 'menu' && labels.some((one) => ON_MENU.includes(one)),
  )
  const wrong = unfit.filter(({ way }) => way === 'direct')
  const formatShare = (count: number, of = all.length): string => `${((100 * count) / of).toFixed(1)}%`
  const count = (holds: (one: Answered) => boolean): number => all.filter(holds).length
  const results = [
    ...WAYS.map((way) => `${way} ${formatShare(count((one) => one.way === way))}`),
    `silenced ${count((one) => one.kinds.includes('silence'))}`,
    `${(sumBy(all, ({ jawab }) => splitSms(jawab).length) / all.length).toFixed(2)} segments`,
  ]
  if (labelled.length > 0)
    results.push(
      `of ${labelled.length} labelled, fitting ${formatShare(labelled.length - unfit.length, labelled.length)}`,
      `on the menu ${formatShare(offered.length, labelled.length)}`,
      `wrong ${formatShare(wrong.length, labelled.length)}`,
      `neither fitting nor read ${unfit.filter((one) => !one.isRead).length}`,
    )
  return { nama: `SMS: first reply to ${printCount(all.length)} ${name}`, hasil: results.join('; ') }
}

/** The search for danger and the rule of the conversation, as a first message and where a village is asked for, which is the dearest. */
function timeReading(examples: readonly Example[]): BenchRow {
  const [first = 0, village = 0] = [[], ['usul']].map((before) => {
    talk(...before, 'sukamju jonggol')
    const start = process.cpuUsage()
    for (const { text } of examples) {
      findDangers(text)
      talk(...before, text)
    }
    const { user, system } = process.cpuUsage(start)
    return (user + system) / 1000 / examples.length
  })
  return {
    nama: 'SMS: processor time to read a message',
    hasil: `${first.toFixed(2)} ms as a first message, ${village.toFixed(2)} ms in place of a village`,
    allowance: printTarget(`≤ ${MOST_MS} ms`, Math.max(first, village) <= MOST_MS),
  }
}
