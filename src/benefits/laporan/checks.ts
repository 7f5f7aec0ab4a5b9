import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { readPhoneNumber } from '../../platform/lib/fields/phone-number.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { UuidMap } from '../../platform/lib/memory/uuid-map.ts'
import { listRounds } from '../../core/kepesertaan/anggaran.ts'
import { type Decrees, getDecrees, listLines } from '../../core/kepesertaan/keputusan.ts'
import { openPayees } from '../../core/kepesertaan/open-payees.ts'
import { isUnderAge } from '../../core/penduduk/penerima.ts'
import { isForPupils } from '../pembayaran/payees/pupils.ts'
import type { Laporan } from './laporan.ts'
import { type People, readPeople, withPeople } from './read-people.ts'
import { type AccountLine, payeeOf } from './walk-account.ts'

export const CHECKS = ['meninggal', 'pegawai', 'anak', 'telepon', 'rekening'] as const
export type CheckName = (typeof CHECKS)[number]

/** Somebody about whom a check asks a question. */
export interface Hit {
  individu_id: string
  /** The round, and the day of its payment. */
  paid?: { periode: string; tanggal: string; jumlah: number }
  /** Those who share a number have the same one. */
  group?: number
}

export interface Check {
  hits: Hit[]
  /** How many were looked at, and for how many of them the register has the fact. */
  seen: number
  known: number
}

/** SIAK's codes: civil servant, soldier, police, village official, village head. */
const OFFICIAL_JOBS: readonly number[] = [5, 6, 7, 85, 86]

interface Member {
  individu_id: string
  keluarga_id: string
}

/** The auditor's questions about whoever was paid. It keeps only ids, and looks at each person and family once. */
export class Checks {
  readonly #laporan: Laporan
  readonly #families = new UuidMap()
  readonly #payees = new UuidMap()
  readonly #names = new UuidMap()
  #decrees: Decrees | undefined
  readonly #phones = new SharedNumbers()
  readonly #accounts = new SharedNumbers()
  readonly results: Readonly<Record<CheckName, Check>> = {
    meninggal: { hits: [], seen: 0, known: 0 },
    pegawai: { hits: [], seen: 0, known: 0 },
    anak: { hits: [], seen: 0, known: 0 },
    telepon: this.#phones.check,
    rekening: this.#accounts.check,
  }

  constructor(laporan: Laporan) {
    this.#laporan = laporan
  }

  /** Give the periods in order, so that a payee's age is that at the first payment. */
  async add(act: Act, lines: readonly AccountLine[]): Promise<void> {
    const paid = lines.filter((line) => line.shown === 'named' && line.source !== 'lepas' && line.paid > 0)
    for (const line of paid) this.#checkDeath(line)
    await this.#checkAccounts(act, paid)
    const fresh = paid.filter((line) => addOnce(this.#payees, payeeOf(line) ?? line.holder_id))
    if (fresh.length === 0) return
    const members = await this.#findNewMembers(act, fresh)
    const ids = [...fresh.flatMap((line) => payeeOf(line) ?? []), ...members.map((one) => one.individu_id)]
    const people = await readPeople(act, this.#laporan, ids)
    if (!isForPupils(this.#laporan.scheme.program)) for (const line of fresh) this.#checkAge(line, people)
    for (const member of members) this.#checkMember(member, people)
  }

  #checkDeath(line: AccountLine): void {
    const check = this.results.meninggal
    const individu_id = payeeOf(line)
    check.seen += 1
    if (individu_id === null) return
    check.known += 1
    const found = line.findings.find(({ jenis }) => jenis === 'meninggal')
    const last = listPayments(line).at(-1)
    if (!found || !last) return
    const paid = { periode: line.periode, tanggal: last.tanggal, jumlah: found.jumlah ?? line.paid }
    check.hits.push({ individu_id: last.disebut_id ?? individu_id, paid })
  }

  /** Only the decrees of a programme made by form have accounts. */
  async #checkAccounts(act: Act, paid: readonly AccountLine[]): Promise<void> {
    const { anggaran } = this.#laporan.scheme
    const [first] = paid
    if (!anggaran || !first) return
    this.#decrees ??= await getDecrees(act, anggaran)
    const tahap = listRounds(anggaran).findIndex((months) => months.includes(first.periode)) + 1
    const signed = listLines(anggaran, this.#decrees.signed, tahap)
    const names = paid
      .flatMap(({ holder_id }) => signed.get(holder_id) ?? [])
      .filter(({ nama_id }) => addOnce(this.#names, nama_id))
    const sealedIds = paid.flatMap(({ segel, individu_id }) => (segel > 1 ? (individu_id ?? []) : []))
    const payees = await withPeople(act, this.#laporan, () => openPayees(act, anggaran, names, sealedIds))
    for (const nama of names) this.#accounts.add(nama, payees.get(nama.nama_id)?.rekening?.nomor)
  }

  #checkAge(line: AccountLine, people: People): void {
    const check = this.results.anak
    const payee = people.get(payeeOf(line) ?? '')
    const [first] = listPayments(line)
    if (!first) return
    check.seen += 1
    if (!payee?.tanggal_lahir) return
    check.known += 1
    const paid = { periode: line.periode, tanggal: first.tanggal, jumlah: line.paid }
    if (isUnderAge(payee.tanggal_lahir, first.tanggal))
      check.hits.push({ individu_id: payee.individu_id, paid })
  }

  #checkMember(member: Member, people: People): void {
    const person = people.get(member.individu_id)
    if (!person) return
    const check = this.results.pegawai
    check.seen += 1
    if (person.pekerjaan !== null) check.known += 1
    if (OFFICIAL_JOBS.includes(person.pekerjaan ?? 0)) check.hits.push({ individu_id: person.individu_id })
    this.#phones.add(member, person.telepon && readPhoneNumber(person.telepon))
  }

  /** The living members, today, of those of these lines' families that were not seen before. */
  async #findNewMembers(act: Act, lines: readonly AccountLine[]): Promise<Member[]> {
    const { kode_kabkota } = this.#laporan.scheme
    const families = lines.flatMap(({ keluarga_id }) => keluarga_id ?? [])
    const alone = lines.flatMap(({ keluarga_id, holder_id }) => (keluarga_id === null ? holder_id : []))
    const { rows } = await withPeople(act, this.#laporan, () =>
      sql<Member>`
        select a.individu_id, a.keluarga_id from anggota_keluarga a
        join individu i on i.individu_id = a.individu_id and i.kode_kabkota = a.kode_kabkota
        where a.kode_kabkota = ${kode_kabkota} and a.sampai is null and i.status_hidup = 'hidup' and i.digabung_ke is null
          and a.keluarga_id = any (${families}::uuid[] || array(select keluarga_id from anggota_keluarga
            where kode_kabkota = ${kode_kabkota} and individu_id = any (${alone}::uuid[]) and sampai is null))
        order by a.keluarga_id, a.individu_id`.execute(act.tx),
    )
    const byFamily = [...Map.groupBy(rows, ({ keluarga_id }) => keluarga_id)]
    return byFamily.flatMap(([keluarga_id, own]) => (addOnce(this.#families, keluarga_id) ? own : []))
  }
}

function listPayments({ reports }: AccountLine): AccountLine['reports'][number]['of'][] {
  return reports.map(({ of }) => of).filter(({ keadaan }) => keadaan === 'dibayar')
}

/** False if it was there already. */
function addOnce(seen: UuidMap, id: string): boolean {
  if (seen.has(id)) return false
  seen.set(id, 0)
  return true
}

/** Finds the numbers that several families have. Each family counts once for a number. */
class SharedNumbers {
  readonly check: Check = { hits: [], seen: 0, known: 0 }
  /** By a number's hash, its first person's place in `#first`. */
  readonly #numbers = new UuidMap()
  readonly #pairs = new UuidMap()
  readonly #first: string[] = []
  readonly #groups = new Map<number, number>()

  add({ individu_id, keluarga_id }: Member, number: string | null | undefined): void {
    this.check.seen += 1
    if (!number) return
    this.check.known += 1
    if (!addOnce(this.#pairs, uuidFrom(number, keluarga_id))) return
    const at = this.#numbers.get(uuidFrom(number))
    if (at === undefined) return this.#numbers.set(uuidFrom(number), this.#first.push(individu_id) - 1)
    const group = this.#groups.get(at) ?? this.#groups.size + 1
    if (!this.#groups.has(at)) this.check.hits.push({ individu_id: this.#first[at] ?? '', group })
    this.#groups.set(at, group)
    this.check.hits.push({ individu_id, group })
  }
}
