import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { countForBpjs } from '../../../benefits/pbi/deliver-bpjs.ts'
import { findDaerahMonth } from '../../../benefits/penetapan/daerah-store.ts'
import { nextPeriode, startOfDate } from '../../../core/periode/wib.ts'
import { countUndelivered, MOST_COUNTED } from '../kabar/surat.ts'
import { hrefOf } from '../queue/queue-address.ts'
import { type Month, type MonthStep, type OpenCases, pickKeadaan, sumOpen } from './bulan.ts'

/** What follows the lists: matching, BPJS where it is absent, notices, payments, and the regency's own programmes. */
export async function tellAidSteps(act: Act, month: Month): Promise<MonthStep[]> {
  return [
    ...(act.luar.includes('bpjs') ? await tellBpjs(act, month) : []),
    await tellMatching(act, month),
    await tellNotices(act, month),
    await tellPayments(act, month),
    ...(await tellPrograms(act, month)),
  ]
}

async function tellBpjs(act: Act, month: Month): Promise<MonthStep[]> {
  const belum = await countForBpjs(act)
  const { jumlah, tenggat } = sumOpen(month, ({ status }) => status === 'didaftarkan_bpjs')
  const step: MonthStep = {
    nama: say('bulan.bpjs'),
    href: '/petugas/peserta',
    keadaan: belum > 0 ? 'giliran' : 'ditunggu',
    kata: say('bulan.bpjs.kata', { belum, jumlah }),
    oleh: say('bulan.dua_petugas'),
    tenggat,
  }
  return jumlah > 0 ? [step] : []
}

function isDiffering({ jenis, status }: OpenCases): boolean {
  return jenis === 'perbaikan' || (jenis === 'usulan' && ['perlu_perbaikan', 'menunggu_nik'].includes(status))
}

async function tellMatching(act: Act, month: Month): Promise<MonthStep> {
  const { kode_kabkota, periode } = month
  const since = startOfDate(`${periode}-01`)
  const { jumlah, tenggat } = sumOpen(month, isDiffering)
  const { rows } = await sql<{ daftar: Date | null; jawaban: Date | null; isAsked: boolean }>`
    select (select max(waktu) from padan_daftar where kode_kabkota = ${kode_kabkota}) as daftar,
      (select max(c.waktu) from padan_berkas b
        join pencatatan c on c.pencatatan_id = b.pencatatan_id and c.kode_kabkota = b.kode_kabkota
        where b.kode_kabkota = ${kode_kabkota}) as jawaban,
      exists (select from padan_individu
        where kode_kabkota = ${kode_kabkota} and diperiksa_pada >= ${since}) as "isAsked"`.execute(act.tx)
  const { daftar = null, jawaban = null, isAsked = false } = rows[0] ?? {}
  const isByFile = act.luar.includes('dukcapil')
  const isOut = isByFile && daftar !== null && (jawaban === null || jawaban < daftar)
  const said = [
    say(isAsked ? 'bulan.padan.sudah' : 'bulan.padan.belum'),
    isOut && say('bulan.padan.diambil'),
    isByFile && !isOut && !isAsked && say('bulan.padan.bebas'),
    jumlah > 0 && say('bulan.padan.beda', { jumlah }),
  ]
  return {
    nama: say('bulan.padan'),
    href: isByFile ? '/petugas/pemadanan' : hrefOf('usulan', { bagian: 'semua', status: 'perlu_perbaikan' }),
    keadaan: pickKeadaan({ giliran: jumlah > 0, ditunggu: isOut, selesai: isAsked }),
    kata: said.filter(Boolean).join(' '),
    oleh: say(isByFile ? 'bulan.padan.oleh_berkas' : 'bulan.padan.oleh'),
    tenggat,
  }
}

async function tellNotices(act: Act, { kode_kabkota }: Month): Promise<MonthStep> {
  const { jumlah, tenggat } = await countUndelivered(act, kode_kabkota)
  return {
    nama: say('bulan.kabar'),
    href: '/petugas/kabar',
    keadaan: pickKeadaan({ giliran: jumlah > 0 }),
    kata: say(jumlah < MOST_COUNTED ? 'bulan.kabar.kata' : 'bulan.kabar.banyak', { jumlah }),
    oleh: say('bulan.kabar.oleh'),
    tenggat,
  }
}

async function tellPayments({ tx }: Act, { kode_kabkota, periode }: Month): Promise<MonthStep> {
  const { rows } = await sql`select from pembayaran
    where kode_kabkota = ${kode_kabkota} and waktu >= ${startOfDate(`${periode}-01`)} limit 1`.execute(tx)
  return {
    nama: say('bulan.bayar'),
    href: '/petugas/pembayaran',
    keadaan: rows.length > 0 ? 'selesai' : 'ditunggu',
    kata: say(rows.length > 0 ? 'bulan.bayar.sudah' : 'bulan.bayar.belum'),
    oleh: say('bulan.bayar.oleh'),
    tenggat: null,
  }
}

async function tellPrograms(act: Act, { kode_kabkota, periode }: Month): Promise<MonthStep[]> {
  const programs = await findDaerahMonth(act, kode_kabkota, periode)
  return programs.map(({ nama, keadaan, menunggu, href }) => ({
    nama: say('bulan.daerah', { judul: nama }),
    href,
    keadaan: pickKeadaan({
      giliran: keadaan === 'belum_diusulkan' || keadaan === 'menunggu_kepala',
      ditunggu: keadaan !== 'selesai',
      selesai: true,
    }),
    kata: `${say(`bulan.daerah.${keadaan}`)} ${say('bulan.daerah.usulan', { jumlah: menunggu })}`,
    oleh: say('bulan.daerah.oleh'),
    isForHead: true,
    tenggat: keadaan === 'selesai' ? null : startOfDate(`${nextPeriode(periode)}-01`),
  }))
}
