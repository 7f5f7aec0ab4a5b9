import type { Act } from '../../platform/audit/act.ts'
import { recordAuditBulk } from '../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../platform/audit/keperluan.ts'
import { say } from '../../platform/lib/language.ts'
import { findNoKkBulk } from '../../core/penduduk/keluarga-store.ts'
import { findFaktaBulk } from '../../core/penduduk/open-individu.ts'
import { dateOf } from '../../core/periode/wib.ts'
import type { Cell, Section } from '../../core/perkara/look.ts'
import { MOST_COUNTED, type OfficeSection } from '../../core/petugas/home.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { countUnranked, findFirstRankDue, findUnranked } from './unranked-store.ts'

const WORK = {
  path: '/petugas/desil#halaman',
  nama: 'menu.desil',
  count: (act: Act) => countUnranked(act, MOST_COUNTED),
  due: findFirstRankDue,
} as const

/** The ministry ranks. While it is not on the installation, the office asks it and records the answer. */
export const UNRANKED_SECTIONS: readonly OfficeSection[] = [
  { ...WORK, keterangan: 'menu.desil.petunjuk', peran: ['pusdatin'], dengan: 'kementerian' },
  {
    ...WORK,
    keterangan: 'menu.desil.petunjuk_tanya',
    peran: ['verifikator', 'kepala_opd'],
    tanpa: 'kementerian',
  },
]

const MOST_SHOWN = 20
const ALL_UNRANKED = '/petugas/bnba?unit=keluarga&keluarga_terdaftar=ya&desil=tidak_diketahui'

/** Who is listed without a decile, those that are due first, each with the link that records one. */
export async function lookListedUnranked(act: Act): Promise<Section[]> {
  const waiting = await findUnranked(act, MOST_SHOWN)
  if (waiting.length === 0) return []
  const ids = waiting.map(({ individu_id }) => individu_id)
  const [facts, cards] = [await findFaktaBulk(act, ids), await findNoKkBulk(act, ids)]
  const isi = { keperluan: 'perubahan' satisfies Keperluan }
  await recordAuditBulk(
    act,
    waiting.map(({ individu_id: subject_id, kode_kabkota }) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id,
      isi,
    })),
  )
  const none = say('sebutan.belum_ada')
  const rows = waiting.flatMap(({ individu_id, tenggat }): Cell[][] => {
    const fakta = facts.get(individu_id)
    if (!fakta) return []
    const due: Cell =
      tenggat < dateOf(act.now)
        ? { text: tenggat, tag: say('lihat_individu.terlambat'), tone: 'bad' }
        : tenggat
    const next = {
      text: say('lihat_individu.catat_desil'),
      href: `/petugas/desil/rankKeluarga?individu_id=${individu_id}`,
    }
    const desa = loadWilayah().nama(fakta.kode_desa)
    return [[fakta.nama_lengkap, due, next, fakta.nik ?? none, cards.get(individu_id) ?? none, desa]]
  })
  const jumlah = await countUnranked(act, null)
  const title = say('lihat_individu.tanpa_desil', { jumlah })
  const columns = [
    say('label.nama'),
    say('lihat_individu.paling_lambat'),
    say('lihat_individu.langkah'),
    'NIK',
    say('label.no_kk'),
    say('label.desa'),
  ]
  const all = { text: say('lihat_individu.semua_tanpa_desil'), href: ALL_UNRANKED }
  return [{ title, columns, rows, ...(jumlah > MOST_SHOWN && { next: all }) }]
}
