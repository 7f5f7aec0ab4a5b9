import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { findJawabanMonth } from '../../../benefits/jawaban/jawaban-store.ts'
import { countTasks } from '../../../benefits/jawaban/tasks.ts'
import { isUndelivered } from '../../../benefits/pengesahan/hand-over-state.ts'
import { isForMinistry, mayLeave } from '../../../benefits/pengesahan/izin-store.ts'
import { PENYERAHAN } from '../../../benefits/penyerahan/look-penyerahan.ts'
import { addPeriode, startOfDate } from '../../../core/periode/wib.ts'
import { PROGRESS } from '../progress/progress-page.tsx'
import { hrefOf } from '../queue/queue-address.ts'
import { say } from '../frame/words.ts'
import { type Month, type MonthStep, type OpenCases, pickKeadaan, sumOpen } from './bulan.ts'

type Taken = ReadonlyMap<string, number>

const AT_MINISTRY: readonly string[] = ['dikirim', 'perlu_perbaikan', 'menunggu_nik', 'padan', 'qa', 'lolos']

function isEndorsed({ jenis, status }: OpenCases): boolean {
  return status === 'disahkan' || (jenis === 'usulan' && AT_MINISTRY.includes(status))
}

/** How the endorsed lists reach the ministry, and how its decision comes back: on paper, or on this installation. */
export async function tellMinistrySteps(act: Act, month: Month, taken: Taken): Promise<MonthStep[]> {
  if (!act.luar.includes('kementerian')) return [tellSending(month, taken), await tellDecision(act, month)]
  // a protected person who has not agreed waits neither for the hand-over nor for an answer
  const { rows } = await sql<{ undelivered: number; delivered: number }>`
    select count(*) filter (where waits and may)::int as undelivered, count(*) filter (where not waits)::int as delivered
    from (select ${isUndelivered} as waits, ${mayLeave} as may from perkara p
      where p.kode_kabkota = ${month.kode_kabkota} and p.tenggat is not null and ${isForMinistry}
        and (p.status = 'disahkan' or p.jenis = 'usulan' and p.status = any (${AT_MINISTRY}::text[]))) c`.execute(
    act.tx,
  )
  const { undelivered = 0, delivered = 0 } = rows[0] ?? {}
  return [tellHandOver(month, taken, undelivered), await tellAnswer(act, month, delivered, undelivered)]
}

function tellHandOver(month: Month, taken: Taken, jumlah: number): MonthStep {
  const sudah = [...taken].reduce((sum, [key, n]) => (key.endsWith(' recordPenyerahan') ? sum + n : sum), 0)
  return {
    nama: say('bulan.serah'),
    href: PENYERAHAN,
    keadaan: pickKeadaan({ giliran: jumlah > 0, selesai: sudah > 0 }),
    kata: say('bulan.serah.kata', { sudah, jumlah }),
    oleh: say('bulan.serah.oleh'),
    isForHead: true,
    tenggat: jumlah > 0 ? sumOpen(month, ({ status }) => status === 'disahkan').tenggat : null,
  }
}

async function tellAnswer(act: Act, month: Month, jumlah: number, undelivered: number): Promise<MonthStep> {
  const answers = await findJawabanMonth(act, month.kode_kabkota, month.periode)
  const count = (tahap: string) => answers.filter((one) => one.tahap === tahap).length
  const [siap, dicatat, sudah] = [count('siap'), count('dicatat'), count('selesai')]
  const tugas = await countTasks(act)
  const said = [
    say('bulan.jawaban.kata', { sudah, jumlah }),
    siap > 0 && say('bulan.jawaban.siap', { jumlah: siap }),
    dicatat > 0 && say('bulan.jawaban.dicatat', { jumlah: dicatat }),
    tugas > 0 && say('bulan.jawaban.tugas', { jumlah: tugas }),
  ]
  return {
    nama: say('bulan.jawaban'),
    href: '/petugas/jawaban',
    keadaan: pickKeadaan({
      giliran: siap + tugas > 0,
      ditunggu: jumlah + dicatat > 0,
      nanti: undelivered > 0,
      selesai: sudah > 0,
    }),
    kata: said.filter(Boolean).join(' '),
    oleh: say('bulan.jawaban.oleh'),
    tenggat: null,
  }
}

function tellSending(month: Month, taken: Taken): MonthStep {
  const { jumlah, tenggat } = sumOpen(
    month,
    ({ jenis, status }) => jenis === 'usulan' && status === 'disahkan',
  )
  const sudah = taken.get('usulan sendBatch') ?? 0
  return {
    nama: say('bulan.kirim'),
    href: hrefOf('usulan', { bagian: 'semua', status: jumlah > 0 ? 'disahkan' : undefined }),
    keadaan: pickKeadaan({ ditunggu: jumlah > 0, selesai: sudah > 0 }),
    kata: say('bulan.kirim.kata', { sudah, jumlah }),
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
      jumlah: sumOpen(month, isEndorsed).jumlah,
    }),
    oleh: say('peran.menteri'),
    tenggat: isDecided ? null : startOfDate(`${addPeriode(month.periode, 1)}-01`),
  }
}
