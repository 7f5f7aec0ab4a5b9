import type { TypeBoxTypeProvider } from '@fastify/type-provider-typebox'
import type { FastifyInstance } from 'fastify'
import { Type } from 'typebox'
import { Value } from 'typebox/value'
import { type Act, runAct } from '../../../platform/audit/act.ts'
import { redirectAnswer, sendAnswer } from '../../../platform/http/answer.ts'
import { requireRole } from '../../../platform/http/session.ts'
import { isDate } from '../../../platform/lib/date.ts'
import { LIMITS } from '../../../platform/lib/limits.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { uuid7 } from '../../../platform/lib/uuid.ts'
import { findVisitDayFault, todayOf } from '../../../core/periode/local-day.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { readMembers } from '../../../core/perkara/families.ts'
import { addPage, sendPage, type Shown } from '../../../platform/http/add-page.ts'
import type { OfficeDeps } from '../../office/frame/office.ts'
import { sayFault } from '../../../core/perkara/office/form-state.ts'
import { senderOf } from '../api-routes.ts'
import {
  blocksFor,
  blocksOfTask,
  type Fault,
  findFaults,
  type Isian,
  keepAsked,
} from '../../../fieldwork/kiriman/instrumen/check-answers.ts'
import type { NewTugas } from '../../../fieldwork/kiriman/tugas/describe-families.ts'
import { openTugas } from '../../../fieldwork/kiriman/tugas/find-tugas.ts'
import { findInstrumen, INSTRUMEN, type Jawaban } from '../../../fieldwork/kiriman/instrumen/instrumen.ts'
import {
  findUnansweredSender,
  SENDER_QUESTION,
} from '../../../fieldwork/kiriman/instrumen/instrumen-anggota.ts'
import { getKiriman } from '../../../fieldwork/kiriman/kiriman-store.ts'
import { INBOX } from '../../../fieldwork/kiriman/look-kiriman.ts'
import { findNextVisit } from '../../../fieldwork/kiriman/tugas/next-visit.ts'
import { reopenKiriman } from '../../../fieldwork/kiriman/reopen-kiriman.ts'
import type { Kiriman, Reopened } from '../../../fieldwork/kiriman/protocol.ts'
import {
  readForm,
  typeAnswers,
  type Typed,
  typedTexts,
} from '../../../fieldwork/kiriman/instrumen/read-form.ts'
import { hideExact, readJson, SasaranSchema } from '../../../fieldwork/kiriman/read-kiriman.ts'
import { receiveKiriman } from '../../../fieldwork/kiriman/receive-kiriman.ts'
import { SENDERS } from '../../../fieldwork/kiriman/roles.ts'
import { type VisitPageProps, showVisit } from './visit-page.tsx'

const PATH = '/petugas/rute/:tugas_id'
const schema = { params: Type.Object({ tugas_id: Uuid }) }
/** With `koreksi` the address names a submission, whose answers the form begins with. `mau`: the family takes up an offer. */
const After = Type.Object({
  sesudah: Type.Optional(Uuid),
  koreksi: Type.Optional(Type.Literal('ya')),
  mau: Type.Optional(Type.Literal('ya')),
})

/** One form for a whole family, without a script. It goes through the inbox, as a phone's work does. */
export function addVisitPage(scope: FastifyInstance, deps: OfficeDeps): void {
  addPage(scope, deps, {
    path: PATH,
    peran: SENDERS,
    params: schema.params,
    query: After,
    isIndonesian: true,
    async show(act, { params, query }) {
      const earlier = query.koreksi && (await reopen(act, deps, params.tugas_id))
      const tugas = earlier?.tugas ?? (await openTugas(act, deps.wilayah, params.tugas_id))
      if (!tugas) throw new Problem('kunjungan.tidak_ada')
      const blocks = blocksOfTask(INSTRUMEN, tugas)
      const typed = earlier
        ? startCorrection(act, earlier)
        : { ...startForm(act, tugas), ...(query.mau && startOffer(tugas)) }
      return showWithNames(act, { tugas, blocks, typed, faults: [], previous: query.sesudah })
    },
  })
  const routes = scope.withTypeProvider<TypeBoxTypeProvider>()
  routes.post(PATH, { schema, bodyLimit: LIMITS.formBytes }, async (request, reply) => {
    const actor = requireRole(request, SENDERS)
    const body: Typed = Object(request.body)
    const { kiriman, blocks, faults } = readVisit(body)
    const all = [
      ...(await runAct(deps, actor, async (act) => findDayFaults(act, kiriman.tanggal))),
      ...faults,
    ]
    if (all.length > 0)
      return sendPage(reply, deps, {
        isIndonesian: true,
        async show(act) {
          const { tugas_id } = request.params
          const tugas = kiriman.mengganti
            ? (await reopen(act, deps, tugas_id)).tugas
            : await openTugas(act, deps.wilayah, tugas_id)
          return { ...(await showWithNames(act, { tugas, blocks, typed: body, faults: all })), status: 422 }
        },
      })
    const sent = {
      kiriman_id: kiriman.kiriman_id,
      bytes: Buffer.from(JSON.stringify(kiriman)),
      ponsel_id: null,
    }
    const terima_id = await receiveKiriman(senderOf(request, deps), sent)
    const done = { terima_id, tugas_id: request.params.tugas_id, sasaran: kiriman.sasaran }
    const next = 'lanjut' in body ? await runAct(deps, actor, (act) => findOnward(act, deps, done)) : null
    return sendAnswer(reply, redirectAnswer(next ?? `${INBOX}/lihat/${terima_id}`))
  })
}

async function showWithNames(act: Act, props: Omit<VisitPageProps, 'names'>): Promise<Shown> {
  const ids = props.tugas?.sasaran.perkara?.map(({ perkara_id }) => perkara_id) ?? []
  const names = new Map((await readMembers(act, ids)).map(({ perkara_id, nama }) => [perkara_id, nama]))
  return showVisit({ ...props, names })
}

/** The next family's form, or the route when none is left. Null when a part of the visit is held: the officer must read that. */
async function findOnward(
  act: Act,
  { wilayah }: OfficeDeps,
  done: { terima_id: string; tugas_id: string; sasaran: Kiriman['sasaran'] },
): Promise<string | null> {
  if ((await getKiriman(act, done.terima_id)).tenggat !== null) return null
  const next = await findNextVisit(act, wilayah, done)
  return `/petugas/rute${next ? `/${next}` : ''}?sesudah=${done.terima_id}`
}

/** Empty rows for people whom the register does not know. */
const NEW_ROWS = { kunjungan: 3, bencana: 20, wawancara: 0, cacah: 0, usulan: 12, tawaran: 12 }

/** No answer of the register is filled in: it would count as seen today. Needs are, because other answers confirm them. */
function startForm(act: Act, { sasaran, anggota }: NewTugas): Typed {
  const known = sasaran.tujuan === 'kunjungan' ? anggota : []
  const rows = Array.from({ length: known.length + NEW_ROWS[sasaran.tujuan] }, (_, n) => [
    [`anggota.${n}.keberadaan`, 'tinggal'],
    ...(known[n] ? [[`anggota.${n}.individu_id`, known[n].individu_id]] : []),
    ...(known[n]?.akomodasi
      ? [
          [`anggota.${n}.akomodasi`, known[n].akomodasi],
          ['kebutuhan', 'true'],
        ]
      : []),
  ])
  const start = {
    kiriman_id: uuid7(act.now),
    versi: String(INSTRUMEN.versi),
    sasaran: JSON.stringify(sasaran),
  }
  return { ...Object.fromEntries(rows.flat()), ...start, tanggal: todayOf(act) }
}

/** All that a survey has handed over about the family. */
function startOffer({ sasaran, judul, alamat }: NewTugas): Typed {
  if (sasaran.tujuan !== 'tawaran') return {}
  return { hasil_tawaran: 'diusulkan', alamat: alamat ?? '', 'anggota.0.nama_lengkap': judul }
}

async function reopen(act: Act, { wilayah }: OfficeDeps, terima_id: string): Promise<Reopened> {
  return reopenKiriman(act, wilayah, await getKiriman(act, terima_id))
}

function startCorrection(act: Act, { tugas, kiriman }: Reopened): Typed {
  const { kiriman_id: mengganti, tanggal, anggota } = kiriman
  // one more row than it had, for somebody who was forgotten
  const spare = anggota.length > 0 && { [`anggota.${anggota.length}.nama_lengkap`]: '' }
  return { ...startForm(act, tugas), ...spare, ...typeAnswers(kiriman), tanggal, mengganti }
}

/** The form carries its target and its version, so it can be sent after either has changed. */
function readVisit(body: Typed) {
  const [kiriman_id = '', versi, target = '', tanggal = ''] = [
    'kiriman_id',
    'versi',
    'sasaran',
    'tanggal',
  ].map((name) => typedTexts(body, name)[0])
  const [mengganti] = typedTexts(body, 'mengganti')
  const sasaran = readJson(target)
  const instrumen = findInstrumen(Number(versi))
  if (!instrumen || !Value.Check(Uuid, kiriman_id) || !Value.Check(SasaranSchema, sasaran))
    throw new Problem('masukan.tidak_sah')
  const blocks = blocksFor(instrumen, sasaran.tujuan)
  const { jawaban, anggota, rows } = readForm(blocks, body)
  const onPage = (tempat: string) => tempat.replace(/(?<=^anggota\.)\d+/, (n) => String(rows[Number(n)]))
  const isShown = (n: number): boolean => `anggota.${rows[n]}.${SENDER_QUESTION.nama}` in body
  const missing = [
    ...findFaults(blocks, { jawaban, anggota, tanggal }),
    ...findUnansweredSender(keepAsked(blocks, { jawaban, anggota }), isShown),
  ]
  // a missing answer skips questions too, and is all that is wrong then
  const found = missing.length > 0 ? missing : findSkipped(blocks, { jawaban, anggota })
  const faults = found.map((one) => ({ ...one, tempat: onPage(one.tempat) }))
  const kiriman: Kiriman = {
    kiriman_id,
    nomor: 0,
    versi: instrumen.versi,
    daftar_id: kiriman_id,
    sasaran,
    tanggal,
    jawaban: hideExact(jawaban),
    anggota,
    foto: [],
    ...(Value.Check(Uuid, mengganti) && { mengganti }),
  }
  return { kiriman, blocks, faults }
}

function findDayFaults(act: Act, tanggal: string): Fault[] {
  if (!isDate(tanggal)) return [{ tempat: 'tanggal', pesan: 'Isi tanggalnya.' }]
  const fault = findVisitDayFault(act, tanggal)
  return fault === null ? [] : [{ tempat: 'tanggal', pesan: sayFault(fault) }]
}

/** Without a script no question can hide itself. An answer that would be dropped is pointed out instead. */
function findSkipped(blocks: VisitPageProps['blocks'], sent: Isian): Fault[] {
  const kept = keepAsked(blocks, sent)
  // the page fills these in itself
  const filled = 'kebutuhan' in sent.jawaban ? ['individu_id', 'kebutuhan', 'akomodasi'] : ['individu_id']
  const droppedOf = (typed: Jawaban, asked: Jawaban = {}) =>
    Object.keys(typed).filter(
      (nama) => !(nama in asked) && !filled.includes(nama) && typed[nama] !== 'tinggal',
    )
  const dropped = [
    ...droppedOf(sent.jawaban, kept.jawaban),
    ...sent.anggota.flatMap((one, n) =>
      droppedOf(one, kept.anggota[n]).map((nama) => `anggota.${n}.${nama}`),
    ),
  ]
  const pesan = 'Tidak ditanyakan menurut jawaban di atasnya. Kosongkan, atau ubah jawaban itu.'
  return dropped.map((tempat) => ({ tempat, pesan }))
}
