import { sql } from 'kysely'
import { formatAngka } from '../../platform/lib/words/format.ts'
import type { Act } from '../../platform/audit/act.ts'
import { textOf } from '../../platform/lib/words/words.ts'
import { findAnggaran } from '../../core/kepesertaan/anggaran.ts'
import type { IndividuFakta } from '../../core/penduduk/individu.ts'
import { findFakta, findFaktaRiwayat } from '../../core/penduduk/open-individu.ts'
import { findKematian } from '../../core/penduduk/kematian/record-kematian.ts'
import { formatPeriode } from '../../core/periode/calendar.ts'
import {
  FACT_NAMES,
  type FactName,
  findKeluarga,
  findSealings,
  isSealedSince,
  type Person,
  tellFact,
} from '../individu/public.ts'
import type { KolomLaporan } from './kolom.ts'
import { formatUpdated, hasAuditEntry, MERGE_ENTRIES } from './read-audited.ts'
import { findPastAndPresentFamily, listEventsSince, readFamilyChange } from './read-family.ts'
import { isPaidSql } from '../../core/kepesertaan/denied-reports.ts'

type Reader = (act: Act, person: Person, since: Date) => Promise<string[]>

const OF_AID: readonly string[] = ['individu.record_kepesertaan', 'individu.record_kuasa', ...MERGE_ENTRIES]
const RANKED = 'desil.record_desil'

/** What was changed for a matter must be of that matter: a new telephone number mends no family. */
const READERS: Readonly<Partial<Record<KolomLaporan, readonly Reader[]>>> = {
  keluarga: [readFamilyChange, readRelatives, readFacts(['status_kawin'])],
  pembayaran: [
    readPayment,
    readFacts(['nama_lengkap', 'nik', 'tanggal_lahir', 'pekerjaan']),
    readAlive,
    readKept,
    readFamilyUpdated,
    readRelatives,
    readAudited(OF_AID),
  ],
  nik_dipakai: [readFacts(['nik']), readAudited(OF_AID)],
  ditandai: [
    readAlive,
    readKept,
    readPayment,
    readFacts(['nik', 'pekerjaan']),
    readFamilyUpdated,
    readRelatives,
    readAudited([...OF_AID, RANKED]),
  ],
  lainnya: [
    readFacts(FACT_NAMES),
    readFamilyChange,
    readRelatives,
    readSchoolAndHunian,
    readAlive,
    readProtected,
    readUnsealed,
    readAudited([...OF_AID, RANKED, 'individu.record_akomodasi']),
  ],
}

/** What the register says now about each part of a matter that has changed since a moment. Empty: nothing has. */
export async function readChanges(
  act: Act,
  kolom: KolomLaporan,
  person: Person,
  since: Date,
): Promise<string[]> {
  const lines: string[] = []
  for (const read of READERS[kolom] ?? []) lines.push(...(await read(act, person, since)))
  return [...new Set(lines)]
}

/** Street, village, district and regency of a person, as they are stored. */
export async function readAddress(act: Act, individu_id: string): Promise<string> {
  const { alamat, kode_desa } = await findFakta(act, individu_id)
  return [alamat, await namePlace(act, kode_desa)].filter(Boolean).join(', ')
}

/** A village with its district and regency, or a regency. */
export async function namePlace({ tx }: Act, kode: string): Promise<string> {
  const { rows } = await sql<{ nama: string }>`
    select nama from wilayah where kode = any (${[kode, kode.slice(0, 6), kode.slice(0, 4)]}::text[])
    order by kode desc`.execute(tx)
  return rows.map(({ nama }) => nama).join(', ')
}

/** A wish for secrecy has been granted, also if only her children were still to be sealed. */
async function readProtected(act: Act, person: Person, since: Date): Promise<string[]> {
  const { records, kode_kabkota } = person
  return (await isSealedSince(act, kode_kabkota, records, since))
    ? [textOf('id', 'kantor.lihat_lindung.dikabulkan')]
    : []
}

/** A request about money did not ask who is in the family, so its sender reads no names. */
async function readFamilyUpdated(act: Act, person: Person, since: Date): Promise<string[]> {
  return (await readFamilyChange(act, person, since)).length > 0 ? [formatUpdated()] : []
}

async function readUnsealed(act: Act, person: Person, since: Date): Promise<string[]> {
  const last = (await findSealings(act, person)).get(person.individu_id)?.at(-1)
  return last?.arah === 'biasa' && last.waktu >= since ? [formatUpdated()] : []
}

function readFacts(names: readonly FactName[]): Reader {
  return async (act, person, since) => {
    const place = await namePlace(act, person.kode_desa)
    return (await findChangedFacts(act, person, since))
      .filter(({ name }) => names.includes(name))
      .map(
        ({ name, now }) =>
          `${textOf('id', `kantor.nama_fakta.${name}`)}: ${tellFact(name, now, () => place)}`,
      )
  }
}

async function findChangedFacts(
  act: Act,
  { individu_id, kode_kabkota }: Pick<Person, 'individu_id' | 'kode_kabkota'>,
  since: Date,
): Promise<{ name: FactName; now: IndividuFakta }[]> {
  // a version is stored there when the next one replaces it
  const { rows } = await sql<{ versi: number | null }>`
    select min(versi) as versi from individu_versi
    where individu_id = ${individu_id} and kode_kabkota = ${kode_kabkota} and created_at >= ${since}`.execute(
    act.tx,
  )
  const first = rows[0]?.versi ?? null
  if (first === null) return []
  const [now, ...older] = await findFaktaRiwayat(act, individu_id)
  const before = older.find(({ versi }) => versi === first)
  if (!now || !before) return []
  return FACT_NAMES.filter((name) => tellFact(name, now, String) !== tellFact(name, before, String)).map(
    (name) => ({ name, now }),
  )
}

/** Somebody else in her family has other facts now. She learns no value: they are not hers. */
async function readRelatives(act: Act, person: Person, since: Date): Promise<string[]> {
  const { records, kode_kabkota } = person
  const others = (await findPastAndPresentFamily(act, person))
    .map((one) => one.individu_id)
    .filter((id) => !records.includes(id))
  for (const individu_id of others)
    if (
      (await findChangedFacts(act, { individu_id, kode_kabkota }, since)).some(
        ({ name }) => name !== 'telepon',
      )
    )
      return [textOf('id', 'kantor.lihat_perubahan.anggota_diperbarui')]
  return []
}

/** A class at school is no fact that a page names, and a visit records the dwelling. */
async function readSchoolAndHunian(act: Act, person: Person, since: Date): Promise<string[]> {
  const { kode_kabkota } = person
  const records = (await findPastAndPresentFamily(act, person)).map((one) => one.individu_id)
  const events = await listEventsSince(act, { records, kode_kabkota }, since)
  const { rows } = await sql`select from hunian
    where keluarga_id = ${await findKeluarga(act, person)}::uuid and kode_kabkota = ${kode_kabkota}
      and created_at > ${since} limit 1`.execute(act.tx)
  return rows.length > 0 || events.some(({ jenis }) => jenis === 'sekolah') ? [formatUpdated()] : []
}

/** Aid and its rank are the family's, so an entry about any member counts. */
function readAudited(kinds: readonly string[]): Reader {
  return async (act, person, since) => {
    const relatives = (await findPastAndPresentFamily(act, person)).map((one) => one.individu_id)
    const people = { records: [...person.records, ...relatives], kode_kabkota: person.kode_kabkota }
    return (await hasAuditEntry(act, people, kinds, since)) ? [formatUpdated()] : []
  }
}

async function readAlive(act: Act, { individu_id, status_hidup }: Person, since: Date): Promise<string[]> {
  const last = (await findKematian(act, individu_id)).at(-1)
  return status_hidup === 'hidup' && last?.arah === 'hidup' && last.waktu >= since ? ['Tercatat hidup'] : []
}

/** A programme has reported since that it paid. */
async function readPayment(act: Act, person: Person, since: Date): Promise<string[]> {
  const keluarga_id = await findKeluarga(act, person)
  const { rows } = await sql<{ program: string; periode: string; jumlah: number | null }>`
    select distinct program, periode, jumlah, tanggal, ulangan from pembayaran
    where kode_kabkota = ${person.kode_kabkota} and ${isPaidSql('pembayaran')} and waktu >= ${since}
      and (individu_id = any (${person.records}::uuid[]) or keluarga_id = ${keluarga_id}::uuid)
    order by periode, program, jumlah`.execute(act.tx)
  const said: string[] = []
  for (const { program, periode, jumlah } of rows) {
    const nama = (await findAnggaran(act, program))?.nama ?? program
    const amount = jumlah === null ? '' : ` Rp${formatAngka('id', jumlah)}`
    said.push(`${nama} ${formatPeriode(periode)}: menurut programnya dibayar${amount}`)
  }
  return said
}

/** A doubt about somebody's aid has ended in their favour. */
async function readKept({ tx }: Act, { records, kode_kabkota }: Person, since: Date): Promise<string[]> {
  const { rows } = await sql<{ program: string }>`
    select distinct k.program from perkara p
    join kelayakan k on k.perkara_id = p.perkara_id and k.kode_kabkota = p.kode_kabkota
    join peristiwa e on e.perkara_id = p.perkara_id and e.kode_kabkota = p.kode_kabkota and e.urutan = p.urutan
    where p.individu_id = any (${records}::uuid[]) and p.kode_kabkota = ${kode_kabkota} and e.waktu >= ${since}
      and p.status in ('layak', 'dipulihkan', 'dilanjutkan', 'dibatalkan')
    order by 1`.execute(tx)
  return rows.map(({ program }) => `${program}: pemeriksaan selesai, tidak dihentikan`)
}
