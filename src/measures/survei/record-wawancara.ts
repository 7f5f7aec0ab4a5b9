import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { openSubjectKeys } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Tanggal, Uuid } from '../../core/perkara/fields.ts'
import {
  accountSection,
  handAccount,
  handWrong,
  FILE_ACCOUNT,
  WRONG_ROWS,
  wrongSections,
} from '../../core/perkara/tell-table.ts'
import { type Ciri, hasAnswer, NOT_ASKED, OLDEST_HEAD, QUESTIONS, YOUNGEST_HEAD } from './ciri.ts'
import { findLinks } from './find-links.ts'
import type { Survei } from './published-store.ts'
import { Nomor, openUpload, Upload, type Wrong } from './read-upload.ts'
import {
  FILE,
  INTERVIEW_TABLE,
  type Interview,
  MOST_LETTERS,
  MOST_MEMBERS,
  readWawancara,
} from './read-wawancara.ts'
import { VISIT_RESULTS } from './results.ts'
import {
  auditSurvei,
  cacahIdOf,
  cellOf,
  type Drawn,
  type Identity,
  listBlok,
  listDrawn,
  lockOpenSurvei,
  openCiri,
  openIdentities,
  PENELITI,
} from './survei-store.ts'
import { say } from '../../platform/lib/language.ts'
import type { TableAnswers } from '../../platform/lib/formats/table/table-question.ts'
import { markWrong } from '../../core/perkara/unggahan/mark-rows.ts'

const Sixteen = Type.Optional(Type.String({ pattern: '^[0-9]{16}$' }))
const Member = Type.Object({
  nama_lengkap: Type.String({ minLength: 1, maxLength: MOST_LETTERS, pattern: '\\S' }),
  nik: Sixteen,
  tanggal_lahir: Type.Optional(Tanggal),
})
const IN_FORM: Readonly<Record<string, string>> = { setuju: 'setuju_tautan', nama: 'anggota_survei' }

/**
 * Stores what came of the visit to one drawn family, in place of an earlier answer. The same answer again changes
 * nothing, so a phone may repeat it. Problems: masukan.tidak_sah, survei.sudah_terbit.
 */
export const addWawancara = defineOfficeAct('survei', 'addWawancara', {
  correction: 'again',
  oleh: PENELITI,
  isFromRow: true,
  fields: {
    survei_id: Uuid,
    blok: Nomor,
    nomor: Nomor,
    hasil_wawancara: Type.Enum([...VISIT_RESULTS]),
    miskin: Type.Optional(Type.Boolean()),
    kelamin_kepala: Type.Optional(Type.Enum(['L', 'P'])),
    umur_kepala: Type.Optional(Type.Integer({ minimum: YOUNGEST_HEAD, maximum: OLDEST_HEAD })),
    ada_disabilitas: Type.Optional(Type.Boolean()),
    setuju_tautan: Type.Optional(Type.Boolean()),
    no_kk: Sixteen,
    anggota_survei: Type.Optional(Type.Array(Member, { maxItems: MOST_MEMBERS })),
  },
  async run(act, { peristiwa_id, survei_id, blok, nomor, anggota_survei = [], ...said }) {
    const survei = await lockOpenSurvei(act, survei_id)
    const interview: Interview = {
      blok,
      nomor,
      hasil: said.hasil_wawancara,
      miskin: said.miskin ?? null,
      ciri: {
        kelamin_kepala: said.kelamin_kepala ?? null,
        umur_kepala: said.umur_kepala ?? null,
        ada_disabilitas: said.ada_disabilitas ?? null,
      },
      setuju: said.setuju_tautan ?? null,
      no_kk: said.no_kk ?? null,
      anggota: anggota_survei.map(({ nama_lengkap, nik = null, tanggal_lahir = null }) => {
        return { nama_lengkap, nik, tanggal_lahir }
      }),
      placeOf: (field) => IN_FORM[field] ?? field,
    }
    const drawn = await findDrawn(act, survei)
    const faults = findFaults(interview, drawn.has(cacahIdOf(survei, blok, nomor)))
    if (faults.length > 0) throw new Problem('masukan.tidak_sah', {}, undefined, Object.fromEntries(faults))
    await storeAnswers(act, survei, peristiwa_id, pair(survei, [interview], drawn))
  },
})

/** The same for a table of families. With one fault a program stores nothing. */
export const uploadWawancara = defineOfficeAct('survei', 'uploadWawancara', {
  correction: 'again',
  oleh: PENELITI,
  isFromRow: true,
  fields: { survei_id: Uuid, [FILE]: Upload },
  hands: Type.Object({
    keluarga_dicatat: Type.Integer(),
    sudah_tercatat: Type.Integer(),
    baris_belum_diisi: Type.Integer(),
    ...WRONG_ROWS,
    ...FILE_ACCOUNT,
  }),
  table: { field: FILE, open: (act, input) => openUpload(act, input[FILE], INTERVIEW_TABLE, input) },
  async preview(act, input, sheet) {
    const { survei, list, answered, wrong, account } = await readSent(act, input)
    const keys = await openSubjectKeys(
      act,
      answered.map((one) => one.cacah_id),
    )
    const changed = new Map(
      (await findChanged(act, withoutErased(answered, keys))).map((one) => [one.cacah_id, one]),
    )
    const placed = list.flatMap(({ blok, nomor, rows }) => {
      const news = changed.get(cacahIdOf(survei, blok, nomor))
      return rows.map((row) => ({ ...row, news }))
    })
    sheet?.set(sheet.places, () => ({ kind: 'keluar', text: say('hasil_baris.kosong') }))
    sheet?.set(placed, ({ news }) => (news ? { kind: news.answer ? 'berubah' : 'baru' } : { kind: 'sama' }))
    if (sheet) markWrong(sheet, wrong)
    return [...wrongSections(wrong), accountSection(account)]
  },
  async run(act, input) {
    const { survei, list, answered, blank, wrong, account } = await readSent(act, input)
    const keluarga_dicatat = await storeAnswers(act, survei, input.peristiwa_id, answered)
    return {
      keluarga_dicatat,
      sudah_tercatat: list.length - keluarga_dicatat,
      baris_belum_diisi: blank,
      ...handWrong(wrong),
      ...handAccount(account),
    }
  },
})

type SentAnswers = Awaited<ReturnType<typeof readWawancara>> & { survei: Survei; answered: Answered[] }

async function readSent(
  act: Act,
  sent: { survei_id: string; [FILE]: string; bacaan?: TableAnswers },
): Promise<SentAnswers> {
  const survei = await lockOpenSurvei(act, sent.survei_id)
  const reading = await openUpload(act, sent[FILE], INTERVIEW_TABLE, sent)
  const drawn = await findDrawn(act, survei)
  const read = await readWawancara(reading, dateOf(act.now), (one) =>
    findFaults(one, drawn.has(cacahIdOf(survei, one.blok, one.nomor))),
  )
  return { ...read, survei, answered: pair(survei, read.list, drawn) }
}

async function findDrawn(act: Act, survei: Survei): Promise<ReadonlyMap<string, Drawn>> {
  const drawn = await listDrawn(act, survei, await listBlok(act, survei))
  return new Map(drawn.map((one) => [one.cacah_id, one]))
}

function findFaults(
  { hasil, miskin, ciri, setuju, no_kk, anggota, placeOf }: Interview,
  isDrawn: boolean,
): Wrong[] {
  if (!isDrawn) return [[placeOf('nomor'), 'galat.tidak_terundi']]
  if (hasil !== 'selesai' && miskin !== null) return [[placeOf('miskin'), 'galat.tanpa_wawancara']]
  if (hasil !== 'selesai' && setuju) return [[placeOf('setuju'), 'galat.tanpa_wawancara']]
  const answered = QUESTIONS.find((question) => ciri[question] !== null)
  if (hasil !== 'selesai' && answered) return [[placeOf(answered), 'galat.tanpa_wawancara']]
  if (hasil === 'selesai' && setuju === null) return [[placeOf('setuju'), 'galat.required']]
  if (setuju && anggota.length === 0) return [[placeOf('nama'), 'galat.required']]
  if (!setuju && (no_kk !== null || anggota.length > 0)) return [[placeOf('setuju'), 'galat.tanpa_setuju']]
  return []
}

/** A drawn family with what is now said about it. */
interface Answered extends Drawn, Pick<Interview, 'hasil' | 'miskin' | 'ciri'> {
  identity: Identity | null
}

function pair(survei: Survei, list: readonly Interview[], drawn: ReadonlyMap<string, Drawn>): Answered[] {
  return list.flatMap(({ blok, nomor, hasil, miskin, ciri, setuju, no_kk, anggota }) => {
    const family = drawn.get(cacahIdOf(survei, blok, nomor))
    return family ? [{ ...family, hasil, miskin, ciri, identity: setuju ? { no_kk, anggota } : null }] : []
  })
}

/** Returns how many were new or different. */
async function storeAnswers(
  act: Act,
  survei: Survei,
  kiriman_id: string,
  sent: readonly Answered[],
): Promise<number> {
  const { survei_id, kode_kabkota } = survei
  const keys = await openSubjectKeys(
    act,
    sent.map((one) => one.cacah_id),
  )
  const changed = await findChanged(act, withoutErased(sent, keys))
  const links = await findLinks(act, kode_kabkota, changed)
  const rows = changed.map(({ cacah_id, answer, hasil, miskin, ciri, identity }, at) => {
    const key = keys.get(cacah_id)
    const encrypt = (column: 'isi_enc' | 'ciri_enc', said: Identity | Ciri | null) =>
      key && said
        ? act.keystore.encryptField(key, cellOf('survei_jawaban', cacah_id, column), JSON.stringify(said))
        : null
    const { tautan = [], wilayah_lain = [], tersembunyi = false } = links[at] ?? {}
    const urutan = (answer?.urutan ?? 0) + 1
    return {
      cacah_id,
      urutan,
      kiriman_id,
      survei_id,
      hasil,
      miskin,
      isi_enc: encrypt('isi_enc', identity),
      ciri_enc: encrypt('ciri_enc', hasAnswer(ciri) ? ciri : null),
      tautan,
      wilayah_lain,
      tersembunyi,
      kode_kabkota,
    }
  })
  // a late repetition of an act must not undo a correction
  const jumlah = await insertRows(act.tx, 'survei_jawaban', rows, sql`do nothing`)
  if (jumlah > 0) await auditSurvei(act, 'addWawancara', survei, { jumlah })
  return jumlah
}

/** Of a family that was erased, no name is stored again. */
function withoutErased(sent: readonly Answered[], keys: ReadonlyMap<string, unknown>): Answered[] {
  return sent.map((one) => (keys.has(one.cacah_id) ? one : { ...one, identity: null, ciri: NOT_ASKED }))
}

async function findChanged(act: Act, sent: readonly Answered[]): Promise<Answered[]> {
  const identities = await openIdentities(act, sent)
  const answers = await openCiri(act, sent)
  return sent.filter(
    ({ cacah_id, answer, hasil, miskin, ciri, identity }) =>
      answer?.hasil !== hasil ||
      answer.miskin !== miskin ||
      QUESTIONS.some((question) => (answers.get(cacah_id) ?? NOT_ASKED)[question] !== ciri[question]) ||
      JSON.stringify(identities.get(cacah_id) ?? null) !== JSON.stringify(identity),
  )
}
