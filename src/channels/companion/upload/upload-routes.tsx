import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify'
import { pageContext } from '../../../platform/http/page-context.ts'
import { findFileName, limitToFile, readForm } from '../../../platform/http/upload.ts'
import { sidikOf } from '../../../platform/keys/file-store.ts'
import { scanType } from '../../../platform/lib/formats/scan.ts'
import { isOpenQuestion } from '../../../platform/lib/formats/table/table-question.ts'
import { type OfficeBahasa, say, showIn } from '../../../platform/lib/language.ts'
import { checkLimit, LIMITS } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { addressOf, type Bahasa, wordsIn } from '../../../platform/lib/words/words.ts'
import { sayFault } from '../../../core/perkara/office/form-state.ts'
import { readRecord } from '../../../core/perkara/read-input.ts'
import type { SheetResults } from '../../../core/table/sheet-results.ts'
import { openReading } from '../../../core/table/table-act.ts'
import type { Reading } from '../../../core/table/table-reading.ts'
import { CONSENT_CHOICES, desaOf } from '../../../fieldwork/pendamping/pendamping.ts'
import { findLimits, runPendamping } from '../../../fieldwork/pendamping/run-pendamping.ts'
import { caseOf } from '../../../fieldwork/pendamping/start-case.ts'
import { markRefused, readSheet } from '../../office/forms/read-sheet.ts'
import { carryTableForm, readTableForm, type TableForm } from '../../office/forms/table-answers.ts'
import { keepTexts, readConsentLanguage } from '../form/read-evidence.ts'
import { findOfficeBahasa, sendPendampingPage } from '../frame.tsx'
import { type PendampingDeps, requirePendamping } from '../request-session.ts'
import { CLIENT_TABLE } from './client-table.ts'
import { planUpload, type PlannedFamily, sendUpload, type UploadChoices } from './plan-upload.ts'
import { readClientFamilies } from './read-families.ts'
import {
  formatFate,
  sayUpload,
  UPLOAD_EVIDENCE,
  UPLOAD_PATH,
  UploadDone,
  ClientUploadForm,
  type ClientUploadFormProps,
  UploadSheet,
} from './upload-pages.tsx'

interface Exchange {
  deps: PendampingDeps
  request: FastifyRequest
  reply: FastifyReply
  bahasa: OfficeBahasa
}

/** The list travels with its sheet as text, and no copy of it is stored. */
const BODY_BYTES = LIMITS.consentBytes + LIMITS.clientListBytes * 1.5

/** GET and POST /pendamping/unggah: many families from one file. */
export function addUploadRoutes(app: FastifyInstance, deps: PendampingDeps, asked: Bahasa): void {
  const [path, bahasa] = [addressOf(asked, UPLOAD_PATH), findOfficeBahasa(asked)]
  app.get(path, (request, reply) => sendForm({ deps, request, reply, bahasa }, {}, {}))
  app.post(path, limitToFile(BODY_BYTES), (request, reply) => takeFile({ deps, request, reply, bahasa }))
}

async function sendForm(
  { deps, request, reply, bahasa }: Exchange,
  typed: ClientUploadFormProps['typed'],
  faults: ClientUploadFormProps['faults'],
): Promise<FastifyReply> {
  const pendamping = requirePendamping(request)
  const context = { ...pageContext(request), bahasa }
  const props = {
    context,
    typed,
    faults,
    desa: desaOf(deps.wilayah, pendamping),
    limits: await findLimits(deps, pendamping),
  }
  const status = Object.keys(faults).length > 0 ? 422 : 200
  return sendPendampingPage(request, reply, {
    title: sayUpload(bahasa, 'judul'),
    body: <ClientUploadForm {...props} />,
    status,
    isOffice: true,
  })
}

/** A file with all that its sender has said about it. */
interface SentList {
  bytes: Buffer
  form: TableForm
  choices: UploadChoices
  scan: Buffer | undefined
  /** She has seen this very reading, and pressed the button. */
  isConfirmed: boolean
}

async function takeFile(exchange: Exchange): Promise<FastifyReply> {
  const { bahasa, request } = exchange
  const { berkas = '', pindaian, kirim, ...rest } = await readForm(request)
  const typed = keepTexts(rest)
  const bytes = Buffer.isBuffer(berkas) ? berkas : Buffer.from(String(berkas), 'base64')
  const choice = CONSENT_CHOICES.find((one) => one === typed['keperluan'])
  const cara = UPLOAD_EVIDENCE.find((one) => one === typed['cara'])
  const { setuju } = wordsIn(bahasa).pendamping
  if (bytes.length === 0 || !choice || !cara)
    return sendForm(exchange, typed, {
      berkas: sayUpload(bahasa, 'berkas_galat'),
      ...(!choice && { keperluan: setuju.pilihGalat }),
      ...(!cara && { cara: setuju.caraGalat }),
    })
  checkLimit('clientListBytes', bytes.length)
  const form = readTableForm(typed, findFileName(berkas), {})
  const choices = {
    choice,
    isSigned: cara === 'daftar',
    bahasa: readConsentLanguage(typed['bahasa']),
    kode_desa: typed['kode_desa'] ?? '',
  }
  const isConfirmed = kirim !== undefined && !Buffer.isBuffer(berkas) && !form.isChanged && form.wish === null
  try {
    return await judgeFile(exchange, {
      bytes,
      form,
      choices,
      isConfirmed,
      scan: Buffer.isBuffer(pindaian) ? pindaian : undefined,
    })
  } catch (error) {
    const fault = error instanceof Problem && error.fields['berkas']
    if (!fault) throw error
    return sendForm(exchange, typed, { berkas: showIn(bahasa, () => sayFault(fault)) })
  }
}

async function judgeFile(exchange: Exchange, sent: SentList): Promise<FastifyReply> {
  const { deps, request, reply, bahasa } = exchange
  const { bytes, form, choices, scan } = sent
  const pendamping = requirePendamping(request)
  const limits = await findLimits(deps, pendamping)
  const { reading, planned } = await runPendamping(deps, pendamping, (act) =>
    showIn(bahasa, async () => {
      const opened = await openReading(act, bytes, CLIENT_TABLE, {
        bacaan: readRecord(String(form.body['bacaan'])),
      })
      const families = await readClientFamilies(opened).catch((error: unknown) => {
        // another reading may mend it, so it comes back as its sheet
        if (
          error instanceof Problem &&
          error.fields['berkas'] &&
          opened.sheets.length + opened.questions.length > 0
        )
          return error
        throw error
      })
      return {
        reading: opened,
        planned:
          families instanceof Problem
            ? families
            : await planUpload(act, deps, { pendamping, limits, choices }, families),
      }
    }),
  )
  if (planned instanceof Problem || !sent.isConfirmed) return sendSheet(exchange, sent, reading, planned)
  const needsScan = choices.isSigned && planned.some(({ fate }) => fate === 'baru')
  if (needsScan && (!scan || scanType(scan) === null))
    return sendSheet(exchange, sent, reading, planned, sayUpload(bahasa, 'pindaian_galat'))
  checkLimit('consentBytes', scan?.length ?? 0)
  const berkas =
    needsScan && scan
      ? await deps.berkas.within(pendamping.kode_kabkota).receive(scan, 'destroyed')
      : undefined
  const done = await sendUpload(deps, pendamping, planned, {
    berkas,
    bahasa: choices.bahasa,
    unggahan_id: caseOf(pendamping, sidikOf(bytes)),
  })
  const slipBahasa = (['id', 'jv', 'su'] as const).find((one) => one === choices.bahasa) ?? 'id'
  const body = (
    <UploadDone
      {...done}
      bahasa={bahasa}
      slipBahasa={slipBahasa}
      pendamping={pendamping}
      origin={deps.asal.origin}
    />
  )
  return sendPendampingPage(request, reply, { title: sayUpload(bahasa, 'judul'), body, isOffice: true })
}

function sendSheet(
  exchange: Exchange,
  sent: SentList,
  reading: Reading,
  planned: PlannedFamily[] | Problem,
  fault = '',
): Promise<FastifyReply> {
  const { request, reply, bahasa } = exchange
  const { bytes, form, choices } = sent
  const isRefused = planned instanceof Problem
  return showIn(bahasa, async () => {
    const sheet = await readSheet(reading, form.view, (results) =>
      isRefused ? markRefused(results, reading, planned.fields) : markFamilies(results, planned, bahasa),
    )
    const why =
      isRefused &&
      (reading.questions.some(isOpenQuestion)
        ? say('tabel.jawab_dulu')
        : sayFault(planned.fields['berkas'] ?? ''))
    const carried = { ...carryTableForm(form, reading.answers, sheet), berkas: bytes.toString('base64') }
    const notice = why || fault || form.faults.map(({ text }) => text).join(' ')
    const body = (
      <UploadSheet
        bahasa={bahasa}
        sheet={sheet}
        carried={carried}
        notice={notice}
        name={form.name}
        planned={isRefused ? null : planned}
        isSigned={choices.isSigned}
      />
    )
    return sendPendampingPage(request, reply, {
      title: sayUpload(bahasa, 'judul'),
      body,
      status: fault ? 422 : 200,
      isOffice: true,
    })
  })
}

const RESULTS = { baru: 'ikut', ulang: 'sama', sudah: 'sama', tidak: 'keluar' } as const

function markFamilies(results: SheetResults, planned: readonly PlannedFamily[], bahasa: OfficeBahasa): void {
  for (const one of planned)
    results.set(one.rows, () => ({
      kind: RESULTS[one.fate],
      // the name's column may be far to the right
      text: [one.fate !== 'baru' && one.nama.slice(0, 100), formatFate(bahasa, one)]
        .filter(Boolean)
        .join('. '),
      marks: one.fate === 'tidak' && one.cause.column ? [one.cause.column] : [],
    }))
}
