import { sql } from 'kysely'
import { sumBy } from '../../../platform/lib/sum.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findJawabanMonth } from '../../../benefits/jawaban/jawaban-store.ts'
import { countTasks } from '../../../benefits/jawaban/tasks.ts'
import { isUndelivered } from '../../../benefits/pengesahan/hand-over-state.ts'
import { isForMinistry, mayLeave } from '../../../benefits/pengesahan/izin-store.ts'
import { PENYERAHAN } from '../../../benefits/penyerahan/look-penyerahan.ts'
import { findDueMutasi } from '../../../benefits/penyerahan/mutasi-store.ts'
import { findPrepared } from '../../../benefits/penyerahan/penyerahan-store.ts'
import { addPeriode, startOfDate } from '../../../core/periode/wib.ts'
import { PROGRESS } from '../progress/progress-page.tsx'
import { hrefOf } from '../queue/queue-address.ts'
import {
  formatPeople,
  type Month,
  type MonthStep,
  type OpenCases,
  type People,
  pickKeadaan,
  sumOpen,
  type Taken,
} from './bulan.ts'
import { personSql } from './bulan-store.ts'

const AT_MINISTRY: readonly string[] = ['dikirim', 'perlu_perbaikan', 'menunggu_nik', 'padan', 'qa', 'lolos']

function isEndorsed({ jenis, status }: OpenCases): boolean {
  return status === 'disahkan' || (jenis === 'usulan' && AT_MINISTRY.includes(status))
}

/** How the endorsed lists reach the ministry, and how its decision comes back: on paper, or on this installation. */
export async function tellMinistrySteps(act: Act, month: Month, taken: Taken): Promise<MonthStep[]> {
  if (!act.luar.includes('kementerian')) return [tellSending(month, taken), await tellDecision(act, month)]
  // a protected person who has not agreed waits neither for the hand-over nor for an answer
  const { rows } = await sql<{ undelivered: People | null; delivered: People | null }>`
    select json_agg(person) filter (where waits and may) as undelivered, json_agg(person) filter (where not waits) as delivered
    from (select ${isUndelivered} as waits, ${mayLeave} as may, ${personSql(act)} as person from perkara p
      where p.kode_kabkota = ${month.kode_kabkota} and p.tenggat is not null and ${isForMinistry}
        and (p.status = 'disahkan' or p.jenis = 'usulan' and p.status = any (${AT_MINISTRY}::text[]))) c`.execute(
    act.tx,
  )
  const [undelivered, delivered] = [rows[0]?.undelivered ?? [], rows[0]?.delivered ?? []]
  return [
    tellHandOver(month, taken, undelivered, await countReports(act, month)),
    await tellAnswer(act, month, delivered, undelivered.length),
  ]
}

/** The reports of deaths and moves that are not delivered yet, prepared or not. */
async function countReports(act: Act, { kode_kabkota }: Month): Promise<number> {
  const due = await findDueMutasi(act, kode_kabkota)
  const prepared = (await findPrepared(act)).filter((one) => one.kode_kabkota === kode_kabkota)
  return due.length + sumBy(prepared, ({ mutasi }) => mutasi)
}

function tellHandOver(month: Month, taken: Taken, waiting: People, reports: number): MonthStep {
  const sudah = [...taken].flatMap(([key, people]) => (key.endsWith(' recordPenyerahan') ? people : []))
  const said = [
    say('bulan.serah.kata', { sudah: formatPeople(sudah), jumlah: formatPeople(waiting) }),
    reports > 0 && say('bulan.serah.mutasi', { jumlah: reports }),
  ]
  return {
    nama: say('bulan.serah'),
    href: PENYERAHAN,
    keadaan: pickKeadaan({ giliran: waiting.length + reports > 0, selesai: sudah.length > 0 }),
    kata: said.filter(Boolean).join(' '),
    oleh: say('bulan.serah.oleh'),
    isForHead: true,
    tenggat: waiting.length > 0 ? sumOpen(month, ({ status }) => status === 'disahkan').tenggat : null,
  }
}

async function tellAnswer(act: Act, month: Month, waiting: People, undelivered: number): Promise<MonthStep> {
  const answers = await findJawabanMonth(act, month.kode_kabkota, month.periode)
  const count = (tahap: string) => answers.filter((one) => one.tahap === tahap).length
  const [siap, dicatat, sudah] = [count('siap'), count('dicatat'), count('selesai')]
  const tugas = await countTasks(act)
  const said = [
    say('bulan.jawaban.kata', { sudah, jumlah: formatPeople(waiting) }),
    siap > 0 && say('bulan.jawaban.siap', { jumlah: siap }),
    dicatat > 0 && say('bulan.jawaban.dicatat', { jumlah: dicatat }),
    tugas > 0 && say('bulan.jawaban.tugas', { jumlah: tugas }),
  ]
  return {
    nama: say('bulan.jawaban'),
    href: '/petugas/jawaban',
    keadaan: pickKeadaan({
      giliran: siap + tugas > 0,
      ditunggu: waiting.length + dicatat > 0,
      nanti: undelivered > 0,
      selesai: sudah > 0,
    }),
    kata: said.filter(Boolean).join(' '),
    oleh: say('bulan.jawaban.oleh'),
    tenggat: null,
  }
}

function tellSending(month: Month, taken: Taken): MonthStep {
  const { jumlah, people, tenggat } = sumOpen(
    month,
    ({ jenis, status }) => jenis === 'usulan' && status === 'disahkan',
  )
  const sudah = taken.get('usulan sendBatch') ?? []
  return {
    nama: say('bulan.kirim'),
    href: hrefOf('usulan', { bagian: 'semua', status: jumlah > 0 ? 'disahkan' : undefined }),
    keadaan: pickKeadaan({ ditunggu: jumlah > 0, selesai: sudah.length > 0 }),
    kata: say('bulan.kirim.kata', { sudah: formatPeople(sudah), jumlah: formatPeople(people) }),
    oleh: say('bulan.kirim.oleh'),
    tenggat,
  }
}

async function tellDecision({ tx }: Act, month: Month): Promise<MonthStep> {
  const { rows } = await sql`select from penetapan_kabkota
    where kode_kabkota = ${month.kode_kabkota} and periode = ${month.periode}`.execute(tx)
  const isDecided = rows.length > 0
  return {
    nama: say('bulan.penetapan'),
    href: PROGRESS,
    keadaan: isDecided ? 'selesai' : 'ditunggu',
    kata: say(isDecided ? 'bulan.penetapan.sudah' : 'bulan.penetapan.belum', {
      jumlah: formatPeople(sumOpen(month, isEndorsed).people),
    }),
    oleh: say('peran.menteri'),
    tenggat: isDecided ? null : startOfDate(`${addPeriode(month.periode, 1)}-01`),
  }
}
