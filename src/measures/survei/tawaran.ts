import { createHmac } from 'node:crypto'
import { sql } from 'kysely'
import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit, recordAuditBulk } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { openedSubjectKey } from '../../platform/keys/keys-store.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { DAY_MS } from '../../platform/lib/duration.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { addDays } from '../../platform/lib/date.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { Cell, FindChoices, LookNoun } from '../../core/perkara/look.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { AFTER_PUBLICATION_DAYS } from './erase-names.ts'
import type { Compared } from './find-outcomes.ts'
import type { Survei } from './published-store.ts'
import { type Address, cellOf, openAddresses, openRows } from './survei-store.ts'
import { type Work, defineWork, dueAfter } from '../../core/work/work.ts'

const VISIT_DAYS = 30
/** Once a name is erased, nobody can find the family again. */
const WARNING_DAYS = 30

/**
 * Hands the office the names and addresses of poor families that are not known to receive and to be registered. Not
 * those without consent, and not those with a protected member: they got the same offer on paper at the interview.
 */
export async function createOffers(act: Act, survei: Survei, families: readonly Compared[]): Promise<void> {
  const missed = families.filter(
    (one) => one.miskin && !(one.penerima && one.terdaftar) && one.answer?.isi_enc && !one.isSealed,
  )
  const addresses = await openAddresses(
    act,
    survei,
    missed.map((one) => one.cacah_id),
  )
  const rows = missed.flatMap(({ cacah_id, kode_desa }) => {
    const address = addresses.get(cacah_id)
    if (!address) return []
    const key = openedSubjectKey(act, cacah_id)
    const isi_enc = act.keystore.encryptField(key, cellOf('tawaran', cacah_id), JSON.stringify(address))
    return [{ cacah_id, isi_enc, kode_desa, kode_kabkota: survei.kode_kabkota }]
  })
  await insertRows(act.tx, 'tawaran', rows)
}

/** Closes an offer with what the family said. Problem tawaran.tidak_ada, also when it was closed with another result. */
export const recordTawaran = defineOfficeAct('tawaran', 'recordTawaran', {
  correction: { final: 'tugas' },
  oleh: ['petugas_lapangan', 'verifikator'],
  isFromRow: true,
  fields: {
    tawaran_id: Uuid,
    hasil_tawaran: Type.Enum(['diusulkan', 'tidak_mau', 'sudah_menerima', 'tidak_ditemukan']),
  },
  async run(act, { tawaran_id, hasil_tawaran: hasil }) {
    const { rows } = await sql<{ hasil: string | null; kode_kabkota: string }>`
      select hasil, kode_kabkota from tawaran where cacah_id = ${tawaran_id}`.execute(act.tx)
    const [offer] = rows
    if (!offer || (offer.hasil ?? hasil) !== hasil) throw new Problem('tawaran.tidak_ada')
    const { kode_kabkota } = offer
    const { numAffectedRows } = await sql`
      update tawaran set hasil = ${hasil}
      where cacah_id = ${tawaran_id} and kode_kabkota = ${kode_kabkota} and hasil is null`.execute(act.tx)
    if (numAffectedRows)
      await recordAudit(act, {
        jenis: 'tawaran.record_tawaran',
        kode_kabkota,
        subject_id: null,
        isi: { hasil },
      })
  },
})

/** By village. `find`: a village's code, or a part of its name. */
export const lookTawaran: LookNoun = async (act, find) => {
  const wilayah = loadWilayah()
  const found = (await listOpen(act)).filter(
    ({ kode_desa }) =>
      kode_desa === find || wilayah.nama(kode_desa).toLowerCase().includes(find.toLowerCase()),
  )
  const columns = ['Kepala keluarga', 'Alamat', 'Bila mau', 'Bila tidak', 'Nama dihapus']
  const villages = Map.groupBy(await openOffers(act, found), (one) => one.kode_desa)
  const sections = [...villages].map(([kode_desa, own]) => ({
    title: `${wilayah.nama(kode_desa)}: ${own.length} keluarga belum didatangi`,
    columns,
    rows: own.map((one): Cell[] => [
      one.nama_kepala,
      one.alamat,
      { text: 'Buka formulir usulan', href: `/petugas/rute/${tugasIdOf(act, one)}?mau=ya` },
      { text: 'Catat hasilnya', href: `/petugas/tawaran/recordTawaran?tawaran_id=${one.cacah_id}` },
      isErasedSoon(act, one.waktu)
        ? { text: erasedOn(one.waktu), tag: 'segera', tone: 'bad' }
        : erasedOn(one.waktu),
    ]),
  }))
  return { sections }
}

function erasedOn(published: Date): string {
  return addDays(dateOf(published), AFTER_PUBLICATION_DAYS)
}

function isErasedSoon({ now }: Act, published: Date): boolean {
  return erasedOn(published) <= addDays(dateOf(now), WARNING_DAYS)
}

/** Only the one that a link has chosen. */
export const chooseTawaran: FindChoices = async (act, chosen) => {
  const own = (await listOpen(act)).filter(({ cacah_id }) => cacah_id === chosen)
  return (await openOffers(act, own)).map((one) => ({
    value: one.cacah_id,
    text: `${one.nama_kepala}, ${one.alamat}`,
  }))
}

/**
 * The open offers in these regions whose names may still be kept for so many days, for a work list. `tugas_id` is made
 * with the family's key: what a phone sends leads to no answer of the survey once that key is destroyed.
 */
export async function listFieldOffers(
  act: Act,
  regions: readonly string[],
  kept_days: number,
): Promise<(Offer & Address & { tugas_id: string })[]> {
  const oldest_ms = act.now.getTime() - (AFTER_PUBLICATION_DAYS - kept_days) * DAY_MS
  const own = (await listOpen(act)).filter(
    ({ kode_desa, waktu }) =>
      waktu.getTime() > oldest_ms && regions.some((kode) => kode_desa.startsWith(kode)),
  )
  if (own.length === 0) return []
  return (await openOffers(act, own)).map((one) => ({ ...one, tugas_id: tugasIdOf(act, one) }))
}

function tugasIdOf(act: Act, { cacah_id }: Offer): string {
  return uuidFrom(createHmac('sha256', openedSubjectKey(act, cacah_id)).update('tugas').digest('hex'))
}

interface Offer {
  cacah_id: string
  isi_enc: Buffer
  kode_desa: string
  kode_kabkota: string
  waktu: Date
}

/** Without those whose key was destroyed. */
async function listOpen({ tx }: Act): Promise<Offer[]> {
  const { rows } = await sql<Offer>`
    select t.cacah_id, t.isi_enc, t.kode_desa, t.kode_kabkota, t.waktu from tawaran t
    join keys.subject_key k on k.subject_id = t.cacah_id and k.kode_kabkota = t.kode_kabkota
    where t.hasil is null order by t.kode_desa, t.cacah_id`.execute(tx)
  return rows
}

async function openOffers(act: Act, offers: readonly Offer[]): Promise<(Offer & Address)[]> {
  const addresses = await openRows<Address>(act, 'tawaran', offers)
  const entries = [...Map.groupBy(offers, (one) => one.kode_kabkota)].map(([kode_kabkota, own]) => {
    return { jenis: 'tawaran.list', kode_kabkota, subject_id: null, isi: { jumlah: own.length } }
  })
  await recordAuditBulk(act, entries)
  return offers.flatMap((offer) => {
    const address = addresses.get(offer.cacah_id)
    return address ? [{ ...offer, ...address }] : []
  })
}

/** Only those who go to the door may know whom a survey found. */
export const offersWork: Work = defineWork('tawaran', {
  cost: { kind: 'kunjungan', class: 'batch', unit: 'village', minutes: 12 },
  owners: recordTawaran.oleh,
  whenLate: [],
  href: '/petugas/tawaran',
  waiting: async (act) =>
    [...Map.groupBy(await listOpen(act), (one) => one.kode_desa)].map(([kode_desa, own]) => {
      const oldest = new Date(Math.min(...own.map(({ waktu }) => waktu.getTime())))
      const tanggal = formatTanggal(erasedOn(oldest))
      return {
        due: dueAfter(oldest, VISIT_DAYS),
        kode_desa,
        jumlah: own.length,
        subject: isErasedSoon(act, oldest) ? say('tawaran.segera_dihapus', { tanggal }) : null,
        href: `/petugas/tawaran?cari=${kode_desa}`,
      }
    }),
})
