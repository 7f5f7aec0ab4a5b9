import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { type Anggaran, listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import type { Cell, LookAbout, Section } from '../../../core/perkara/look.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { readKejadian } from '../../../intake/kejadian/details.ts'
import { URGENT_NEEDS } from '../../../intake/kejadian/emergency.ts'
import { type NeedyEvacuee, readEventNeeds } from '../../../intake/kejadian/export-needs.ts'
import { type Evacuee, type EventFamily, listLiving } from '../../../intake/kejadian/event-families.ts'
import { formatRupiah, openBook, reconcile, schemeOf } from '../../pembayaran/public.ts'
import { programAddress } from '../../program/public.ts'
import { formatHandOut } from '../divide-lines.ts'
import { getState, listOwn } from '../own-anggaran.ts'
import { actAddress } from '../say-anggaran.ts'
import {
  type AidBatch,
  type AidedFamily,
  isDueForAid,
  isShownFamily,
  readAidedFamilies,
} from './event-grants.ts'
import type { GrantedFamily } from './grant-kejadian.ts'

/** How far a family's emergency aid is. `ragu`: it may be listed twice, and waits for the officers' word. */
type Progress = 'diterima' | 'ditetapkan' | 'menunggu' | 'ragu' | 'meninggal'

const PROGRESS: readonly Progress[] = ['diterima', 'ditetapkan', 'menunggu', 'ragu', 'meninggal']

/** Who is listed, helped and waiting, and what they need, around the form that gives them aid. */
export const aboutEventAid: LookAbout = async (act, typed) => {
  const kejadian_id = String(typed['kejadian_id'])
  const event = isUuidText(kejadian_id)
    ? (await readKejadian(act, [kejadian_id])).get(kejadian_id)
    : undefined
  if (!event || !['verifikator', 'kepala_opd'].includes(act.actor.peran)) return null
  const all = await readAidedFamilies(act, kejadian_id, event.kode_kabkota)
  const shown = all.filter((one) => isShownFamily(act, one))
  const own = await listOwn(act)
  const programs = own.filter(({ mendadak, mulai }) => mendadak && mulai >= todayOf(act).slice(0, 4))
  const paid = await findPaid(act, shown)
  const progressOf = (one: AidedFamily): Progress => judgeProgress(one, paid)
  const doubted = shown.filter((one) => progressOf(one) === 'ragu')
  await recordOpened(
    act,
    doubted.flatMap((one) => [...one.members, ...(one.twin?.members ?? [])]),
  )
  const terdata_sampai =
    (typeof typed['terdata_sampai'] === 'string' && typed['terdata_sampai']) || act.now.toISOString()
  return {
    title: event.nama,
    sections: isRequest(typed)
      ? [lookRequest(event.nama, shown, typed)]
      : [
          lookProgress(shown, progressOf),
          ...lookHandOuts(shown, paid, own),
          ...(await lookDead(act, shown)),
          await lookNeeds(act, kejadian_id, shown, progressOf),
        ],
    beside: [],
    links: [
      ...programs
        .filter(({ anggaran_id }) =>
          all.some(({ grants }) => grants.some((one) => one.anggaran_id === anggaran_id)),
        )
        .map(({ program, nama }) => ({
          href: programAddress(program),
          text: say('kejadian_bantuan.serahkan', { nama }),
        })),
      { href: actAddress('createMendadak', {}), text: say('createMendadak') },
    ],
    presets: [],
    values: {
      dihitung_per: 'keluarga',
      pembagian_ke: '1',
      ...(programs.length === 1 && { anggaran_id: programs[0]?.anggaran_id ?? '' }),
    },
    back: { href: `/petugas/kasus/${kejadian_id}`, text: event.nama },
    chosen: {
      kejadian_id,
      terdata_sampai,
      ...(doubted.length === 0 && !typed['beri_juga'] && { beri_juga: '' }),
    },
    choices: {
      anggaran_id: programs.map(({ anggaran_id: value, nama }) => ({ value, text: nama })),
      beri_juga: doubted.map((one) => ({
        value: one.members[0].listings[0]?.perkara_id ?? '',
        text: say('kejadian_bantuan.kembar', { nama: formatNames(one), lain: formatNames(one.twin ?? one) }),
      })),
    },
  }
}

type AidRequest = AidBatch & { nilai_bantuan: number; dihitung_per: string }

/** A form has texts, and a stored request numbers. */
function isRequest(typed: object): typed is AidRequest {
  return 'nilai_bantuan' in typed && typeof typed.nilai_bantuan === 'number'
}

/** What the second officer reads before the names. */
function lookRequest(nama: string, families: readonly AidedFamily[], request: AidRequest): Section {
  const due = families.filter((one) => isDueForAid(one, request))
  const orang = sumBy(due, (one) => listLiving(one).length)
  const rupiah = formatRupiah(request.nilai_bantuan * (request.dihitung_per === 'orang' ? orang : due.length))
  const rows = [
    [say('kejadian_id'), nama],
    [say('kejadian_bantuan.judul'), say('kejadian_bantuan.diminta', { keluarga: due.length, orang, rupiah })],
  ]
  return { title: nama, rows }
}

/** By row of a decree, the rupiah that these families have received. */
async function findPaid(act: Act, families: readonly AidedFamily[]): Promise<Map<string, number>> {
  const grants = Map.groupBy(
    families.flatMap((one) => one.grants),
    ({ anggaran_id }) => anggaran_id,
  )
  const paid = new Map<string, number>()
  for (const anggaran of (await listOwn(act)).filter(({ anggaran_id }) => grants.has(anggaran_id))) {
    const ids = new Set(grants.get(anggaran.anggaran_id)?.map((one) => one.nama_id))
    const all = (await getState(act, anggaran)).signed.flatMap((sk) => sk.names)
    const names = all.filter(({ nama_id }) => ids.has(nama_id))
    const amended = new Set(all.flatMap(({ nama_id, ganti_id }) => (ganti_id ? nama_id : [])))
    for (const [tahap, own] of Map.groupBy(names, ({ mulai_tahap }) => mulai_tahap)) {
      const book = await openBook(act, schemeOf(anggaran), listRounds(anggaran)[tahap - 1] ?? [])
      const lines = await reconcile(act, book, [...new Set(own.map((one) => one.individu_id))])
      const rowsOf = Map.groupBy(own, ({ individu_id }) => individu_id)
      for (const { holder_id, handOuts = [] } of lines) {
        for (const one of handOuts) paid.set(one.nama_id, one.paid)
        // an amendment is the first of its line, and stands for the rows that it has replaced
        const replaced = rowsOf.get(holder_id)?.findLast(({ nama_id }) => !paid.has(nama_id))
        if (replaced && handOuts[0] && amended.has(handOuts[0].nama_id))
          paid.set(replaced.nama_id, handOuts[0].paid)
      }
    }
  }
  return paid
}

function judgeProgress({ grants, twin, members }: AidedFamily, paid: ReadonlyMap<string, number>): Progress {
  if (grants.some(({ nama_id }) => paid.get(nama_id))) return 'diterima'
  if (members[0].isDead) return 'meninggal'
  if (grants.length > 0) return 'ditetapkan'
  return twin ? 'ragu' : 'menunggu'
}

/** A row for each hand-out, once there are several. */
function lookHandOuts(
  families: readonly AidedFamily[],
  paid: ReadonlyMap<string, number>,
  programs: readonly Anggaran[],
): Section[] {
  const grants = [...new Map(families.flatMap((one) => one.grants).map((one) => [one.nama_id, one])).values()]
  const rows = programs.flatMap(({ anggaran_id, nama }) => {
    const own = grants
      .filter((one) => one.anggaran_id === anggaran_id)
      .toSorted((a, b) => a.pembagian - b.pembagian)
    return [...Map.groupBy(own, ({ pembagian }) => pembagian)].map(([pembagian_ke, granted]) => {
      const sums = granted.map(({ nama_id }) => paid.get(nama_id) ?? 0).filter((sum) => sum > 0)
      const rupiah = formatRupiah(sumBy(sums, (sum) => sum))
      return [formatHandOut({ nama, pembagian_ke }), String(granted.length), String(sums.length), rupiah]
    })
  })
  const columns = [
    say('salur.pembagian_mana'),
    say('kejadian_bantuan.keluarga'),
    say('kejadian_bantuan.diterima'),
    say('tabel.kolom.jumlah'),
  ]
  return rows.length > 1 ? [{ title: say('kejadian_bantuan.tiap_pembagian'), columns, rows }] : []
}

/** Somebody has to find out whether the register or the list is wrong, or she has died since. */
async function lookDead(act: Act, families: readonly EventFamily[]): Promise<Section[]> {
  const dead = families.flatMap(({ members }) => members.filter(({ isDead }) => isDead))
  if (dead.length === 0) return []
  await recordOpened(act, dead)
  const rows = dead.map(({ individu_id, fakta }): Cell[] => [
    { text: shownName(fakta), href: `/petugas/individu/${individu_id}` },
    say('kejadian_bantuan.meninggal_langkah'),
  ])
  const columns = [say('tabel.kolom.nama'), say('kejadian_bantuan.langkah')]
  return [{ title: say('kejadian_bantuan.meninggal_periksa'), columns, rows }]
}

function lookProgress(families: readonly AidedFamily[], progressOf: (one: AidedFamily) => Progress): Section {
  const count = (label: string, some: readonly EventFamily[]): string[] => [
    label,
    String(some.length),
    String(sumBy(some, ({ members }) => members.length)),
  ]
  return {
    title: say('kejadian_bantuan.judul'),
    columns: [say('label.keadaan'), say('kejadian_bantuan.keluarga'), say('lihat_kejadian.orang')],
    rows: [
      count(say('kejadian_bantuan.terdata'), families),
      ...PROGRESS.filter(
        (state) => state !== 'meninggal' || families.some((one) => progressOf(one) === state),
      ).map((state) =>
        count(
          say(`kejadian_bantuan.${state}`),
          families.filter((one) => progressOf(one) === state),
        ),
      ),
    ],
  }
}

async function lookNeeds(
  act: Act,
  kejadian_id: string,
  families: readonly AidedFamily[],
  progressOf: (one: AidedFamily) => Progress,
): Promise<Section> {
  const people = await readEventNeeds(act, families)
  const helped = new Set<EventFamily>(families.filter((one) => progressOf(one) === 'diterima'))
  const count = (label: string, has: (one: NeedyEvacuee) => unknown): string[] => {
    const own = people.filter(has)
    return [label, String(own.length), String(own.filter(({ family }) => !helped.has(family)).length)]
  }
  return {
    title: say('kebutuhan_mendesak'),
    columns: [
      say('kejadian_bantuan.disebut'),
      say('lihat_kejadian.orang'),
      say('kejadian_bantuan.belum_menerima'),
    ],
    rows: [
      ...URGENT_NEEDS.map((need) =>
        count(say(`kebutuhan_mendesak.${need}`), (one) => one.emergency.mendesak?.includes(need)),
      ),
      count(say('kejadian_bantuan.akomodasi'), ({ akomodasi }) => akomodasi.needs.length),
      count(say('kejadian_bantuan.rusak_berat'), ({ emergency }) => emergency.kerusakan === 'berat'),
    ],
    next: {
      href: `/petugas/pendataan/${kejadian_id}/kebutuhan.pdf`,
      text: say('kejadian_bantuan.lembar_kebutuhan'),
    },
  }
}

/** The names of a batch, for both of its officers. */
export async function lookEventBatch(act: Act, granted: readonly GrantedFamily[]): Promise<Section[]> {
  await recordOpened(
    act,
    granted.map(({ family }) => family.members[0]),
  )
  const wilayah = loadWilayah()
  const rupiah = formatRupiah(sumBy(granted, ({ nilai }) => nilai))
  const nameOf = ({ family }: GrantedFamily): string => shownName(family.members[0].fakta)
  const sorted = granted.toSorted((a, b) => nameOf(a).localeCompare(nameOf(b), 'id'))
  const rows = sorted.map(({ family, nilai }): Cell[] => {
    const [{ fakta, isSealed }] = family.members
    const tag = isSealed ? say('kejadian_bantuan.dilindungi') : family.twin && say('kejadian_bantuan.ragu')
    return [
      { text: shownName(fakta), ...(tag && { tag, tone: 'warn' }) },
      isSealed ? '' : wilayah.nama(fakta.kode_desa),
      String(listLiving(family).length),
      formatRupiah(nilai),
    ]
  })
  const columns = [
    say('tabel.kolom.nama'),
    say('label.desa'),
    say('lihat_kejadian.orang'),
    say('tabel.kolom.jumlah'),
  ]
  return [{ title: say('kejadian_bantuan.daftar', { jumlah: granted.length, rupiah }), columns, rows }]
}

function formatNames({ members }: EventFamily): string {
  return members.map(({ fakta }) => shownName(fakta)).join(', ')
}

async function recordOpened(act: Act, people: readonly Evacuee[]): Promise<void> {
  await recordAuditBulk(
    act,
    [...new Set(people)].map(({ individu_id, fakta }) => ({
      jenis: 'individu.open',
      kode_kabkota: fakta.kode_desa.slice(0, 4),
      subject_id: individu_id,
      isi: { keperluan: 'penyaluran' satisfies Keperluan },
    })),
  )
}
