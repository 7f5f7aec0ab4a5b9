import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import type { Keperluan } from '../../../platform/audit/keperluan.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { say } from '../../../platform/lib/language.ts'
import { findNoKkBulk } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { addPeriode, dateOf, endOfDate, periodeOf } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { loadWilayah } from '../../../core/wilayah/wilayah.ts'
import { findLastRequest } from './ask-desil.ts'
import { countUnranked, findUnranked, type Unranked } from './unranked-store.ts'
import { type Work, type WorkItem, defineWork } from '../../../core/work/work.ts'

/** One item for all of them: the answer is one file, and nobody reads the families one by one. Its page counts them. */
function toBatch(waiting: readonly Unranked[], earliest = ''): WorkItem[] {
  const [first] = waiting
  if (!first) return []
  const subject = say('lihat_individu.keluarga_tanpa_desil')
  return [{ subject, drawn: 0, due: endOfDate(first.tenggat > earliest ? first.tenggat : earliest) }]
}

/** One request a month. A protected person is on no list that is sent, so she stays with her case team. */
async function listRequest(act: Act): Promise<WorkItem[]> {
  const asked = await findLastRequest(act)
  if (!asked) return toBatch(await findUnranked(act, 1))
  if (periodeOf(asked) === periodeOf(act.now)) return toBatch(await findUnranked(act, 1, 'tersegel'))
  return toBatch(await findUnranked(act, 1), addDays(`${addPeriode(periodeOf(asked), 2)}-01`, -1))
}

export const rankingWork: Work = defineWork('desil', {
  cost: { kind: 'bulan', class: 'batch', unit: 'round', minutes: 1 },
  owners: ['pusdatin'],
  whenLate: ['kepala_opd'],
  href: '/petugas/desil',
  dengan: 'kementerian',
  waiting: async (act) => toBatch(await findUnranked(act, 1)),
})

export const askRankWork: Work = defineWork('tanya_desil', {
  cost: { kind: 'bulan', class: 'batch', unit: 'round', minutes: 1 },
  owners: ['verifikator', 'kepala_opd'],
  whenLate: [],
  href: '/petugas/desil',
  tanpa: 'kementerian',
  waiting: listRequest,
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
  const request = act.luar.includes('kementerian') ? [await lookRequest(act)] : []
  return [...request, { title, columns, rows, ...(jumlah > MOST_SHOWN && { next: all }) }]
}

async function lookRequest(act: Act): Promise<Section> {
  const asked = await findLastRequest(act)
  return {
    title: say('lihat_individu.permintaan_desil'),
    rows: [[say('lihat_individu.terakhir_diminta'), asked ? dateOf(asked) : say('sebutan.belum_ada')]],
    next: { text: say('lihat_individu.daftar_diminta'), href: ALL_UNRANKED },
  }
}
