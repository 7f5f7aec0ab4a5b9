import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findAuditBySubject, openAudit } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { setLocal } from '../../../platform/db/citus.ts'
import { fileOf } from '../../../intake/impor/store/row-ids.ts'
import { findSeorangBulk } from '../../../core/penduduk/merged-store.ts'
import type { PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { type RecordedList, recordedSql } from '../../../benefits/pembayaran/recorded-places.ts'
import { findFamily } from '../../../benefits/program/known.ts'
import { dateOf, previousPeriode } from '../../../core/periode/wib.ts'
import type { PeranPetugas } from '../../../core/petugas/petugas.ts'
import type { Holder } from './holder.ts'
import { isAskerKnown } from './own-surat.ts'

/** Officers of a role who opened a person's data for a purpose on a day. */
export interface Opening {
  /** YYYY-MM-DD */
  hari: string
  peran: PeranPetugas | 'mitra'
  keperluan: Keperluan
  /** Another system that asked, and what for, in the ministry's words. */
  mitra?: string
  tujuan?: string
}

/** The newest entries that are read, and the lines that the page shows. */
const MOST_READ = 1000
const MOST_SHOWN = 200

/**
 * Who opened the data of the person who holds this ticket, newest first. Null for anybody else: a family member, a neighbour, a
 * companion, who objected to the person's data, or who has typed their name into a form: first an officer has to make sure who asks.
 */
export async function readOpenings(
  act: Act,
  perkara: Pick<PerkaraRow, 'perkara_id' | 'individu_id' | 'jenis' | 'status' | 'kode_kabkota'>,
  holder: Pick<Holder, 'sebagai' | 'pengusul'>,
): Promise<Opening[] | null> {
  const { individu_id, kode_kabkota } = perkara
  if (individu_id === null || holder.pengusul === 'keluarga' || holder.pengusul === 'lain') return null
  // without a proposer, an officer has entered the proposal
  const isFromOffice = perkara.jenis === 'usulan' && holder.sebagai === 'pembuat' && holder.pengusul === null
  if (!isFromOffice && !(await isAskerKnown(act, perkara, holder))) return null
  const records = (await findSeorangBulk(act, [individu_id])).get(individu_id) ?? [individu_id]
  const entries = []
  const files = records.map((one) => fileOf(one, kode_kabkota))
  for (const one of new Set([...records, ...files, ...(await findFiles(act, records, kode_kabkota))]))
    entries.push(...(await findAuditBySubject(act, one)))
  const seen = entries.filter(
    ({ jenis: kind, petugas_id, peran }) =>
      (petugas_id !== null || peran === 'mitra') && /\.(open|find|list)/.test(kind),
  )
  const hidden = await findHidden(
    act,
    seen.flatMap(({ perkara_id }) => perkara_id ?? []),
  )
  const newest = seen
    .filter(({ perkara_id }) => perkara_id === null || !hidden.has(perkara_id))
    .toSorted((a, b) => b.waktu.getTime() - a.waktu.getTime())
    .slice(0, MOST_READ)
  const openings = new Map<string, Opening>()
  for (const entry of newest) {
    const { isi }: { isi: Partial<Pick<Opening, 'keperluan' | 'mitra' | 'tujuan'>> } = JSON.parse(
      (await openAudit(act, entry))?.payload ?? '{"isi":{}}',
    )
    const { keperluan, mitra, tujuan } = isi
    if (!keperluan) continue
    const opening = {
      ...{ hari: dateOf(entry.waktu), peran: entry.peran as Opening['peran'], keperluan },
      ...(mitra !== undefined && tujuan !== undefined && { mitra, tujuan }),
    }
    openings.set(Object.values(opening).join(), opening)
  }
  for (const opening of await findTaken(act, records, kode_kabkota))
    openings.set(Object.values(opening).join(), opening)
  return [...openings.values()].toSorted((a, b) => (a.hari < b.hari ? 1 : -1)).slice(0, MOST_SHOWN)
}

/**
 * Which of these cases belong to one on the special path, besides the ticket's own. Only their own tickets tell of them: the village
 * office, which they are hidden from, can hand out other tickets of the same person.
 */
async function findHidden({ tx, actor }: Act, cases: readonly string[]): Promise<ReadonlySet<string>> {
  const { perkara: own = [] } = actor
  const others = [...new Set(cases)].filter((id) => !own.includes(id))
  if (others.length === 0) return new Set()
  await setLocal(tx, { 'app.perkara': others.join() })
  const { rows } = await sql<{ perkara_id: string }>`
    select p.perkara_id from perkara p join perkara r on r.perkara_id = p.akar_id and r.kode_kabkota = p.kode_kabkota
    where p.perkara_id = any (${others}::uuid[]) and 'khusus' not in (right(p.jalur, 6), right(r.jalur, 6))`.execute(
    tx,
  )
  await setLocal(tx, { 'app.perkara': own.join() })
  const open = rows.map(({ perkara_id }) => perkara_id)
  return new Set(others.filter((id) => !open.includes(id)))
}

interface Taken {
  waktu: Date
  peran: Opening['peran']
  mitra: string | null
  tujuan: string | null
}

/** Lists of recipients that somebody took, with this person in them. */
async function findTaken(act: Act, records: readonly string[], kode_kabkota: string): Promise<Opening[]> {
  const { tx } = act
  const { rows } = await sql<Taken>`
    select distinct t.waktu, t.peran, t.mitra, t.tujuan from penerima_berkas t
    join penetapan_butir b on b.kode_kabkota = t.kode_kabkota and b.program = t.program and b.periode = t.periode
    where t.kode_kabkota = ${kode_kabkota} and b.kode_kabkota = ${kode_kabkota} and b.individu_id = any (${records}::uuid[])
      and b.keluarga_id = any (${records}::uuid[] || array(select a.keluarga_id from anggota_keluarga a
        where a.individu_id = any (${records}::uuid[]) and a.kode_kabkota = ${kode_kabkota}))
      and b.nomor is not null and starts_with(b.kode_desa, t.wilayah)
      and not t.tercatat
    order by t.waktu desc limit ${MOST_SHOWN}`.execute(tx)
  return [...rows, ...(await findTakenRecorded(act, records, kode_kabkota))].map(
    ({ waktu, peran, mitra, tujuan }) => ({
      hari: dateOf(waktu),
      peran,
      keperluan: 'penyaluran',
      ...(mitra !== null && tujuan !== null && { mitra, tujuan }),
    }),
  )
}

/** The same for lists that were made from the ministry's recorded answers. */
async function findTakenRecorded(
  act: Act,
  records: readonly string[],
  kode_kabkota: string,
): Promise<Taken[]> {
  const { rows } = await sql<Taken & RecordedList & { wilayah: string }>`
    select waktu, peran, mitra, tujuan, program, periode, wilayah, kode_kabkota from penerima_berkas
    where kode_kabkota = ${kode_kabkota} and tercatat order by waktu desc limit ${MOST_SHOWN}`.execute(act.tx)
  if (rows.length === 0) return []
  const { keluarga_id } = await findFamily(act, { individu_id: records[0] ?? '', records, kode_kabkota })
  const found: Taken[] = []
  for (const list of rows) {
    // as it was while it could be downloaded, with those whose aid ended in its month
    const before = new Date(list.waktu.getTime() + 86_400_000)
    const asked = { individuIds: records, keluargaIds: [keluarga_id], before }
    const last = { ...list, periode: previousPeriode(list.periode) }
    const { rows: places } = await sql`
      select individu_id from ((${recordedSql(list, asked)}) union all (${recordedSql(last, asked)})) b
      where individu_id = any (${records}::uuid[]) and starts_with(kode_desa, ${list.wilayah})`.execute(
      act.tx,
    )
    if (places.length > 0) found.push(list)
  }
  return found
}

/** The imported files that name the person, whether they came with the file or were here before: who opens one sees everybody in it. */
async function findFiles({ tx }: Act, records: readonly string[], kode_kabkota: string): Promise<string[]> {
  const { rows: proposed } = await sql<{ impor_id: string }>`
    select distinct u.impor_id from usulan u
    join perkara p on p.perkara_id = u.perkara_id and p.kode_kabkota = u.kode_kabkota
    where p.individu_id = any (${records}::uuid[]) and u.impor_id is not null`.execute(tx)
  const { rows: named } = await sql<{ berkas: string }>`
    select distinct berkas from impor_orang
    where individu_id = any (${records}::uuid[]) and kode_kabkota = ${kode_kabkota}`.execute(tx)
  return [
    ...proposed.map(({ impor_id }) => impor_id),
    ...named.map(({ berkas }) => fileOf(berkas, kode_kabkota)),
  ]
}
