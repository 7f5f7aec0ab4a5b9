import { readFileSync } from 'node:fs'
import { showIn } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { kodeOf } from '../../platform/lib/uuid.ts'
import { defineExport } from '../../core/export/define-export.ts'
import type { Row } from '../../core/export/write-file.ts'
import { type Anggaran, findAnggaran } from '../../core/kepesertaan/anggaran.ts'
import {
  holderOfNama,
  type Keputusan,
  listAllLines,
  type Nama,
  rateOf,
} from '../../core/kepesertaan/keputusan.ts'
import { openPayees, type Payee } from '../../core/kepesertaan/open-payees.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { WilayahList } from '../../core/wilayah/wilayah.ts'
import { KodeProgram } from '../pembayaran/reconcile/decide-findings.ts'
import { PROGRAM_PAGE } from '../program/look-program.ts'
import { getState, isServing, SERVING, type State } from './own-anggaran.ts'
import { formatRounds, formatTahap, namesAddress, sayUnnamed } from './say-anggaran.ts'
import { formatRupiah } from '../pembayaran/reconcile/tell-findings.ts'

const TEMPLATE = readFileSync(new URL('keputusan.typ', import.meta.url), 'utf8')
const BLANK = '.'.repeat(40)
const COLUMNS = [
  ['No.', 5],
  ['Nama', 20],
  ['NIK', 20],
  ['Alamat', 22],
  ['Jumlah per tahap', 14],
  ['Keterangan', 22],
] as const

/** A frozen or confirmed decree with its annex. A regency's leaves out sealed people; in a village's they look like movers. */
export const exportKeputusan = defineExport('keputusan', {
  path: `${PROGRAM_PAGE}/:program/sk/:sk_id`,
  roles: SERVING,
  people: { purpose: 'penyaluran' },
  formats: ['pdf'],
  params: { program: KodeProgram, sk_id: Uuid },
  async open(act, { program, sk_id }, wilayah) {
    const anggaran = await findAnggaran(act, program)
    const state = anggaran && isServing(act, anggaran) ? await getState(act, anggaran) : null
    const sk = [...(state?.signed ?? []), state?.frozen].find((one) => one?.sk_id === sk_id)
    if (!anggaran || !state || !sk) throw new Problem('halaman.tidak_ada')
    const replaced = findReplaced(state, sk)
    const payees = await openPayees(act, anggaran, [...sk.names, ...replaced.values()])
    const rulings = [...state.signed.slice(0, sk.urutan - 1), sk]
    const annex = { anggaran, sk, rulings, replaced, payees, wilayah }
    return {
      name: `sk-${program}-${sk.urutan}`,
      kode_kabkota: anggaran.kode_kabkota,
      from: namesAddress(program),
      tables: [{ name: 'Lampiran', columns: COLUMNS, rows: showIn('id', () => listRows(annex)) }],
      print: { template: TEMPLATE, data: () => showIn('id', () => describeDecree(annex)) },
    }
  },
})

/** By `nama_id`, the line that a row changes, from the first round in which it does. */
export function findReplaced(
  { anggaran, signed }: State,
  { urutan, names }: Pick<Keputusan, 'urutan' | 'names'>,
): Map<string, Nama> {
  const before = listAllLines(anggaran, signed.slice(0, urutan - 1))
  const replaced = new Map<string, Nama>()
  for (const { nama_id, ganti_id, mulai_tahap } of names) {
    const line =
      ganti_id &&
      before
        .slice(mulai_tahap - 1)
        .find((lines) => lines.has(ganti_id))
        ?.get(ganti_id)
    if (line) replaced.set(nama_id, line)
  }
  return replaced
}

interface Annex {
  anggaran: Anggaran
  sk: Keputusan
  /** It, and the decrees before it. */
  rulings: readonly Keputusan[]
  replaced: ReadonlyMap<string, Nama>
  payees: ReadonlyMap<string, Payee>
  wilayah: WilayahList
}

function listRows(annex: Annex): Row[] {
  const { anggaran, sk, payees, replaced, wilayah } = annex
  const keyOf = (one: Nama): string =>
    `${one.kode_desa} ${payees.get(one.nama_id)?.fakta.nama_lengkap ?? '~'} ${holderOfNama(anggaran, one)}`
  const shown = sk.names.filter(({ nama_id }) => anggaran.kode_desa !== null || payees.has(nama_id))
  return shown
    .toSorted((a, b) => keyOf(a).localeCompare(keyOf(b), 'id'))
    .map((nama, at) => {
      const { fakta } = payees.get(nama.nama_id) ?? {}
      const old = replaced.get(nama.nama_id)
      const cells = [
        at + 1,
        fakta?.nama_lengkap ?? sayUnnamed(anggaran),
        fakta ? (fakta.nik ?? 'Belum ada NIK') : '',
        fakta ? [fakta.alamat ?? [], wilayah.nama(fakta.kode_desa)].flat().join(', ') : '',
        nama.berjalan ? formatAmount(annex, nama) : '',
        formatRemark(annex, nama),
      ]
      const named = [nama, old ?? []].flat().filter(({ nama_id }) => payees.has(nama_id))
      return { cells, people: named.map(({ individu_id }) => ({ individu_id })) }
    })
}

/** A row that begins in an earlier round gets that round's rate there. */
function formatAmount({ anggaran, rulings }: Annex, { nilai, mulai_tahap, sampai_tahap }: Nama): string {
  const steps: string[] = []
  let last: number | undefined
  for (let tahap = mulai_tahap; tahap <= Math.min(sampai_tahap, anggaran.jumlah_tahap); tahap += 1) {
    const rate = nilai ?? rateOf(anggaran, rulings, tahap)
    if (rate !== last) steps.push(`${last === undefined ? '' : `mulai tahap ${tahap} `}${formatRupiah(rate)}`)
    last = rate
  }
  return steps.join('; ')
}

function formatRemark({ anggaran, replaced, payees }: Annex, nama: Nama): string {
  const old = replaced.get(nama.nama_id)
  const oldName = old && payees.get(old.nama_id)?.fakta.nama_lengkap
  const { rekening } = payees.get(nama.nama_id) ?? {}
  const change = old?.individu_id === nama.individu_id ? 'Diubah' : oldName && `Menggantikan ${oldName}`
  const said = [
    nama.berjalan ? change : 'Dihentikan',
    formatRounds(anggaran, nama),
    rekening && `${rekening.bank} ${rekening.nomor}`,
  ]
  return said.filter(Boolean).join('. ')
}

function describeDecree({ anggaran, sk, wilayah }: Annex): object {
  const { kode_desa, kode_kabkota, nama, barang, mulai, jumlah_tahap } = anggaran
  const daerah = wilayah.nama(kode_desa ?? kode_kabkota)
  const head = daerah.startsWith('Kota ') ? 'Wali Kota' : 'Bupati'
  const pejabat = kode_desa
    ? `Kepala Desa ${daerah}`
    : `${head} ${daerah.replace(/^(Kabupaten|Kab\.|Kota) /, '')}`
  const bentuk = barang ? `${barang}, senilai` : 'uang sebesar'
  const rate = `Mulai ${formatTahap(anggaran, Math.min(sk.mulai_tahap, jumlah_tahap))}, bantuan tiap tahap berupa ${bentuk} ${formatRupiah(sk.nilai)}, kecuali bila lampiran menyebut jumlah lain. Tahap seluruhnya ${jumlah_tahap}.`
  const meeting = sk.tanggal_musyawarah ? formatTanggal(sk.tanggal_musyawarah) : BLANK
  return {
    judul: `Keputusan ${pejabat}`,
    tentang: `${sk.urutan > 1 ? 'Perubahan penerima' : 'Penerima'} ${nama}, tahun anggaran ${mulai.slice(0, 4)}`,
    daerah,
    pejabat,
    nomor: sk.nomor ?? BLANK,
    tanggal: sk.tanggal ? formatTanggal(sk.tanggal) : BLANK,
    kosong: BLANK,
    kode: kodeOf(sk.sidik),
    sidik: sk.sidik.replaceAll('-', ''),
    dasar: [
      `Mengingat: ${BLANK}`,
      ...(kode_desa && !anggaran.mendadak ? [`Memperhatikan: hasil musyawarah desa tanggal ${meeting}`] : []),
    ],
    putusan: [
      sk.urutan > 1
        ? 'Daftar penerima diubah seperti dalam lampiran. Penerima yang lain tetap.'
        : 'Nama dalam lampiran ditetapkan sebagai penerima.',
      ...(anggaran.mendadak ? [] : [rate]),
      `Biayanya dibebankan pada ${anggaran.sumber_dana}, paling banyak ${formatRupiah(sk.pagu)}.`,
    ],
    catatan: kode_desa ? '' : 'Orang yang dilindungi, bila ada, tidak disebut dan tidak dihitung di sini.',
  }
}
