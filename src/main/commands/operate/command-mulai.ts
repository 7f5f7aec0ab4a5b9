import { LaunchProblem } from '../../../platform/db/launch-problem.ts'
import { asTypedHere } from '../../settings/own-command.mjs'
import { formatText } from '../../../platform/lib/words/words.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { createPublicParts } from '../../assembly/citizen.ts'
import { endProgram, isEnding } from '../../adapters/end-program.ts'
import { explain } from '../../adapters/explain.ts'
import { isStopping } from '../../adapters/until-stopped.ts'
import type { CommandInput } from '../command.ts'
import { type Demo, planLastMonths, requireDemo, startDemo } from '../../demo/demo.ts'
import { type DemoNotes, findFirstMonth } from '../../demo/demo-notes.ts'
import { formatTryOuts } from '../../demo/format-try-outs.ts'
import { createSetaraApp } from '../../server/public-app.ts'
import { exitOnFailure, listen, serveUntilStopped } from '../../server/server.ts'
import { openSetara, type Setara } from '../../assembly/setara.ts'
import { startSms } from '../../assembly/sms.ts'
import { readSettings } from '../../settings/settings-file.ts'
import type { Day } from '../../../demo/simulasi/month/month.ts'
import { tellReady } from './start-messages.ts'

/** `npm start`: opens the site first, and creates the people and plays the months of the demo regency in the background. */
export async function run({ config }: CommandInput): Promise<void> {
  // In a pipe the log shares the output, where a line for each request would bury the address.
  const isQuiet = !process.stdout.isTTY && !readSettings(process.env)['SETARA_LOG']?.trim()
  const setara = await openSetara(isQuiet ? { ...config, log: 'warn' } : config, 'contoh')
  try {
    requireDemo(setara)
    await serve(setara, config.log)
  } finally {
    await setara.close()
  }
}

async function serve(setara: Setara, level: string): Promise<void> {
  const { config } = setara
  const publik = createPublicParts(setara)
  let day: Day | null = null
  const end = Promise.withResolvers<void>()
  let isOver = false
  let played: DemoNotes | null = null
  let started: Demo | null = null
  const app = createSetaraApp(setara, publik, {
    day: () => day,
    isPlaying: () => !isOver,
    ended: end.promise,
    guests: () => started?.guests,
    tryOuts: () => played?.tryOuts ?? [],
    stories: () => played?.stories ?? {},
    registry: () => started?.registry ?? null,
    helpers: () => started?.helpers,
  })
  // A playing officer's connection that is busy at Ctrl+C would stay open after its answer, and hold up the stop.
  app.addHook('onResponse', async () => {
    if (isStopping()) setImmediate(() => app.server.closeIdleConnections())
  })
  // scripts wait for the events of the server's start and stop
  const server = { config, log: setara.log.child({}, { level }) }
  const address = await listen(server, app)
  await exitOnFailure(setara, async () => {
    const sms = startSms(setara, publik)
    tellReady(config, 'terminal.mulai.berjalan', { address })
    const plan = planLastMonths(config, dateOf(new Date()))
    if (findFirstMonth(config) === null) console.log(formatText(config.bahasa, 'terminal.mulai.siapkan'))
    const demo = await startDemo(setara, address, plan, (next) => {
      if (day === null) {
        tellReady(config, 'terminal.mulai.tur', { address })
        console.log(formatText(config.bahasa, 'terminal.mulai.bulan', { periode: plan.periode }))
      }
      console.log(`  ${next.hari}  ${formatText(config.bahasa, next.nama)} (${next.nomor}/${next.jumlah})`)
      day = next
    })
    started = demo
    const stopped = serveUntilStopped(server, app, demo, sms)
    // A failed start rejects both promises of the demo, and ends the program here.
    await Promise.race([demo.started, demo.played, stopped])
    void tellEnd(setara, address, demo).then((found) => {
      isOver = true
      day = null
      played = found
      end.resolve()
    })
    await stopped
  })
  // The months would go on asking a site that is closed. The next start continues them.
  if (played === null) await endProgram(0)
}

/** The site keeps running when a month fails, so that the finished part can be looked at. */
async function tellEnd(setara: Setara, address: string, demo: Demo): Promise<DemoNotes | null> {
  try {
    const notes = await demo.played
    console.log(`\n${formatTryOuts(address, notes, loadWilayah(), setara.purpose, setara.config.bahasa)}`)
    return notes
  } catch (err) {
    if (isStopping() || isEnding()) return null
    setara.log.error({ err }, 'contoh.terputus')
    if (err instanceof LaunchProblem) console.error(explain(err, setara.config.bahasa))
    console.error(asTypedHere(formatText(setara.config.bahasa, 'terminal.mulai.terputus')))
    return null
  }
}
