import { sql } from 'kysely'
import type { Act } from '../../platform/audit/act.ts'
import { inRegency } from '../../platform/db/citus.ts'
import { noteEnglish, say } from '../../platform/lib/language.ts'
import { formatShortTanggal } from '../../core/periode/calendar.ts'
import type { Cell, Line, Lines, LookLines, Tone } from '../../core/perkara/look.ts'
import { BPJS_REQUEST, DECIDERS, findUsulanRequests, splitPrograms } from '../../intake/usulan/public.ts'
import { findFamilyRefusals } from './family-refusals.ts'
import { readLines } from './line-orang.ts'
import { formatFinding } from './kunjungan/look-tindak-lanjut.ts'
import { findAbsent } from './kunjungan/tindak-lanjut-store.ts'
import { findAdvice } from './kunjungan/temuan-store.ts'
import { verifikasiStandsSql } from '../../core/perkara/undo/standing.ts'
import { findFoundDisabilities } from '../../core/penduduk/ubahan/found-disabilities.ts'
import { listKriteria } from '../../core/penduduk/protection/readable-kriteria.ts'
import { hidesPersonSql } from '../../core/perkara/secret.ts'
import { hasOpenPairSql } from '../../records/ganda/pasangan-store.ts'
import { isVillageRegister } from '../../platform/db/installation/pihak.ts'

interface Row {
  perkara_id: string
  individu_id: string | null
  kode_desa: string
  program: string | null
  anggota: number
  kriteria: number | null
  tanpa_rumah: boolean
  hasil: string | null
  tanggal: string | null
  oleh: string | null
  ada_kembaran: boolean
}

/** Who is proposed, for what, what the visit found, and what needs a look: enough to choose a case from the list. */
export const lineUsulan: LookLines = async (act, perkara_ids, isOwnWork) => {
  const { peran } = act.actor
  const mayName = peran === 'operator_desa' || (isOwnWork && peran === 'petugas_lapangan')
  const people = await readLines(act, perkara_ids, 'daftar_usulan', mayName)
  if (people.lines.size === 0 || peran === 'petugas_lapangan') return people
  if (isVillageRegister(act)) return withRefusals(act, await withRequests(act, people))
  if (!DECIDERS.includes(peran)) return withRefusals(act, people)
  const homeless = say('tanda_daftar.tanpa_rumah')
  const rows = await readRows(act, [...people.lines.keys()])
  const advice = await findAdvice(
    act,
    rows.filter(({ hasil }) => hasil !== null),
  )
  const absent = await findAbsent(
    act,
    rows.flatMap(({ individu_id }) => individu_id ?? []),
  )
  const visited = peran === 'verifikator' ? rows.filter(({ hasil }) => hasil !== null) : []
  const found = await findFoundDisabilities(
    act,
    visited.map(({ perkara_id }) => perkara_id),
  )
  const lines = rows.flatMap((row): [string, Line][] => {
    const line = people.lines.get(row.perkara_id)
    if (!line) return []
    // the column of the criteria says it already
    const marks = line.cells.flat().filter((cell) => typeof cell === 'string' || cell.tag !== homeless)
    const finding = absent.get(row.individu_id ?? '')
    const advised = finding ? undefined : advice.get(row.perkara_id)
    const visit = [
      ...tellVisit(row),
      ...(advised?.rekomendasi === 'layak' ? [tagOf(say('lihat_verifikasi.saran_layak'), 'good')] : []),
    ]
    const programs = Object.values(splitPrograms(row.program)).flat()
    const cells = [programs.length > 0 ? programs : ['DTSEN'], visit, [tellCriteria(act, row)], marks]
    const doubts = [...(line.doubts ?? []), ...listDoubts(row, advised)]
    if (finding) doubts.push(tagOf(formatFinding(finding), 'bad'))
    if (found.some(({ perkara_id }) => perkara_id === row.perkara_id))
      doubts.push(tagOf(say('lihat_verifikasi.disabilitas_baru'), 'warn'))
    return [[row.perkara_id, { ...line, family: tellFamily(row), cells, doubts }]]
  })
  const columns = [
    say('label.diusulkan'),
    say('lihat_verifikasi.kunjungan'),
    say('lihat_verifikasi.kriteria'),
    ...people.columns,
  ]
  return withRefusals(act, { columns, lines: new Map(lines) })
}

/** In its own register, a village meets and types by what is asked for. */
async function withRequests(act: Act, { columns, lines }: Lines): Promise<Lines> {
  const requests = await findUsulanRequests(act, [...lines.keys()])
  const told = [...lines].map(([perkara_id, line]): [string, Line] => {
    const { text = '', program, isSick } = requests.get(perkara_id) ?? {}
    const cell = tagOf(text, isSick ? 'warn' : 'info', program === BPJS_REQUEST ? line.title : '')
    return [perkara_id, { ...line, cells: [...line.cells, [cell]] }]
  })
  return { columns: [...columns, say('label.diusulkan')], lines: new Map(told) }
}

/** Adds a doubt to the cases whose relative was refused for a reason that concerns the household. */
async function withRefusals(act: Act, read: Lines): Promise<Lines> {
  const lines = new Map(read.lines)
  const doubt = tagOf(say('lihat_verifikasi.anggota_keluarganya_ditolak'), 'bad')
  for (const perkara_id of (await findFamilyRefusals(act, [...lines.keys()])).keys()) {
    const line = lines.get(perkara_id)
    if (line) lines.set(perkara_id, { ...line, doubts: [...(line.doubts ?? []), doubt] })
  }
  return { ...read, lines }
}

/** What speaks against finding this case eligible with many others. */
function listDoubts({ hasil, ada_kembaran }: Row, advised?: { rekomendasi: string; alasan: string }): Cell[] {
  const doubts: Cell[] = []
  if (advised?.rekomendasi === 'tidak_layak')
    doubts.push(tagOf(say('lihat_verifikasi.saran_tidak_layak'), 'bad', advised.alasan))
  if (advised?.rekomendasi === 'ragu')
    doubts.push(tagOf(say('lihat_verifikasi.saran_ragu'), 'warn', advised.alasan))
  if (hasil !== null && hasil !== 'ditemui')
    doubts.push(tagOf(say('lihat_verifikasi.tidak_ditemukan'), 'warn'))
  if (ada_kembaran) doubts.push(tagOf(say('lihat_verifikasi.mungkin_sudah_ada'), 'warn'))
  return doubts
}

function tagOf(tag: string, tone: Tone, text = ''): Cell {
  return { text, tag, tone }
}

type Visit = Pick<Row, 'hasil' | 'tanggal' | 'oleh'>
type Stored = Omit<Row, keyof Visit | 'anggota'> & {
  keluarga_id: string | null
  kode_kabkota: string
  visit: Visit | null
}
const NO_VISIT: Visit = { hasil: null, tanggal: null, oleh: null }

async function readRows(act: Act, perkara_ids: readonly string[]): Promise<Row[]> {
  const met = listKriteria(act.actor).map((kode) => sql`(${sql.ref(`h.${kode}`)} is true)::int`)
  const { rows } = await sql<Stored>`
    select p.perkara_id, p.individu_id, p.keluarga_id, p.kode_kabkota, p.kode_desa, u.program,
      case when h.versi is not null then ${sql.join(met, sql` + `)} end as kriteria, coalesce(h.tanpa_tempat_tinggal, false) as tanpa_rumah,
      (select (array_agg(json_build_object('hasil', v.hasil, 'tanggal', v.kunjungan -> -1 ->> 'tanggal', 'oleh', g.nama)
          order by v.waktu desc))[1]
        from verifikasi v left join petugas g on g.petugas_id = v.petugas_id
        where v.perkara_id = p.perkara_id and v.kode_kabkota = p.kode_kabkota and v.jenis = 'lapangan'
          and ${verifikasiStandsSql('v', act.tx)} and ${inRegency(act.tx, 'v')}) as visit,
      ${hasOpenPairSql(act.tx)}
      or exists (select from perkara q join usulan w on w.perkara_id = q.perkara_id and w.kode_kabkota = q.kode_kabkota
        where q.individu_id = p.individu_id and q.kode_kabkota = p.kode_kabkota and q.tenggat is not null
          and ${inRegency(act.tx, 'q')}
          and w.jenis_usulan = u.jenis_usulan and (u.jenis_usulan <> 'bansos' or w.program = u.program)
          and ${hidesPersonSql('q')} = ${hidesPersonSql()}
          and (q.created_at, q.perkara_id) < (p.created_at, p.perkara_id)) as ada_kembaran
    from perkara p
    join usulan u on u.perkara_id = p.perkara_id and u.kode_kabkota = p.kode_kabkota
    left join hunian h on h.keluarga_id = p.keluarga_id and h.kode_kabkota = p.kode_kabkota
      and ${inRegency(act.tx, 'h')}
      and h.versi = (select max(n.versi) from hunian n
        where n.keluarga_id = p.keluarga_id and n.kode_kabkota = p.kode_kabkota and ${inRegency(act.tx, 'n')})
    where p.perkara_id = any (${perkara_ids}::uuid[]) and ${inRegency(act.tx, 'p')}`.execute(act.tx)
  const sizes = await countMembers(act, [...new Set(rows.flatMap((row) => row.keluarga_id ?? []))])
  return rows.map((row) =>
    Object.assign(row, row.visit ?? NO_VISIT, {
      anggota: sizes.get(`${row.keluarga_id} ${row.kode_kabkota}`) ?? 0,
    }),
  )
}

/** Without the protected ones, by family and regency. */
async function countMembers({ tx }: Act, keluargaIds: readonly string[]): Promise<Map<string, number>> {
  const { rows } = await sql<{ keluarga_id: string; kode_kabkota: string; jumlah: number }>`
    select a.keluarga_id, a.kode_kabkota, count(*)::int as jumlah from anggota_keluarga a
    join individu m on m.individu_id = a.individu_id and m.kode_kabkota = a.kode_kabkota and m.protection_level = 'biasa'
    where a.keluarga_id = any (${keluargaIds}::uuid[]) and a.sampai is null and ${inRegency(tx, 'a')}
    group by a.keluarga_id, a.kode_kabkota`.execute(tx)
  return new Map(rows.map((row) => [`${row.keluarga_id} ${row.kode_kabkota}`, row.jumlah]))
}

function tellFamily({ anggota }: Row): string {
  if (anggota === 0) return ''
  return anggota === 1
    ? say('lihat_verifikasi.sendirian')
    : say('lihat_verifikasi.jumlah_orang', { jumlah: anggota })
}

function tellVisit({ hasil, tanggal, oleh }: Row): Cell[] {
  if (hasil === null) return [say('sebutan.belum')]
  const met = hasil === 'ditemui' ? [tagOf(say('kode.ditemui'), 'good')] : []
  // the visitor's first name: the page of the case has the whole one
  const [nama = ''] = (oleh ?? '').split(' ')
  return [noteEnglish([tanggal && formatShortTanggal(tanggal), nama].filter(Boolean).join(', ')), ...met]
}

function tellCriteria({ actor }: Act, { tanpa_rumah, kriteria }: Row): string {
  if (tanpa_rumah) return say('lihat_verifikasi.tanpa_rumah')
  return kriteria === null
    ? say('sebutan.belum')
    : say('label.bagian_dari', { jumlah: kriteria, semua: listKriteria(actor).length })
}
