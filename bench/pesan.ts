import { INTENT_OF, judgeTopics } from '../src/channels/citizen/sms/read-intent.ts'
import { talk } from '../src/channels/citizen/sms/talk-for-test.ts'
import { readTopics, type TopicModel } from '../src/platform/lib/text/topic/topic.ts'
import { type Example, readExamples, trainModel } from './pesan-train.ts'
import { type BenchRow, printCount, printTarget } from './row.ts'

/** The writers who saw neither the code nor each other's messages. */
const WRITERS = ['a', 'b', 'c', 'd'].map((name) => `penulis-${name}.tsv`)
const OFFERED = 3
const LEAST_RIGHT = 0.9
const MOST_MS = 5

type Outcome = 'right' | 'offered' | 'asked' | 'stated' | 'silent'

/** How the first reply fits messages of a writer whom the model has not seen, and what reading one costs. */
export function bench(): Promise<BenchRow[]> {
  const examples = readExamples()
  const isOrdinary = ({ topics }: Example): boolean =>
    topics.every((one) => one === 'other' || INTENT_OF.has(one))
  const outcomes = WRITERS.flatMap((held) => {
    const model = trainModel(examples.filter(({ writer }) => writer !== held))
    return examples.filter((one) => one.writer === held && isOrdinary(one)).map((one) => judge(one, model))
  })
  const share = (outcome: Outcome): number =>
    outcomes.filter((one) => one === outcome).length / outcomes.length
  const percent = (outcome: Outcome): string => `${(100 * share(outcome)).toFixed(1)}%`
  const reading = {
    nama: `SMS: first reply to ${printCount(outcomes.length)} messages of an unseen writer`,
    hasil: `right ${percent('right')}; asks, with the right choice ${percent('offered')}, without ${percent('asked')}; wrong and says what it understood ${percent('stated')}; menu or thanks instead ${percent('silent')}`,
    allowance: printTarget('right ≥ 90%', share('right') >= LEAST_RIGHT),
  }
  return Promise.resolve([reading, timeReading(examples)])
}

function judge({ topics, text }: Example, model: TopicModel): Outcome {
  const { intent, others } = judgeTopics(readTopics(text, model))
  const meant = topics.map((topic) => INTENT_OF.get(topic) ?? null)
  if (meant.includes(intent)) return 'right'
  if (intent !== null) return intent === 'bantuan' || intent === 'terimaKasih' ? 'silent' : 'stated'
  // every such question also offers a person
  const offered = [...others.slice(0, OFFERED), 'petugas' as const]
  return offered.some((choice) => meant.includes(choice)) ? 'offered' : 'asked'
}

/** The whole rule of the conversation, as a first message and where a village is asked for, which is the dearest. */
function timeReading(examples: readonly Example[]): BenchRow {
  const [first = 0, village = 0] = [[], ['usul']].map((before) => {
    talk(...before, 'sukamju jonggol')
    const start = process.cpuUsage()
    for (const { text } of examples) talk(...before, text)
    const { user, system } = process.cpuUsage(start)
    return (user + system) / 1000 / examples.length
  })
  return {
    nama: 'SMS: processor time to read a message',
    hasil: `${first.toFixed(2)} ms as a first message, ${village.toFixed(2)} ms in place of a village`,
    allowance: printTarget(`≤ ${MOST_MS} ms`, Math.max(first, village) <= MOST_MS),
  }
}
