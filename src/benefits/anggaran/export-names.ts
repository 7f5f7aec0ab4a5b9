import { showIn } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { sumBy } from '../../platform/lib/sum.ts'
import { defineExport } from '../../core/export/define-export.ts'
import { findAnggaran } from '../../core/kepesertaan/anggaran.ts'
import type { Nama } from '../../core/kepesertaan/keputusan.ts'
import { formatPayeeName, type Payee, openPayees } from '../../core/kepesertaan/open-payees.ts'
import { KodeProgram } from '../../core/perkara/fields.ts'
import { programAddress } from '../program/public.ts'
import { OWNERS, getState, isOwner } from './own-anggaran.ts'
import { listColumnRounds, readRounds } from './read-rounds.ts'
import { namesAddress } from './say-anggaran.ts'
import { findNoKkBulk } from '../../core/penduduk/keluarga/keluarga-store.ts'

const COLUMNS = [
  ['nama_lengkap', 28],
  ['nik', 18],
  ['desa', 20],
  ['alamat', 28],
  ['bank', 12],
  ['nomor_rekening', 20],
] as const
const ROUND_WIDTH = 16

/** Everybody whom the decrees name, with each round as the programme's page shows it. It has no sealed person, and orders no payment. */
export const exportNames = defineExport('anggaran_penerima', {
  path: `${namesAddress(':program')}.:bentuk`,
  roles: OWNERS,
  people: { purpose: 'lihat_daftar' },
  params: { program: KodeProgram },
  formats: ['xlsx', 'csv'],
  async open(act, { program }, wilayah) {
    const anggaran = await findAnggaran(act, program)
    if (!anggaran || !isOwner(act, anggaran)) throw new Problem('halaman.tidak_ada')
    const state = await getState(act, anggaran)
    const names = state.signed.flatMap((sk) => sk.names).filter(({ berjalan }) => berjalan)
    const payees = await openPayees(act, anggaran, names)
    const people = new Map<string, Payee & Pick<Nama, 'kode_desa'>>()
    for (const { nama_id, individu_id, kode_desa } of names) {
      const payee = payees.get(nama_id)
      const rekening = payee?.rekening ?? people.get(individu_id)?.rekening ?? null
      if (payee) people.set(individu_id, { ...payee, rekening, kode_desa })
    }
    const rounds = await showIn('id', () => readRounds(act, state, new Set(people.keys())))
    const cards = await findNoKkBulk(act, [...people.keys()])
    const { compare } = new Intl.Collator('id')
    const rows = [...people]
      .toSorted(([, a], [, b]) => compare(a.shown.nama_lengkap, b.shown.nama_lengkap))
      .map(([individu_id, { fakta, shown, rekening, kode_desa }]) => {
        const own = rounds.get(individu_id) ?? []
        const cells = [
          formatPayeeName({ fakta, shown }),
          shown.nik,
          wilayah.nama(kode_desa),
          shown.alamat,
          rekening?.bank ?? null,
          rekening?.nomor ?? null,
          ...own.map(({ text }) => text),
          sumBy(own, ({ paid }) => paid),
          cards.get(individu_id) ?? null,
        ]
        return { cells, people: [{ individu_id }] }
      })
    const heads = [
      ...listColumnRounds(state).map(({ tahap, periode }) =>
        anggaran.mendadak ? periode : `tahap_${tahap}`,
      ),
      'diterima',
      // last, because programs read the others by their place
      'no_kk',
    ]
    const columns = [...COLUMNS, ...heads.map((head) => [head, ROUND_WIDTH] as const)]
    return {
      name: `penerima-${program}-bukan-untuk-pembayaran`,
      kode_kabkota: anggaran.kode_kabkota,
      from: programAddress(program),
      tables: [{ name: 'Penerima', columns, rows }],
    }
  },
})
