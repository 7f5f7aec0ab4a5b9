import { sql } from 'kysely'
import { Type } from 'typebox'
import { type Act, requireDuty } from '../../../platform/audit/act.ts'
import { recordAudit } from '../../../platform/audit/audit-store.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { readNeeds } from '../../../core/form/need-question.ts'
import { type Akomodasi, takesNoCalls } from '../../../core/penduduk/akomodasi/akomodasi.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Uuid } from '../../../core/perkara/fields.ts'
import { tugasFor } from '../../../core/perkara/options.ts'
import { hidesPersonSql } from '../../../core/perkara/secret.ts'
import { type Work, defineWork, dueAfterSql } from '../../../core/work/work.ts'

export interface Panggilan {
  perkara_id: string
  tiket: string
  kode_desa: string
  sebab: string[]
  created_at: Date
}

/** What an officer needs to know before calling, and earlier results. */
export interface ReadableCall extends Panggilan {
  individu_id: string
  hasil: (typeof CALL_RESULTS)[number] | null
  cara: (typeof CALL_WAYS)[number] | null
  /** What somebody said on the telephone of a client who takes no voice calls. */
  hasil_telepon: (typeof CALL_RESULTS)[number] | null
  /** When the result was recorded. */
  waktu: Date | null
  /** The client has withdrawn the consent. */
  isDicabut: boolean
  /** How the client is to be reached. Print it with `formatInstructions`. */
  akomodasi: Akomodasi
}

interface Row extends Omit<ReadableCall, 'akomodasi'> {
  /** The consent was asked or given in sign language. */
  isSigned: boolean
}

const COLUMNS = sql`b.perkara_id, p.individu_id, t.tiket, p.kode_desa, b.sebab, b.created_at, b.hasil, b.cara, b.waktu,
  b.hasil_telepon, p.dicabut_pada is not null as "isDicabut", p.cara = 'video_isyarat' or p.bahasa = 'inl' as "isSigned"
  from panggilan_balik b
  join persetujuan p on p.perkara_id = b.perkara_id and p.urutan = b.urutan and p.kode_kabkota = b.kode_kabkota
  join tiket t on t.perkara_id = b.perkara_id and t.kode_kabkota = b.kode_kabkota and t.sebagai = 'pembuat'`
/** Clients who were not reached are called again. */
const WAITS = sql`(b.hasil is null or b.hasil = 'tidak_terhubung')`

/** Open call-backs for the Dinas Sosial, oldest first. Problem sesi.peran_salah for other officers. */
export async function listPanggilan(act: Act): Promise<ReadableCall[]> {
  requireCaller(act)
  const { rows } = await sql<Row>`select ${COLUMNS}
    where ${WAITS} order by b.created_at, b.perkara_id limit 200`.execute(act.tx)
  return withNeeds(act, rows)
}

/** Call-backs where the client contradicted the companion, newest first, for an officer to follow up. */
export async function listContradicted(act: Act): Promise<ReadableCall[]> {
  requireCaller(act)
  const { rows } = await sql<Row>`select ${COLUMNS}
    where b.hasil = 'tidak_sesuai' order by b.waktu desc, b.perkara_id limit 200`.execute(act.tx)
  return withNeeds(act, rows)
}

export interface OpenedCall extends ReadableCall {
  /** Her record has a number, or her companion's form gave one. */
  hasPhone: boolean
}

/** One call-back, open or finished. Problems: sesi.peran_salah, panggilan.tidak_ada. */
export async function getPanggilan(act: Act, perkara_id: string): Promise<OpenedCall> {
  requireCaller(act)
  const { rows } = await sql<Row & { hasPhone: boolean }>`
    select p.telepon_bi is not null as "hasPhone", ${COLUMNS} where b.perkara_id = ${perkara_id}`.execute(
    act.tx,
  )
  const [panggilan] = await withNeeds(act, rows)
  if (!panggilan) throw new Problem('panggilan.tidak_ada')
  const fakta = (await findFaktaBulk(act, [panggilan.individu_id])).get(panggilan.individu_id)
  return { ...panggilan, hasPhone: Boolean(fakta?.telepon || rows[0]?.hasPhone) }
}

/** Who consented in sign language counts as a signer, until an officer has heard their needs from them. */
async function withNeeds(act: Act, rows: readonly Row[]): Promise<ReadableCall[]> {
  if (rows.length === 0) return []
  const found = await findNeeds(
    act,
    rows.map(({ individu_id }) => individu_id),
  )
  return rows.map(({ isSigned, ...row }) => {
    const known = found.of(row.individu_id, [row.perkara_id])
    const isAssumed = isSigned && known.confirmedOn === null
    return {
      ...row,
      akomodasi: isAssumed ? { ...known, needs: readNeeds([...known.needs, 'isyarat']) } : known,
    }
  })
}

/** The role that calls back. Other officers can't see that a case came through a companion. */
export const PERAN_PANGGILAN = 'verifikator'

function requireCaller({ actor }: Act): void {
  if (actor.peran !== PERAN_PANGGILAN) throw new Problem('sesi.peran_salah')
}

export const CALL_RESULTS = ['sesuai', 'tidak_sesuai', 'tidak_terhubung'] as const
export const CALL_WAYS = ['telepon', 'kunjungan', 'tertulis', 'video'] as const

/** The ways in which this client can answer for themselves. */
export function waysOf({ akomodasi, hasPhone }: OpenedCall): (typeof CALL_WAYS)[number][] {
  return CALL_WAYS.filter((cara) => cara !== 'telepon' || (hasPhone && !takesNoCalls(akomodasi)))
}

const declared = defineOfficeAct('panggilan', 'recordPanggilan', {
  correction: { final: 'tugas' },
  oleh: [PERAN_PANGGILAN],
  fields: { perkara_id: Uuid, cara: Type.Enum([...CALL_WAYS]), hasil: Type.Enum([...CALL_RESULTS]) },
  async run(act, { perkara_id, cara, hasil }) {
    const panggilan = await getPanggilan(act, perkara_id)
    const { individu_id: subject_id, kode_desa } = panggilan
    if (cara === 'telepon' && !panggilan.hasPhone)
      throw new Problem('masukan.tidak_sah', {}, undefined, { cara: 'galat.tanpa_nomor' })
    const isHeld = hasil !== 'tidak_terhubung' && !waysOf(panggilan).includes(cara)
    if (isHeld && !act.mayWait)
      throw new Problem('masukan.tidak_sah', {}, undefined, { cara: 'galat.tanpa_telepon' })
    const kode_kabkota = kode_desa.slice(0, 4)
    requireDuty(act, kode_kabkota)
    const { numAffectedRows } = await sql`
      update panggilan_balik b set cara = ${cara}, hasil = ${isHeld ? 'tidak_terhubung' : hasil},
        hasil_telepon = ${isHeld ? hasil : panggilan.hasil_telepon}, petugas_id = ${act.actor.petugas_id},
        tugas = ${tugasFor(act, { kode_desa }, { syarat: '' })}, waktu = ${act.now}
      where b.perkara_id = ${perkara_id} and b.kode_kabkota = ${kode_kabkota} and ${WAITS}`.execute(act.tx)
    if (numAffectedRows !== 1n) throw new Problem('panggilan.tidak_ada')
    const jenis = 'usulan.record_panggilan'
    await recordAudit(act, {
      jenis,
      kode_kabkota,
      subject_id,
      perkara_id,
      isi: { cara, hasil, ...(isHeld && { menunggu: true }) },
    })
  },
})

/**
 * Records the client's answer, or that the client was not reached; then another call is due. The case itself does not
 * change: an officer follows up a contradiction. An answer by telephone for a client who takes no voice calls may be
 * somebody else's: a program's is kept beside the call-back, which stays open. Problems: panggilan.tidak_ada;
 * masukan.tidak_sah for such an answer from a page, and for any call to somebody without a number.
 */
export const recordPanggilan: typeof declared = {
  ...declared,
  async call(act, sent) {
    const verdicts = await declared.call(act, sent)
    if (!('perkara_id' in sent && 'hasil' in sent) || sent.hasil === 'tidak_terhubung') return verdicts
    const { hasil } = await getPanggilan(act, String(sent.perkara_id))
    return hasil === sent.hasil ? verdicts : [{ perkara_id: '', menunggu: 'panggilan' }]
  },
}

export const callBacksWork: Work = defineWork('panggilan', {
  cost: { kind: 'jawab', class: 'task', unit: 'family', minutes: 10 },
  owners: [PERAN_PANGGILAN],
  whenLate: ['kepala_opd'],
  href: '/petugas/panggilan',
  waiting(_act, reader) {
    const due = dueAfterSql('b.created_at', 14)
    // only the caller may know who was drawn
    if (reader !== 'owner') return sql`select ${due} as due from panggilan_balik b where ${WAITS}`
    return sql`
      select ${due} as due, b.perkara_id, p.individu_id, '/petugas/panggilan/' || b.perkara_id::text as href
      from panggilan_balik b
      left join perkara p on p.perkara_id = b.perkara_id and p.kode_kabkota = b.kode_kabkota and not ${hidesPersonSql()}
      where ${WAITS}`
  },
})
