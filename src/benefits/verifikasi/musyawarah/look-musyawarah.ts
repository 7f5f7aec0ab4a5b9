import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { familyOfCaseSql } from '../../../core/perkara/bundle.ts'
import type { Cell, Choice, Look, Section } from '../../../core/perkara/look.ts'
import { isWithin } from '../../../core/perkara/queue/queue-store.ts'
import { RECORDERS } from '../../../core/perkara/steps.ts'
import { countFamilies } from '../../../core/perkara/families.ts'
import { INVITED } from './musyawarah.ts'
import { type Work, type WorkItem, defineWork, dueAfter } from '../../../core/work/work.ts'
import { VILLAGE_NAME, joinVillage } from '../../../core/wilayah/former-villages.ts'

interface Row {
  musyawarah_id: string
  dasar: 'berita_acara' | 'sptjm'
  nomor: string
  tanggal: string
  desa: string
  kuorum_inklusi: boolean
  /** The reason why the camat allowed the list to continue. */
  keterangan: string | null
  /** The signed paper was uploaded. */
  isSigned: boolean
}

const MOST = 50

/** The last meetings in the officer's villages, newest first; for who allows them, first those that wait. */
async function findMusyawarah(act: Act): Promise<Row[]> {
  const { rows } = await sql<Row>`
    select m.musyawarah_id, m.dasar, m.nomor, m.tanggal, ${VILLAGE_NAME} as desa, m.kuorum_inklusi or m.dasar = 'sptjm' as kuorum_inklusi,
      i.keterangan || coalesce(' (surat camat ' || c.nomor || ')', '') as keterangan, exists (select from musyawarah_berkas b where b.musyawarah_id = m.musyawarah_id
        and b.kode_kabkota = m.kode_kabkota) as "isSigned"
    from musyawarah m ${joinVillage(sql`m.kode_desa`)}
    left join musyawarah_izin i on i.musyawarah_id = m.musyawarah_id and i.kode_kabkota = m.kode_kabkota
    left join pencatatan c on c.pencatatan_id = i.pencatatan_id and c.kode_kabkota = i.kode_kabkota
    order by (${isAllowing(act)} and not m.kuorum_inklusi and m.dasar <> 'sptjm' and i.musyawarah_id is null) desc,
      m.tanggal desc, m.musyawarah_id limit ${MOST}`.execute(act.tx)
  return rows
}

/** The camat, or the two officers who record the camat's note. */
function isAllowing({ actor }: Act): boolean {
  return actor.peran === 'camat' || RECORDERS.includes(actor.peran)
}

const PAGE = '/petugas/musyawarah'
const MET = { text: '', tag: 'lengkap', tone: 'good' } as const
const MISSING = { text: '', tag: 'kurang', tone: 'warn' } as const
const SPTJM = { text: '', tag: 'SPTJM', tone: 'info' } as const

/** The papers to print for the next meeting, and the meetings with the open tasks of each. */
export async function lookMusyawarah(act: Act): Promise<Look> {
  // the papers have names, and are the village's and the camat's
  const hasPapers = !RECORDERS.includes(act.actor.peran)
  const rows = (await findMusyawarah(act)).map((row): Cell[] => {
    const { dasar, nomor, tanggal, desa, kuorum_inklusi } = row
    const quorum = dasar === 'sptjm' ? SPTJM : kuorum_inklusi ? MET : MISSING
    return [nomor, tanggal, desa, quorum, tellLeave(act, row), ...(hasPapers ? linksOf(act, row) : [])]
  })
  const columns = ['Nomor', 'Tanggal', 'Desa', 'Kuorum inklusi', say('lihat_verifikasi.izin_camat')]
  const papers = act.actor.peran === 'operator_desa' ? ['Hasil', ...PAPERS, 'Untuk SIKS-NG'] : PAPERS
  const held = { title: 'Musyawarah', columns: [...columns, ...(hasPapers ? papers : [])], rows }
  return { sections: [...(await lookAgenda(act)), held] }
}

const PAPERS = ['Berita acara', 'Ditandatangani']

/** A list without the quorum waits for the camat, who may allow it to continue. */
function tellLeave({ actor }: Act, { musyawarah_id, kuorum_inklusi, keterangan }: Row): Cell {
  if (kuorum_inklusi || keterangan !== null) return keterangan ?? ''
  if (actor.peran === 'verifikator')
    return { text: 'Catat surat camat', href: `${PAGE}/recordIzinMusyawarah?musyawarah_id=${musyawarah_id}` }
  if (actor.peran !== 'camat') return 'ditunggu'
  return { text: 'Izinkan', href: `${PAGE}/allowMusyawarah?musyawarah_id=${musyawarah_id}` }
}

/** Links in the order of the work: record the result by family, print the paper to sign, upload the signed paper. */
function linksOf({ actor }: Act, { musyawarah_id, kuorum_inklusi, keterangan, isSigned }: Row): Cell[] {
  const isOperator = actor.peran === 'operator_desa'
  const result = {
    text: 'Catat hasilnya',
    href: `/petugas/usulan/decideMusyawarah?musyawarah_id=${musyawarah_id}`,
  }
  const upload = {
    text: 'Unggah',
    href: `${PAGE}/recordBeritaAcara?musyawarah_id=${musyawarah_id}`,
  }
  const signed = { text: 'Unduh', href: `${PAGE}/${musyawarah_id}/pindaian` }
  return [
    ...(isOperator
      ? [kuorum_inklusi || keterangan !== null ? result : say('lihat_verifikasi.menunggu_camat')]
      : []),
    { text: 'Cetak', href: `${PAGE}/${musyawarah_id}/berita-acara.pdf` },
    isSigned ? signed : isOperator ? upload : 'belum',
    ...(isOperator
      ? [{ text: 'Keluarga yang disepakati (Excel)', href: `${PAGE}/${musyawarah_id}/disepakati.xlsx` }]
      : []),
  ]
}

/** For the village operator: the number of names for the next meeting in each village, and the papers to print. */
async function lookAgenda({ tx, actor }: Act): Promise<Section[]> {
  if (actor.peran !== 'operator_desa') return []
  const { rows: villages } = await sql<{ kode: string; nama: string }>`
    select p.kode_desa as kode, p.nama from (select kode as kode_desa, nama from wilayah where length(kode) = 10) p
    where ${isWithin(actor.tugas)} order by p.nama, p.kode_desa`.execute(tx)
  const { rows: people } = await sql<{ kode_desa: string; family: string; individu_id: string }>`
    select case when p.kode_desa = any (${villages.map(({ kode }) => kode)}::text[]) then p.kode_desa else i.kode_desa end as kode_desa,
      ${familyOfCaseSql(tx)} as family, p.individu_id
    from perkara p join individu i on i.individu_id = p.individu_id and i.kode_kabkota = p.kode_kabkota
    where ${isWithin(actor.tugas)} and p.jenis = 'usulan' and p.status = 'daftar_awal' and p.jalur = 'desa'
      and p.tenggat is not null`.execute(tx)
  const waiting = Map.groupBy(people, ({ kode_desa }) => kode_desa)
  // an operator of a district or regency gets only the villages where somebody waits
  const rows = villages.filter(({ kode }) => actor.tugas.includes(kode) || waiting.has(kode))
  return [
    {
      title: 'Sebelum musyawarah',
      columns: ['Desa', 'Menunggu dibahas', 'Untuk dibawa', 'Sesudahnya', 'Bila tidak bisa diadakan'],
      rows: rows.map(({ kode, nama }) => [
        nama,
        countFamilies(waiting.get(kode) ?? []),
        { text: 'Cetak agenda dan daftar hadir', href: `${PAGE}/agenda.pdf?kode_desa=${kode}` },
        { text: 'Catat siapa yang hadir', href: `${PAGE}/recordMusyawarah?kode_desa=${kode}` },
        { text: 'Catat SPTJM', href: `${PAGE}/recordMusyawarah?kode_desa=${kode}&${NOBODY_MET}` },
      ]),
    },
  ]
}

/** How the form begins for the statement that replaces a meeting. */
const NOBODY_MET = 'dasar=sptjm&hadir_perempuan=0&hadir_laki_laki=0'

/** How the form of a meeting begins: with a prepared row for each group that must be listed. */
export const NEW_MEETING: Readonly<Record<string, string>> = {
  dasar: 'berita_acara',
  ...Object.fromEntries(INVITED.map((kelompok, n) => [`kehadiran.${n}.kelompok`, kelompok])),
}

/** For who allows them, the meetings that wait for a decision; for others, all of them. */
export async function chooseMusyawarah(act: Act): Promise<Choice[]> {
  const rows = await findMusyawarah(act)
  return rows.flatMap(({ musyawarah_id, nomor, tanggal, desa, kuorum_inklusi, keterangan }) => {
    const isWaiting = !kuorum_inklusi && keterangan === null
    if (isAllowing(act) && !isWaiting) return []
    const text = [
      nomor,
      formatTanggal(tanggal),
      desa,
      ...(isWaiting ? [say('lihat_verifikasi.menunggu_izin_camat')] : []),
    ].join(', ')
    return [{ value: musyawarah_id, text }]
  })
}

async function listUnallowed(act: Act): Promise<WorkItem[]> {
  const { rows } = await sql<Pick<Row, 'tanggal' | 'desa'>>`
    select m.tanggal, ${VILLAGE_NAME} as desa from musyawarah m ${joinVillage(sql`m.kode_desa`)}
    left join musyawarah_izin i on i.musyawarah_id = m.musyawarah_id and i.kode_kabkota = m.kode_kabkota
    where not m.kuorum_inklusi and m.dasar <> 'sptjm' and i.keterangan is null`.execute(act.tx)
  return rows.map(({ tanggal, desa }) => ({
    due: dueAfter(tanggal, 7),
    subject: `${desa}, ${formatTanggal(tanggal)}`,
  }))
}

export const quorumWork: Work = defineWork('kuorum', {
  cost: { kind: 'putusan', class: 'task', unit: 'village', minutes: 10 },
  owners: ['camat'],
  whenLate: ['kepala_opd'],
  href: '/petugas/musyawarah',
  dengan: 'camat',
  waiting: listUnallowed,
})

export const quorumLetterWork: Work = defineWork('surat_camat', {
  cost: { kind: 'putusan', class: 'task', unit: 'village', minutes: 10 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: '/petugas/musyawarah',
  tanpa: 'camat',
  waiting: listUnallowed,
})
