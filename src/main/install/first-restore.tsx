import { createWriteStream } from 'node:fs'
import { mkdtempDisposable } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { Readable } from 'node:stream'
import { finished, pipeline } from 'node:stream/promises'
import type { KeyObject } from 'node:crypto'
import type { FastifyInstance, FastifyReply } from 'fastify'
import { LaunchProblem } from '../../platform/db/launch-problem.ts'
import { acceptFiles, limitToFile, readUpload, type Upload } from '../../platform/http/upload.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { openSetara } from '../assembly/setara.ts'
import type { Config } from '../settings/config.ts'
import { makeFirstBackup } from './first-backup.ts'
import { type FirstStartGate, sendSetupPage } from './first-start.tsx'
import { FIRST_RESTORE, RestoreFormPage, SetupDonePage } from './first-start-pages.tsx'
import { readPaperKey, restoreSingleFile } from './restore-register.ts'
import type { SetupResult } from './setup-forms.ts'

/** A larger file is restored by the command. */
const MOST_BYTES = 4 * 2 ** 30

/** The first start's page that restores a village's downloaded backup. */
export function addRestoreRoutes(app: FastifyInstance, config: Config, gate: FirstStartGate): void {
  app.register(async (scope) => {
    acceptFiles(scope)
    scope.addHook('onRequest', async () => gate.requireOpen())
    scope.get(FIRST_RESTORE, (_request, reply) => sendSetupPage(reply, <RestoreFormPage typed={{}} />))
    scope.post(FIRST_RESTORE, limitToFile(MOST_BYTES), async (request, reply) => {
      const upload = await readUpload(request, new Problem('masukan.terlalu_besar'))
      return takeRestoreForm(reply, config, gate, upload)
    })
  })
}

async function takeRestoreForm(
  reply: FastifyReply,
  config: Config,
  gate: FirstStartGate,
  { fields, chunks }: Upload,
): Promise<FastifyReply> {
  const typed = Object.fromEntries(fields)
  let field = 'kode'
  try {
    gate.requireCode(typed['kode'] ?? '')
    field = 'kunci'
    const identity = readPaperKey(typed['kunci'] ?? '')
    field = 'berkas'
    await using dir = await mkdtempDisposable(join(tmpdir(), 'setara-unggahan-'))
    const path = join(dir.path, 'berkas')
    await pipeline(chunks, createWriteStream(path))
    const result = await gate.makeOnce(() => restore(config, path, identity))
    return await sendSetupPage(reply, <SetupDonePage {...result} />)
  } catch (problem) {
    if (!(problem instanceof LaunchProblem)) throw problem
    // a browser shows no answer until it has sent the whole file
    await finished(Readable.from(chunks).resume())
    return sendSetupPage(reply, <RestoreFormPage typed={typed} refusal={{ problem, field }} />, 422)
  }
}

async function restore(config: Config, path: string, identity: KeyObject): Promise<SetupResult> {
  const { summary, moment } = await restoreSingleFile(config, path, identity)
  // the backups that the register remembers were lost with its folder
  const setara = await openSetara(config)
  await makeFirstBackup(setara).finally(() => setara.close())
  return {
    title: 'Register sudah pulih',
    notes: [
      summary,
      `Isinya keadaan ${moment}, juga orang yang sudah pindah atau meninggal. Masuklah seperti dahulu.`,
    ],
    invitations: [],
    steps: [
      'Ulangi pekerjaan sesudah waktu itu. Dahulukan penyaluran BLT, nama yang tidak boleh dicetak, dan penghapusan data.',
      'Bila komputer yang lama masih ada, jangan pakai lagi registernya.',
      'Simpan terus kertas kunci pemulihan: kuncinya tetap sama.',
    ],
  }
}
