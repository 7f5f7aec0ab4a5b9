import assert from 'node:assert/strict'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { loadWilayah } from '../../../src/core/wilayah/wilayah.ts'
import { Issuer } from '../../../src/demo/simulasi/numbers.ts'
import { generatePopulation } from '../../../src/demo/simulasi/population/generate-populasi.ts'
import type { SyntheticKeluarga } from '../../../src/demo/simulasi/population/make-family.ts'
import type { Random } from '../../../src/demo/simulasi/random.ts'
import { IMPORTED } from '../../../src/measures/rencana/office-rates.ts'
import { addDays } from '../../../src/platform/lib/date.ts'
import { csvLine } from '../../../src/platform/lib/formats/csv/csv-write.ts'
import { DESA } from '../regency.ts'
import { HOME } from '../years/story.ts'

export interface Resident {
  nik: string
  nama_lengkap: string
  tanggal_lahir: string
  jenis_kelamin: 'L' | 'P'
  nama_ibu_kandung: string
  hubungan_keluarga: number
  /** What the imported file has in place of the truth. */
  slip?: Slip
}

type Slip = Partial<Pick<Resident, 'nik' | 'nama_lengkap' | 'jenis_kelamin' | 'nama_ibu_kandung'>>

export interface Family {
  no_kk: string
  kode_desa: string
  alamat: string
  desil: number | null
  /** Besides health insurance, which all have. */
  aid: readonly string[]
  /** The head first. */
  members: Resident[]
}

const FAMILIES_A_VILLAGE = 300
/** Shares of the listed families. Whoever has PKH has Sembako too. */
const AIDED = { BPNT: 0.5, PKH: 0.28 }
/** The generator's own numbers stay below this serial. */
const LAST_SERIAL = 5000
const DISTRICT = DESA.slice(0, 6)

/** Generated families without faults, in as many villages as `listed` of them fill. */
export function createFamilies(random: Random, keluarga: number, listed: number): Family[] {
  const issuer = new Issuer(LAST_SERIAL)
  const wilayah = loadWilayah()
  const villages = wilayah
    .children(HOME)
    .flatMap(({ kode }) => wilayah.children(kode))
    .slice(0, Math.ceil(listed / FAMILIES_A_VILLAGE))
  const generated = generatePopulation({ kode_kabkota: HOME, keluarga, seed: random.int(2 ** 30) })
  return Array.from(generated, (family): Family => {
    const rank = random.next()
    return {
      no_kk: family.no_kk ?? issuer.noKk(DISTRICT, '2020-01-01'),
      kode_desa: random.pick(villages).kode,
      alamat: `Kampung Sawah ${random.range(1, 200)}`,
      desil: family.desil.desil === null ? null : 1 + Math.floor(rank * 4),
      aid: Object.entries(AIDED).flatMap(([program, share]) => (rank < share ? program : [])),
      members: listMembers(family, issuer),
    }
  })
}

function listMembers({ anggota, kebenaran }: SyntheticKeluarga, issuer: Issuer): Resident[] {
  return anggota.map((one, at) => {
    const { nik, nama_lengkap, tanggal_lahir, duplikat_dari } = kebenaran[at] ?? assert.fail('no truth')
    const jenis_kelamin = one.jenis_kelamin ?? 'P'
    // the generator's own duplicates become other people, so that the file has only the planted ones
    const born = duplikat_dari ? addDays(tanggal_lahir, -400) : tanggal_lahir
    return {
      nik: nik && !duplikat_dari ? nik : issuer.nik(DISTRICT, born, jenis_kelamin),
      nama_lengkap,
      tanggal_lahir: born,
      jenis_kelamin,
      nama_ibu_kandung: (!duplikat_dari && one.nama_ibu_kandung) || 'Karsih',
      hubungan_keluarga: one.hubungan_keluarga,
    }
  })
}

const FAULTS: readonly ((one: Resident) => Slip)[] = [
  () => ({ nama_ibu_kandung: '-' }),
  ({ nik }) => ({ nik: nik.slice(0, -1) }),
  ({ nama_lengkap }) => ({ nama_lengkap: `${nama_lengkap} 2` }),
  ({ jenis_kelamin }) => ({ jenis_kelamin: jenis_kelamin === 'L' ? 'P' : 'L' }),
]

/** Gives the file its faults. A duplicate stands on another family's card, every second one without a NIK. */
export function plantSlips(random: Random, families: readonly Family[]): void {
  const people = families.flatMap(({ members }) => members)
  const total = people.length
  const draw = (share: number): Resident[] =>
    Array.from({ length: Math.round(total * share) }).flatMap(() =>
      people.splice(random.int(people.length), 1),
    )
  for (const one of draw(IMPORTED.faulty)) one.slip = random.pick(FAULTS)(one)
  for (const one of draw(IMPORTED.withoutNik)) one.slip = { nik: '' }
  for (const [at, one] of draw(IMPORTED.duplicates).entries()) {
    one.slip = {}
    const host = random.pick(families.filter(({ members }) => !members.includes(one)))
    host.members.push({ ...one, hubungan_keluarga: HUBUNGAN.famili_lain, slip: at % 2 ? { nik: '' } : {} })
  }
}

export function formatRegister(families: readonly Family[], hasRtRw = false): string {
  const rows = families.flatMap(({ members, aid, ...family }, at) =>
    members.map(({ slip, ...one }) => ({
      ...family,
      ...one,
      ...slip,
      bpnt: aid.includes('BPNT') ? 'ya' : '',
      pkh: aid.includes('PKH') ? 'ya' : '',
      pbi: 'ya',
      ...(hasRtRw && { rt: 1 + (at % 9), rw: 1 + (at % 4) }),
    })),
  )
  return formatTable(rows)
}

export function formatTable(rows: readonly Readonly<Record<string, string | number | null>>[]): string {
  const columns = Object.keys(rows[0] ?? {})
  return [columns, ...rows.map((row) => columns.map((name) => String(row[name] ?? '')))].map(csvLine).join('')
}
