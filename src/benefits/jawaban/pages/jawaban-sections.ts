import { formatAngka } from '../../../platform/lib/words/format.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { EFEK, type Efek, isEfek } from '../efek.ts'
import { countStops, type Jawaban, pageOfJawaban, type Summary } from '../jawaban.ts'
import { readButir, type StoredButir } from '../jawaban-store.ts'
import { namePeople } from '../look-jawaban.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import type { WilayahList } from '../../../core/wilayah/wilayah.ts'

/** Rows of each effect on the first page, and on the pages of one effect. */
const FIRST_ROWS = 10
const PAGE_ROWS = 50
const ALWAYS: readonly Efek[] = ['masuk', 'berhenti', 'hilang', 'desil', 'perkara']

const tellCount = (count = 0) => formatAngka('id', count)

/** What the officers must know first: warnings, the counts, who leaves by group, and how the file was read. */
export function lookSummary(jawaban: Jawaban, wilayah: WilayahList): Section[] {
  const { ringkasan, cakupan } = jawaban
  if (!ringkasan) return []
  const { jumlah, rentan, baris, dibaca, tidak_dibaca, rincian } = ringkasan
  const warnings = tellWarnings(jawaban, ringkasan, wilayah)
  const counted = effectsOf(ringkasan, cakupan === 'satu' ? [] : ALWAYS).map((efek) => [
    EFEK[efek],
    tellCount(jumlah[efek]),
  ])
  const groups = Object.entries(rentan).map(([group, count]) => [
    say(`jawaban.rentan.${group}`),
    tellCount(count),
  ])
  const read = [
    [say('jawaban.baris'), rincian?.join(' ') ?? tellCount(baris)],
    [say('jawaban.dibaca'), dibaca.join(', ')],
    [say('jawaban.tidak_dibaca'), tidak_dibaca.join(', ') || '-'],
  ]
  return [
    { title: say('jawaban.perhatikan'), rows: warnings },
    { title: say('jawaban.akibat'), rows: counted.length > 0 ? counted : [[say('jawaban.tanpa_akibat')]] },
    {
      title: say('jawaban.rentan', { jumlah: countStops(jawaban) }),
      rows: countStops(jawaban) > 0 ? groups : [],
    },
    { title: say('jawaban.berkas'), rows: cakupan === 'satu' ? [] : read },
  ].filter(({ rows }) => rows.length > 0)
}

function tellWarnings(
  { cakupan }: Jawaban,
  { lembar, jumlah, peringatan }: Summary,
  wilayah: WilayahList,
): Cell[][] {
  const held = cakupan === 'lengkap' ? ` ${say('jawaban.tertahan')}` : ''
  const unread = [
    ...(lembar.length > 0 ? [say('jawaban.lembar', { lembar: lembar.join(', ') }) + held] : []),
    ...(jumlah.tak_jelas ? [say('jawaban.tak_jelas') + held] : []),
    ...(jumlah.lama ? [say('jawaban.lama')] : []),
  ]
  return [
    ...unread.map((text): Cell[] => [{ text: '', tag: say('jawaban.periksa'), tone: 'warn' }, text]),
    ...peringatan.map(({ sebab, kode_wilayah, keluar, penerima }): Cell[] => [
      { text: '', tag: say('jawaban.tegaskan'), tone: 'bad' },
      say(`jawaban.${sebab}`, { tempat: wilayah.nama(kode_wilayah), keluar, penerima }),
    ]),
  ]
}

function effectsOf({ jumlah }: Summary, always: readonly Efek[] = []): Efek[] {
  return Object.keys(EFEK)
    .filter(isEfek)
    .filter((efek) => jumlah[efek] !== undefined || always.includes(efek))
}

/** The first differences of each effect, or a page of those of one effect. */
export async function lookDifferences(
  act: Act,
  jawaban: Jawaban,
  asked: { efek?: string; sesudah?: number },
): Promise<Section[]> {
  const { ringkasan } = jawaban
  if (!ringkasan) return []
  const most = asked.efek === undefined ? FIRST_ROWS : PAGE_ROWS
  const lists: { efek: Efek; list: StoredButir[] }[] = []
  for (const efek of effectsOf(ringkasan).filter((one) => (asked.efek ?? one) === one))
    lists.push({
      efek,
      list: await readButir(act, jawaban, { efek, after: asked.sesudah ?? 0, most: most + 1 }),
    })
  const nameOf = await namePeople(
    act,
    lists.flatMap(({ list }) => list.slice(0, most)),
  )
  return lists.map(({ efek, list }): Section => {
    const section = {
      title: `${EFEK[efek]} (${tellCount(ringkasan.jumlah[efek])})`,
      columns: ['orang', 'desa', 'baris', 'keterangan'].map((name) => say(`jawaban.kolom.${name}`)),
      rows: list.slice(0, most).map((one) => [...nameOf(one), String(one.baris ?? ''), tellMore(one)]),
    }
    const href = `${pageOfJawaban(jawaban)}?efek=${efek}&sesudah=${list[most - 1]?.nomor}`
    return list.length > most ? { ...section, next: { href, text: say('jawaban.berikutnya') } } : section
  })
}

function tellMore({ efek, semula, menjadi, kata }: StoredButir): string {
  if (efek === 'perkara') return [say(`status.${menjadi}`), kata].filter(Boolean).join(': ')
  if (menjadi !== null) return say('jawaban.desil', { semula: semula ?? '-', menjadi })
  return kata ?? (efek === 'hilang' || efek === 'berhenti' ? say('jawaban.tanpa_alasan') : '')
}
