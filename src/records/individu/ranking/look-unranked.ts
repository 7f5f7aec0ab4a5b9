import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { say } from '../../../platform/lib/language.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { dateOf, endOfDate } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { MOST_COUNTED } from '../../../core/petugas/home.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { countUnranked, findUnranked } from './unranked-store.ts'
import { type Work, type WorkItem, defineWork } from '../../../core/work/work.ts'

async function listDue(act: Act): Promise<WorkItem[]> {
  return (await findUnranked(act, MOST_COUNTED)).map(({ tenggat }) => ({ due: endOfDate(tenggat) }))
}

export const rankingWork: Work = defineWork('desil', {
  cost: { kind: 'bulan', class: 'task', unit: 'family', minutes: 1 },
  owners: ['pusdatin'],
  whenLate: ['kepala_opd'],
  href: '/petugas/desil',
  dengan: 'kementerian',
  waiting: listDue,
})

export const askRankWork: Work = defineWork('tanya_desil', {
  cost: { kind: 'bulan', class: 'task', unit: 'family', minutes: 1 },
  owners: ['verifikator', 'kepala_opd'],
  whenLate: [],
  href: '/petugas/desil',
  tanpa: 'kementerian',
  waiting: listDue,
})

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
  const jumlah = await countUnranked(act)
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
