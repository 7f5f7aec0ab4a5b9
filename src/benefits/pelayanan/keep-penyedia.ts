import { sql } from 'kysely'
import { Type } from 'typebox'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { Cell, FindChoices, Look } from '../../core/perkara/look.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import type { Act } from '../../platform/audit/act.ts'
import { recordAudit } from '../../platform/audit/audit-store.ts'
import { insertRows } from '../../platform/db/insert-rows.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { JENIS_PELAYANAN, listPenyedia, namePenyedia, type Penyedia } from './penyedia-store.ts'

const KEEPERS = ['admin_kabkota', 'verifikator', 'kepala_opd'] as const
const Name = Type.String({ minLength: 2, maxLength: 100, pattern: '\\S' })
const ENTRY = {
  jenis_pelayanan: Type.Enum([...JENIS_PELAYANAN]),
  nama_pelayanan: Name,
  nama_penyedia: Name,
  syarat_pelayanan: Type.Optional(Type.String({ maxLength: 200 })),
  kontak_penyedia: Type.String({ minLength: 3, maxLength: 400, pattern: '\\S' }),
}

/** Adds a service to the directory of the officer's regency. */
export const addPenyedia = defineOfficeAct('penyedia', 'addPenyedia', {
  correction: { by: 'endPenyedia' },
  oleh: KEEPERS,
  fields: ENTRY,
  hands: Type.Object({ penyedia_id: Uuid }),
  async run(act, { peristiwa_id, syarat_pelayanan = null, ...entry }) {
    const first = { penyedia_id: peristiwa_id, versi: 0, aktif: true, kode_kabkota: ownKabkota(act) }
    await saveVersion(act, peristiwa_id, { ...entry, ...first, syarat_pelayanan })
    return { penyedia_id: peristiwa_id }
  },
})

/** Corrects an entry, or offers an ended one again. Its kind stays, because people have consented by it. */
export const changePenyedia = defineOfficeAct('penyedia', 'changePenyedia', {
  correction: 'again',
  oleh: KEEPERS,
  isFromRow: true,
  fields: { layanan_id: Uuid, ...Type.Omit(Type.Object(ENTRY), ['jenis_pelayanan']).properties },
  async run(act, { peristiwa_id, layanan_id, syarat_pelayanan = null, ...entry }) {
    const known = await getPenyedia(act, layanan_id)
    await saveVersion(act, peristiwa_id, { ...known, ...entry, syarat_pelayanan, aktif: true })
  },
})

/** Takes a service off the citizens' form. Referrals that it has stay open. */
export const endPenyedia = defineOfficeAct('penyedia', 'endPenyedia', {
  correction: { by: 'changePenyedia' },
  oleh: KEEPERS,
  isFromRow: true,
  fields: { layanan_id: Uuid },
  async run(act, { peristiwa_id, layanan_id }) {
    await saveVersion(act, peristiwa_id, { ...(await getPenyedia(act, layanan_id)), aktif: false })
  },
})

function listOwn(act: Act): Promise<Penyedia[]> {
  return listPenyedia(act, act.actor.kabkota.split(','))
}

async function getPenyedia(act: Act, penyedia_id: string): Promise<Penyedia> {
  const found = (await listOwn(act)).find((one) => one.penyedia_id === penyedia_id)
  if (!found) throw new Problem('masukan.tidak_sah', {}, undefined, { layanan_id: 'galat.enum' })
  return found
}

async function saveVersion(act: Act, peristiwa_id: string, entry: Penyedia): Promise<void> {
  const row = { ...entry, versi: entry.versi + 1, peristiwa_id, petugas_id: act.actor.petugas_id }
  if ((await insertRows(act.tx, 'penyedia', [row], sql`(peristiwa_id, kode_kabkota) do nothing`)) === 0)
    return
  const { penyedia_id, versi, aktif, kode_kabkota } = row
  const isi = { penyedia_id, versi, aktif }
  await recordAudit(act, { jenis: 'penyedia.record', kode_kabkota, subject_id: null, isi })
}

/** The services that can be asked for. */
export const choosePenyedia: FindChoices = async (act) =>
  (await listOwn(act)).filter(({ aktif }) => aktif).map(choiceOf)

/** Every entry, also those that have ended. */
export const chooseEntry: FindChoices = async (act) => (await listOwn(act)).map(choiceOf)

function choiceOf(one: Penyedia) {
  return {
    value: one.penyedia_id,
    text: `${textOf('id', `kantor.macam_pelayanan.${one.jenis_pelayanan}`)}: ${namePenyedia(one)}`,
  }
}

const EMPTY =
  'Warga tetap boleh meminta layanan, dan membaca bahwa belum ada penyedia yang tercatat. Rujukan baru bisa dikirim sesudah penyedianya ditambahkan.'

/** The directory, for those who keep it. */
export async function lookPenyedia(act: Act): Promise<Look> {
  const all = await listOwn(act)
  if (all.length === 0) return { sections: [{ title: 'Belum ada penyedia', rows: [['Artinya', EMPTY]] }] }
  const columns = ['Layanan', 'Jenis', 'Untuk siapa', 'Kontak, hanya untuk petugas', 'Keadaan']
  return { sections: [{ title: 'Layanan di daerah ini', columns, rows: all.map(tellEntry) }] }
}

function tellEntry(one: Penyedia): Cell[] {
  const { penyedia_id: layanan_id, nama_pelayanan, nama_penyedia, kontak_penyedia } = one
  const syarat_pelayanan = one.syarat_pelayanan ?? ''
  const known = { layanan_id, nama_pelayanan, nama_penyedia, syarat_pelayanan, kontak_penyedia }
  const change = `/petugas/penyedia/changePenyedia?${new URLSearchParams(known)}`
  return [
    { text: namePenyedia(one), href: change },
    textOf('id', `kantor.macam_pelayanan.${one.jenis_pelayanan}`),
    syarat_pelayanan,
    kontak_penyedia,
    one.aktif
      ? { text: 'Hentikan', href: `/petugas/penyedia/endPenyedia?layanan_id=${layanan_id}` }
      : { text: 'Tawarkan lagi', href: change, tag: 'tidak ditawarkan', tone: 'info' },
  ]
}
