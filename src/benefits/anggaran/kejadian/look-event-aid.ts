import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { sumBy } from '../../../platform/lib/sum.ts'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { todayOf } from '../../../core/periode/local-day.ts'
import type { Cell, LookAbout, Section } from '../../../core/perkara/look.ts'
import { isUuidText } from '../../../core/perkara/read-input.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { readKejadian } from '../../../intake/kejadian/details.ts'
import { URGENT_NEEDS } from '../../../intake/kejadian/emergency.ts'
import { type NeedyEvacuee, readEventNeeds } from '../../../intake/kejadian/export-needs.ts'
import type { Evacuee, EventFamily } from '../../../intake/kejadian/event-families.ts'
import { formatRupiah, openBook, reconcile, schemeOf } from '../../pembayaran/public.ts'
import { programAddress } from '../../program/public.ts'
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
type Progress = 'diterima' | 'ditetapkan' | 'menunggu' | 'ragu'

const PROGRESS: readonly Progress[] = ['diterima', 'ditetapkan', 'menunggu', 'ragu']

/** Who is listed, helped and waiting, and what they need, around the form that gives them aid. */
export const aboutEventAid: LookAbout = async (act, typed) => {
  const kejadian_id = String(typed['kejadian_id'])
  const event = isUuidText(kejadian_id)
    ? (await readKejadian(act, [kejadian_id])).get(kejadian_id)
    : undefined
  if (!event || !['verifikator', 'kepala_opd'].includes(act.actor.peran)) return null
  const all = await readAidedFamilies(act, kejadian_id, event.kode_kabkota)
  const shown = all.filter((one) => isShownFamily(act, one))
  const programs = (await listOwn(act)).filter(
    ({ mendadak, mulai }) => mendadak && mulai >= todayOf(act).slice(0, 4),
  )
  const progressOf = await findProgress(act, shown)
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
      : [lookProgress(shown, progressOf), await lookNeeds(act, kejadian_id, shown, progressOf)],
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
  const orang = sumBy(due, ({ members }) => members.length)
  const rupiah = formatRupiah(request.nilai_bantuan * (request.dihitung_per === 'orang' ? orang : due.length))
  const rows = [
    [say('kejadian_id'), nama],
    [say('kejadian_bantuan.judul'), say('kejadian_bantuan.diminta', { keluarga: due.length, orang, rupiah })],
  ]
  return { title: nama, rows }
}

/** Returns a function that says how far each of these families is. Aid counts as received once nothing of it is outstanding. */
async function findProgress(
  act: Act,
  families: readonly AidedFamily[],
): Promise<(one: AidedFamily) => Progress> {
  const grants = Map.groupBy(
    families.flatMap((one) => one.grants),
    ({ anggaran_id }) => anggaran_id,
  )
  const paid = new Set<string>()
  for (const anggaran of (await listOwn(act)).filter(({ anggaran_id }) => grants.has(anggaran_id))) {
    const ids = new Set(grants.get(anggaran.anggaran_id)?.map((one) => one.nama_id))
    const names = (await getState(act, anggaran)).signed
      .flatMap((sk) => sk.names)
      .filter(({ nama_id }) => ids.has(nama_id))
    for (const [tahap, own] of Map.groupBy(names, ({ mulai_tahap }) => mulai_tahap)) {
      const book = await openBook(act, schemeOf(anggaran), listRounds(anggaran)[tahap - 1] ?? [])
      const lines = await reconcile(act, book, [...new Set(own.map((one) => one.individu_id))])
      const holders = new Set(
        lines.flatMap((line) => (line.paid > 0 && line.outstanding === 0 ? line.holder_id : [])),
      )
      for (const { nama_id, individu_id } of own) if (holders.has(individu_id)) paid.add(nama_id)
    }
  }
  return ({ grants: own, twin }) => {
    if (own.length === 0) return twin ? 'ragu' : 'menunggu'
    return own.every(({ nama_id }) => paid.has(nama_id)) ? 'diterima' : 'ditetapkan'
  }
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
      ...PROGRESS.map((state) =>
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
      String(family.members.length),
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
