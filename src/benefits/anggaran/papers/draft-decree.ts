import { blank, type Phrase, phrase } from '../../../platform/lib/formats/docx/phrase.ts'
import { say, showIn } from '../../../platform/lib/language.ts'
import { kodeOf } from '../../../platform/lib/uuid.ts'
import { formatMonths, formatTanggal } from '../../../platform/lib/words/format.ts'
import { spellCount, spellRupiah } from '../../../platform/lib/words/spell-number.ts'
import {
  citeAnnex,
  type Cited,
  citeDecrees,
  type Decree,
  PROPOSING_LETTER,
  type Provision,
  UNNAMED,
} from '../../../core/export/decree/decree.ts'
import { listLaws } from '../../../core/export/decree/laws.ts'
import { type Anggaran, listRounds } from '../../../core/kepesertaan/anggaran.ts'
import type { Keputusan, Nama } from '../../../core/kepesertaan/keputusan.ts'
import { hasMeeting, namesVillageFund } from '../say-anggaran.ts'
import { type Annex, type Change, changeOf } from './read-annex.ts'

const UNRECORDED: Cited = { nomor: null, tanggal: null }

/** The words of a programme's decree. They name nobody. */
export function draftDecree(annex: Annex): Decree {
  const { anggaran, issuer, sk } = annex
  const { nama, mulai, sumber_dana, kode_desa } = anggaran
  const tahun = mulai.slice(0, 4)
  const amends = findAmended(annex)
  const cost = `Biaya bantuan ini dibebankan pada ${sumber_dana}, dengan pagu tahun anggaran ${tahun} sebesar ${spellRupiah(sk.pagu)}.`
  return {
    ...cite(sk),
    issuer,
    bantuan: nama.includes(tahun) ? nama : `${nama} Tahun Anggaran ${tahun}`,
    kode: kodeOf(sk.sidik),
    amends,
    mengingat: listLaws(issuer, tahun, namesVillageFund(anggaran)),
    memperhatikan: listNoted(annex),
    rulings: [
      ...(amends ? listAmending(annex, amends.originals) : listGranting(annex)),
      ...(kode_desa ? [] : [UNNAMED]),
      { text: cost },
    ],
  }
}

/** An unplanned aid is stored with the number of its request and the day of its approval, which are no decree's. */
function cite({ keperluan, nomor, tanggal }: Keputusan): Cited {
  return keperluan === null ? { nomor, tanggal } : UNRECORDED
}

/** Each unplanned aid stands alone, so a change of it amends no other. */
function findAmended(annex: Annex): Decree['amends'] {
  const [first, ...since] = annex.earlier
  if (!first || annex.sk.keperluan !== null) return null
  if (!annex.anggaran.mendadak) return { originals: [first], since }
  const originals = findTouched(annex).map(cite)
  return { originals: originals.length > 0 ? originals : [UNRECORDED], since: [] }
}

/** The earlier decrees whose unplanned aid this one changes, for people who may be named. */
function findTouched({ earlier, entries, payees }: Annex): Keputusan[] {
  const changed = entries.flatMap(({ old }) => (old && payees.has(old.nama_id) ? old : []))
  const isChanged = ({ individu_id, mulai_tahap }: Nama): boolean =>
    changed.some((old) => old.individu_id === individu_id && old.mulai_tahap === mulai_tahap)
  return earlier.filter(({ names }) => names.some(isChanged))
}

function listNoted(annex: Annex): Phrase[] {
  const { anggaran, issuer, sk, payees } = annex
  if (hasMeeting(anggaran))
    return [phrase`Berita Acara Musyawarah ${issuer.wilayah} tanggal ${formatMeetingDate(sk)}`]
  // a request's number and purpose would lead to a sealed person
  const own = sk.names.every(({ nama_id }) => payees.has(nama_id)) ? [sk] : []
  const requests = (anggaran.mendadak ? [...findTouched(annex), ...own] : []).flatMap(
    ({ nomor, keperluan }) => {
      const purpose = keperluan && showIn('id', () => say(`guna_bantuan.${keperluan}`))
      return purpose ? `Permohonan bantuan nomor ${nomor} (${purpose.toLowerCase()})` : []
    },
  )
  return requests.length > 0 ? requests : [PROPOSING_LETTER]
}

export function formatMeetingDate({ tanggal_musyawarah }: Keputusan): Phrase {
  return tanggal_musyawarah ? formatTanggal('id', tanggal_musyawarah) : blank('tanggal musyawarah')
}

function listGranting(annex: Annex): Provision[] {
  const { anggaran, issuer, sk, total } = annex
  const payout = `${issuer.pelaksana} menyalurkan bantuan ${formatWay(anggaran)}, dan mempertanggungjawabkannya sesuai dengan ketentuan peraturan perundang-undangan.`
  // when no recipient may be named, "0 orang" would be untrue
  if (annex.entries.length === 0)
    return [
      { text: `Menetapkan penerima ${anggaran.nama} menurut daftar berkode ${kodeOf(sk.sidik)}.` },
      { text: payout },
    ]
  return [
    `Menetapkan ${countRecipients(annex)} sebagai penerima ${anggaran.nama}, sebagaimana tercantum dalam ${citeAnnex(kodeOf(sk.sidik))}.`,
    `Penerima sebagaimana dimaksud dalam Diktum KESATU mendapat ${formatAid(annex)}.`,
    `Nilai bantuan bagi seluruh penerima dalam Lampiran berjumlah ${spellRupiah(total)}.`,
    payout,
  ].map((text) => ({ text }))
}

export function countRecipients({ anggaran, entries }: Annex): string {
  return `${spellCount(entries.length)} ${anggaran.unit === 'keluarga' ? 'keluarga' : 'orang'}`
}

/** What each recipient of a first decree gets, and when. */
export function formatAid({ anggaran, sk, entries, total }: Annex): string {
  const { mendadak, barang, jumlah_tahap } = anggaran
  if (mendadak) return 'bantuan berupa uang, satu kali, sebesar yang tercantum dalam Lampiran'
  const form = barang ? `${barang} senilai` : 'uang sebesar'
  const rounds =
    jumlah_tahap === 1 ? ', satu kali,' : ` setiap tahap, dalam ${spellCount(jumlah_tahap)} tahap`
  const months = formatMonths('id', listRounds(anggaran).flat()).replace('–', ' sampai dengan ')
  const isEven =
    entries.every(({ nama }) => (nama.nilai ?? sk.nilai) === sk.nilai) &&
    total === entries.length * jumlah_tahap * sk.nilai
  const unless = isEven ? '' : ', kecuali bila Lampiran menyebut besaran atau tahap lain'
  return `bantuan berupa ${form} ${spellRupiah(sk.nilai)}${rounds} untuk bulan ${months}${unless}`
}

function formatWay({ barang, lewat }: Anggaran): string {
  if (barang) return 'barang itu kepada penerima dengan tanda terima'
  return lewat === 'bank'
    ? 'melalui transfer ke rekening penerima, atau secara tunai dengan tanda terima bagi yang belum memiliki rekening atau NIK'
    : 'secara tunai dengan tanda terima'
}

function listAmending(annex: Annex, originals: readonly Cited[]): Provision[] {
  const { anggaran, issuer, sk, entries, total } = annex
  const items = listChanges(annex)
  const amended = citeDecrees(issuer, originals)
  const attached = citeAnnex(kodeOf(sk.sidik))
  const worth = total > 0 ? `, dengan bantuan bagi mereka senilai ${spellRupiah(total)}` : ''
  const listed =
    entries.length > 0
      ? `Perubahan penerima dan masa berlakunya dirinci dalam ${attached}. Lampiran itu memuat ${spellCount(entries.length)} penerima${worth}.`
      : `${attached}, tidak memuat nama.`
  const whole = `Setelah perubahan ini, nilai bantuan bagi semua penerima sepanjang tahun anggaran berjumlah ${spellRupiah(sk.terikat)}.`
  return [
    { text: phrase`Mengubah ${amended}${items.length > 0 ? ' sebagai berikut:' : '.'}`, items },
    { text: listed },
    // a regency's sum would differ from its annexes by what sealed people get
    ...(anggaran.kode_desa ? [{ text: whole }] : []),
  ]
}

const CHANGES: Readonly<Record<Change, string>> = {
  added: 'ditambahkan',
  replaced: 'diganti dengan penerima lain',
  altered: 'diubah besaran bantuan atau rekeningnya',
  regrounded: 'diubah kriterianya',
  ended: 'dihentikan bantuannya',
}

/** What an amendment changes, without full stops. */
export function listChanges({ anggaran, sk, earlier, entries }: Annex): string[] {
  const changes = Object.entries(CHANGES).flatMap(([change, words]) => {
    const { length } = entries.filter((entry) => changeOf(entry) === change)
    return length > 0 ? `${spellCount(length)} penerima ${words}` : []
  })
  const { nilai, pagu } = earlier.at(-1) ?? sk
  if (nilai !== sk.nilai) {
    const months = formatMonths('id', listRounds(anggaran)[sk.mulai_tahap - 1] ?? [])
    changes.push(
      `mulai tahap ${sk.mulai_tahap} (${months}), nilai bantuan setiap tahap yang semula ${spellRupiah(nilai)} menjadi ${spellRupiah(sk.nilai)}, kecuali bagi penerima yang besarannya ditetapkan tersendiri`,
    )
  }
  if (pagu !== sk.pagu) changes.push(`pagu yang semula ${spellRupiah(pagu)} menjadi ${spellRupiah(sk.pagu)}`)
  return changes
}
