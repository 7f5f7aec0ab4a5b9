import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findReceives } from '../../../core/kepesertaan/receives.ts'
import { getSubjectKey } from '../../../platform/keys/keys-store.ts'
import { findMembers } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import type { Section } from '../../../core/perkara/look.ts'
import type { Dokumen } from '../../../core/perkara/recorded/pencatatan.ts'
import { RECORDERS } from '../../../core/perkara/steps.ts'
import { findKeluarga } from '../keluarga/enter-keluarga.ts'
import { findRecord, type Person } from '../open-person.ts'
import { nameOthers } from './other-regency.ts'

/** What held for the people who move, on the day of the record. Their names are read when the sheet is printed. */
export interface Lembar extends Pick<Dokumen, 'nomor_dokumen' | 'tanggal_dokumen'> {
  hari: string
  orang: readonly { individu_id: string; terdaftar_sejak: string | null; program: readonly string[] }[]
  /** The family's programmes; null when somebody of it stays, with whom they stay too. */
  keluarga: readonly string[] | null
}

interface StoredLembar extends Lembar {
  mulai: string
  nama_asal: string
  nama_tujuan: string
}

/** The content of the sheet, encrypted. It is fixed now, because the move ends their places here. */
export async function sealLembar(
  act: Act,
  person: Person,
  letter: Dokumen & { peristiwa_id: string; sekeluarga: boolean },
): Promise<Buffer> {
  const { kode_kabkota } = person
  const keluarga_id = await findKeluarga(act, person)
  const members = keluarga_id === null ? [] : await findMembers(act, keluarga_id, kode_kabkota)
  const family = new Map([[person.individu_id, person]])
  for (const { individu_id } of members) {
    const member = await findRecord(act, individu_id)
    if (member.status_hidup === 'hidup') family.set(member.individu_id, member)
  }
  const movers = letter.sekeluarga ? [...family.values()] : [person]
  const asked = {
    kode_kabkota,
    individuIds: movers.flatMap(({ records }) => records),
    keluargaIds: keluarga_id === null ? [] : [keluarga_id],
  }
  const aid = (await findReceives(act, asked)).filter(({ status }) => status === 'ikut')
  const lembar: Lembar = {
    nomor_dokumen: letter.nomor_dokumen,
    tanggal_dokumen: letter.tanggal_dokumen,
    hari: dateOf(act.now),
    orang: movers.map(({ individu_id, terdaftar_sejak, records }) => ({
      individu_id,
      terdaftar_sejak,
      program: aid.filter((one) => records.includes(one.individu_id ?? '')).map(({ program }) => program),
    })),
    keluarga:
      movers.length < family.size
        ? null
        : aid.filter((one) => one.keluarga_id !== null).map(({ program }) => program),
  }
  const key = await getSubjectKey(act, person.individu_id)
  return act.keystore.encryptField(key, cellOf(letter.peristiwa_id), JSON.stringify(lembar))
}

/** The sheet of a recorded move away that was not taken back. */
export async function findLembar(act: Act, { records, kode_kabkota }: Person): Promise<StoredLembar | null> {
  const { rows } = await sql<
    Omit<StoredLembar, keyof Lembar | 'nama_tujuan'> & {
      pindah_id: string
      individu_id: string
      lembar_enc: Buffer
    }
  >`
    select p.pindah_id, p.individu_id, p.lembar_enc, p.mulai, a.nama as nama_asal
    from pindah p
    join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    join wilayah a on a.kode = p.kode_kabkota_asal
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota = ${kode_kabkota} and p.lembar_enc is not null
      and (p.selesai_pada is null or i.pindah_id = p.pindah_id)
    order by p.waktu desc limit 1`.execute(act.tx)
  if (!rows[0]) return null
  const { pindah_id, individu_id, lembar_enc, ...move } = rows[0]
  const nama_tujuan = (await nameOthers(act, kode_kabkota, [pindah_id])).get(pindah_id)
  if (!nama_tujuan) return null
  const key = await getSubjectKey(act, individu_id)
  return {
    ...move,
    nama_tujuan,
    ...JSON.parse(act.keystore.decryptField(key, cellOf(pindah_id), lembar_enc)),
  }
}

/** On the person's page: the way to the sheet. */
export async function lookLembar(act: Act, person: Person): Promise<Section[]> {
  const lembar = RECORDERS.includes(act.actor.peran) ? await findLembar(act, person) : null
  if (!lembar) return []
  const href = `/petugas/individu/${person.individu_id}/pindah.pdf`
  const rows = [
    ['Surat pindah', lembar.nomor_dokumen],
    ['Sejak', lembar.mulai],
  ]
  return [
    { title: `Pindah ke ${lembar.nama_tujuan}`, rows, next: { href, text: 'Cetak lembar untuk dibawa' } },
  ]
}

function cellOf(pindah_id: string): { table: string; column: string; id: string } {
  return { table: 'pindah', column: 'lembar_enc', id: pindah_id }
}
