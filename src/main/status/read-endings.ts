import { X509Certificate } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import type pg from 'pg'
import { readRegional } from '../../platform/db/read-regional.ts'
import { HOLIDAY_DECREES } from '../../core/periode/holiday-decrees.ts'
import { NATION } from '../../core/periode/holidays.ts'
import { addPeriode, dateOf } from '../../core/periode/wib.ts'
import { UNNAMED_TOKEN } from '../../core/petugas/token-store.ts'
import { PROGRAMS, programsOf } from '../../benefits/program/load-programs.ts'
import { isExample } from '../../benefits/program/offered.ts'
import { findCertificate } from '../settings/check-address.ts'
import type { Config } from '../settings/config.ts'
import { AHEAD_DAYS, type Ending, type Endings } from './judge-endings.ts'

type Reader = Pick<pg.ClientBase, 'query'>

/** Everything with an end and without a successor. During an outage of a cluster, regional tables are left out. */
export async function readEndings(
  pekerja: Reader,
  config: Config,
  { hasOutage, isHurried }: { hasOutage: boolean; isHurried: boolean },
): Promise<Endings> {
  const [clock] = (await pekerja.query<{ now: Date }>('select jam() as now')).rows
  if (!clock) throw new Error('a clock without a row')
  const today = dateOf(clock.now)
  const list: Ending[] = []
  // one by one: on a cluster these tables lie in different places
  for (const [kind, query] of STORED) {
    const { rows } = await pekerja.query<Omit<Ending, 'kind'>>(
      `select nama, sampai::text from (${query}) as ending (nama, sampai) where sampai <= $1::date + ${AHEAD_DAYS}`,
      [today],
    )
    for (const row of rows) list.push({ kind, ...row })
  }
  if (!hasOutage)
    list.push(
      ...(await listSigners(pekerja, today)),
      ...(await listPrograms(pekerja)),
      ...(await listBudgets(pekerja)),
    )
  list.push(
    ...(await listCertificates('dukcapil', config.dukcapil_url && config.dukcapil_sertifikat)),
    ...(await listCertificates('psre', config.akar_psre)),
    ...(await listSite(config.alamat, clock.now, isHurried)),
  )
  return { today, list, isPartial: hasOutage }
}

/** Each query gives a name and the day of the end. `$1` is today. */
const STORED: readonly (readonly [Ending['kind'], string])[] = [
  [
    // One made for a week is meant to end, and none is announced in the first half of its life.
    'token',
    `select p.nama || ': ' || t.nama, (t.kedaluwarsa at time zone 'Asia/Jakarta')::date
     from petugas_token t join petugas p on p.petugas_id = t.petugas_id
     where t.dicabut is null and t.kedaluwarsa - t.created_at > interval '7 days 1 hour'
       and t.kedaluwarsa - jam() < jam() - t.created_at
       and exists (select from penugasan g where g.petugas_id = t.petugas_id and (g.sampai is null or g.sampai > $1))
       and not exists (select from petugas_kunci k
         where k.petugas_id = t.petugas_id and k.urutan = 1 and k.created_at >= t.created_at)
       and not exists (select from petugas_token n where n.petugas_id = t.petugas_id
         and (n.nama = t.nama or n.nama = '${UNNAMED_TOKEN}' and n.created_at > t.created_at)
         and n.dicabut is null and n.kedaluwarsa > t.kedaluwarsa + interval '7 days')`,
  ],
  [
    'mitra',
    `select m.kode, i.sampai from mitra m
     join (select distinct on (mitra_id) mitra_id, sampai, waktu from mitra_izin order by mitra_id, waktu desc) i using (mitra_id)
     where m.dihentikan is null or m.dihentikan < i.waktu`,
  ],
  [
    'penugasan',
    `select p.nama || ': ' || g.peran, g.sampai from penugasan g join petugas p on p.petugas_id = g.petugas_id
     where g.sampai > $1 and g.sampai > g.mulai and g.mengganti_id is null and not exists (select from penugasan n
       where (n.petugas_id, n.peran, n.kode_wilayah) = (g.petugas_id, g.peran, g.kode_wilayah)
         and n.mulai <= g.sampai and (n.sampai is null or n.sampai > g.sampai))`,
  ],
  [
    'pendamping',
    `select nama, sampai from lembaga where sampai > $1
     union all select nama, sampai from pendamping where sampai > $1 and ditangguhkan is null`,
  ],
  [
    // A year without a shipped decree counts as looked after once an officer has entered one of its days.
    'libur',
    `select distinct g.kode_wilayah, make_date(tahun, 1, 1)
     from penugasan g, generate_series(extract(year from $1::date)::int, extract(year from $1::date)::int + 1) as tahun
     where g.peran = 'admin_kabkota' and (g.sampai is null or g.sampai > $1)
       and tahun not in (${Object.keys(HOLIDAY_DECREES).join()})
       and not exists (select from hari_libur h where h.petugas_id is not null
         and h.kode_wilayah in ('${NATION}', g.kode_wilayah) and extract(year from h.tanggal) = tahun)`,
  ],
  [
    'kalender',
    `select 'jendela_hari', (to_date(max(periode), 'YYYY-MM') + interval '1 month')::date from jendela_hari`,
  ],
  [
    // A table with a default partition has no end.
    'kalender',
    `select partrelid::regclass::text,
       to_date(max(substring(pg_get_expr(c.relpartbound, c.oid) from 'TO ..([0-9]{4}-[0-9]{2})')), 'YYYY-MM')
     from pg_partitioned_table join pg_inherits on inhparent = partrelid join pg_class c on c.oid = inhrelid
     where partdefid = 0 group by partrelid`,
  ],
]

interface Signer {
  nama: string
  jabatan: string
  kode_kabkota: string
  mulai: string
  sampai: string
  sertifikat: Buffer | null
}

/** A signer's term or certificate, unless somebody goes on in the same office. */
async function listSigners(pekerja: Reader, today: string): Promise<Ending[]> {
  const rows = await readRegional<Signer>(
    pekerja,
    `select nama, jabatan, kode_kabkota, mulai::text, coalesce(sampai::text, '9999-12-31') as sampai, sertifikat from penandatangan`,
  )
  const signers = rows
    .filter(({ sampai }) => sampai > today)
    .map((one) => {
      const certified = one.sertifikat ? dateOf(new X509Certificate(one.sertifikat).validToDate) : one.sampai
      return { ...one, sampai: certified < one.sampai ? certified : one.sampai }
    })
  return [...Map.groupBy(signers, (one) => one.kode_kabkota + one.jabatan).values()].flatMap((office) =>
    office
      .filter(
        ({ sampai }) =>
          !office.some((next) => next.sampai > sampai && (next.mulai <= sampai || next.mulai <= today)),
      )
      .map(({ nama, sampai }): Ending => ({ kind: 'penandatangan', nama, sampai })),
  )
}

/** The shipped example counts only where a month has decided it. */
async function listPrograms(pekerja: Reader): Promise<Ending[]> {
  const decided = await readRegional<{ program: string }>(
    pekerja,
    'select distinct program from penetapan_program',
  )
  return PROGRAMS.flatMap((one): Ending[] => {
    const { sampai } = one.berlaku
    const isSame = ({ program }: { program: string }): boolean => program === one.program
    if (sampai === null || (isExample(one.program) && !decided.some(isSame))) return []
    const next = addPeriode(sampai, 1)
    const isLast = programsOf(sampai).includes(one) && !programsOf(next).some(isSame)
    return isLast ? [{ kind: 'program', nama: one.program, sampai: `${next}-01` }] : []
  })
}

/** A programme made by form lasts one year. Its successor, a draft too, has the same owner and name, apart from a year. */
function listBudgets(pekerja: Reader): Promise<Ending[]> {
  return readRegional<Ending>(
    pekerja,
    `select 'anggaran' as kind, max(program || ': ' || nama) as nama, (max(left(mulai, 4))::int + 1) || '-01-01' as sampai
     from anggaran where not dibuang
     group by kode_kabkota, kode_desa, regexp_replace(lower(nama), '20[0-9]{2}|[^[:alnum:]]', '', 'g')
     having max(left(mulai, 4)) filter (where ditetapkan) = max(left(mulai, 4))`,
  )
}

async function listCertificates(kind: Ending['kind'], path: string): Promise<Ending[]> {
  if (path === '') return []
  try {
    const blocks = (await readFile(path, 'utf8')).match(
      /-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----/g,
    )
    return (blocks ?? []).map((pem) => {
      const { subject, validToDate } = new X509Certificate(pem)
      return { kind, nama: subject.replaceAll('\n', ', '), sampai: dateOf(validToDate) }
    })
  } catch {
    // the program refuses such a file where it uses it, and says why
    return []
  }
}

/** Proxies renew by themselves when a third of the life is left. Only half of that shows that they have not. */
const OVERDUE_SHARE = 1 / 6

async function listSite(alamat: string, now: Date, isHurried: boolean): Promise<Ending[]> {
  const found = await findCertificate(alamat, isHurried)
  if (!found) return []
  const end = found.sampai.getTime()
  const isOverdue = end - now.getTime() < OVERDUE_SHARE * (end - found.mulai.getTime())
  return isOverdue ? [{ kind: 'situs', nama: alamat, sampai: dateOf(found.sampai) }] : []
}
