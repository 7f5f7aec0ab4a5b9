import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { type AidList, findAidLists } from '../../core/kepesertaan/aid-lists.ts'
import { findReceives, type Receives } from '../../core/kepesertaan/receives.ts'
import { type Rank, tellDesil } from '../../core/penduduk/desil.ts'
import { findDeciles } from '../../core/penduduk/ubahan/uploads.ts'
import { DESIL_REQUEST } from './requests.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'
import type { Section } from '../../core/perkara/look.ts'
import { UNTYPED_SHEET } from './record-typing.ts'
import { isDtsenRanking } from '../../core/penduduk/listed-since.ts'

interface TypedUsulan {
  perkara_id: string
  individu_id: string
  keluarga_id: string | null
  kode_desa: string
  program: string | null
  diketik_pada: string
}

type DatedRank = Rank & { tanggal: string }

/** For each of these proposals that was typed into SIKS-NG: when, and what the later lists say that the head has confirmed. */
export async function describeTypedUsulan(
  act: Act,
  cases: readonly { perkara_id: string; status: string }[],
): Promise<ReadonlyMap<string, string>> {
  const rows = await findTyped(act, cases)
  if (!rows[0]) return new Map()
  const kode_kabkota = rows[0].kode_desa.slice(0, 4)
  const families = rows.flatMap(({ keluarga_id }) => (keluarga_id ? { keluarga_id } : []))
  const deciles = await findDeciles(act, kode_kabkota, families)
  const receives = await findReceives(act, {
    kode_kabkota,
    individuIds: rows.map((row) => row.individu_id),
    keluargaIds: families.map((one) => one.keluarga_id),
  })
  const lists = await findAidLists(
    act,
    rows[0].kode_desa,
    rows.flatMap(({ program }) => program ?? []),
  )
  return new Map(
    rows.map((row) => {
      const ranks =
        deciles.get(row.keluarga_id ?? '')?.filter((one) => !one.isOpen && isDtsenRanking(one)) ?? []
      const later = [
        ...(row.program === DESIL_REQUEST ? [] : formatLaterAid(row, receives, lists)),
        ...(row.program === DESIL_REQUEST || row.program === null ? formatLaterRank(row, ranks) : []),
      ]
      const typed = say('register_desa.diketik', { hari: formatTanggal(row.diketik_pada) })
      return [row.perkara_id, `${typed} ${later.join(' ') || say('register_desa.hasil.belum')}`]
    }),
  )
}

/** For a proposal that waits to be typed: the way to the file. */
export function lookTyping(act: Act, { status }: { status: string }): Section[] {
  if (!isVillageRegister(act) || status !== 'daftar_akhir') return []
  return [
    {
      title: say('status.daftar_akhir'),
      rows: [[{ text: say('permintaan_desa.unduh'), href: UNTYPED_SHEET }]],
    },
  ]
}

async function findTyped(
  { tx }: Act,
  cases: readonly { perkara_id: string; status: string }[],
): Promise<TypedUsulan[]> {
  const ids = cases.flatMap(({ perkara_id, status }) => (status === 'diketik' ? perkara_id : []))
  if (ids.length === 0) return []
  const { rows } = await sql<TypedUsulan>`
    select p.perkara_id, p.individu_id, p.kode_desa, a.keluarga_id, u.program, u.diketik_pada
    from perkara p join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    left join anggota_keluarga a on a.individu_id = p.individu_id and a.kode_kabkota = p.kode_kabkota and a.sampai is null
    where p.perkara_id = any (${ids}::uuid[]) and ${inRegency(tx, 'p')}`.execute(tx)
  return rows
}

/** Only a list of the programme that was asked for answers a request. Any list shows that somebody is in DTSEN. */
function formatLaterAid(
  row: TypedUsulan,
  receives: readonly Receives[],
  lists: readonly AidList[],
): string[] {
  const { program, diketik_pada } = row
  const named = receives
    .filter(
      (one) => one.status === 'ikut' && one.sumber === 'impor' && one.program === (program ?? one.program),
    )
    .filter((one) => [row.individu_id, row.keluarga_id].includes(one.individu_id ?? one.keluarga_id))
    .map((one) => ({ program: one.program, tanggal: one.tanggal_sumber ?? '' }))
    .find(({ tanggal }) => tanggal > diketik_pada)
  const since = named?.tanggal ?? diketik_pada
  const lacking = lists.findLast((one) => one.program === program && one.tanggal > since)
  const format = (hal: string, list?: Omit<AidList, 'kode_wilayah'>): string[] =>
    list
      ? [
          say('register_desa.hasil.penerima', {
            hal,
            program: list.program,
            hari: formatTanggal(list.tanggal),
          }),
        ]
      : []
  return [...format('ada', named), ...format('tidak', lacking)]
}

/** `ranks`: the newest first. */
function formatLaterRank({ diketik_pada }: TypedUsulan, ranks: readonly DatedRank[]): string[] {
  const [newest] = ranks
  if (!newest || newest.tanggal <= diketik_pada) return []
  const before = ranks.find(({ tanggal }) => tanggal <= diketik_pada)
  const [desil, semula] = [tellDesil(newest), before ? tellDesil(before) : '']
  const hal = desil === '' ? 'tanpa' : semula === '' ? 'baru' : desil === semula ? 'tetap' : 'berubah'
  return [say('register_desa.hasil.desil', { hal, desil, semula, hari: formatTanggal(newest.tanggal) })]
}
