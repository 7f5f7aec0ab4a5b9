import { sql } from 'kysely'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { listRounds } from '../../../core/kepesertaan/anggaran.ts'
import { formatTanggal } from '../../../core/periode/calendar.ts'
import { addPeriode, periodeOf } from '../../../core/periode/wib.ts'
import { ownKabkota } from '../../../core/perkara/approval/usul-store.ts'
import type { Cell, Link, LookAbout, Section } from '../../../core/perkara/look.ts'
import { withQuery } from '../../../core/perkara/queue/queue-address.ts'
import { listMonthsFrom } from '../../../core/aturan/owed-months.ts'
import { programAddress } from '../../program/public.ts'
import { findScheme, listPeriods, periodOf, type Scheme } from '../reconcile/scheme.ts'
import { formatPeriod } from '../reconcile/tell-findings.ts'
import { findJadwal, type Jadwal } from './jadwal-store.ts'
import { mayName } from '../../../core/kepesertaan/local-aid.ts'
import { isVillageRegister } from '../../../platform/db/installation/pihak.ts'

export const ANNOUNCERS = ['kepala_opd', 'verifikator', 'operator_desa'] as const

const ANNOUNCE = '/petugas/pembayaran/announceJadwal'
const WITHDRAW = '/petugas/pembayaran/withdrawJadwal'

/** For a programme's page: what is announced for the officer's region, and the way to the form. */
export async function lookJadwal(act: Act, program: string): Promise<{ sections: Section[]; acts: Link[] }> {
  // a village's own register sends no SMS
  const scheme = isVillageRegister(act) ? null : await findAnnounced(act, program)
  if (!scheme) return { sections: [], acts: [] }
  const list = await findNear(act, scheme)
  const rows = list.map((one): Cell[] => {
    const round = { program, periode: one.periode, wilayah: one.kode_wilayah }
    const change = withQuery(ANNOUNCE, { ...round, hari_salur: one.tanggal, tempat_salur: one.tempat })
    const isOwn = act.actor.tugas.some((kode) => one.kode_wilayah.startsWith(kode))
    return [
      one.nama,
      formatPeriod(scheme, one.periode),
      isOwn ? { text: formatDay(one), href: change } : formatDay(one),
      isOwn ? { text: say('withdrawJadwal'), href: withQuery(WITHDRAW, round) } : '',
    ]
  })
  const columns = [
    say('wilayah'),
    say('buku.tahap'),
    say('jadwal_bayar.kapan'),
    say('lihat_laporan.pembatalan'),
  ]
  return {
    sections: rows.length > 0 ? [{ title: say('jadwal_bayar.judul'), columns, rows }] : [],
    acts: [{ text: say('announceJadwal'), href: withQuery(ANNOUNCE, { program }) }],
  }
}

/** For both forms: the programme, its rounds by name, and the announcement that is meant. */
export const aboutJadwal: LookAbout = async (act, typed) => {
  const scheme = await findAnnounced(act, typed['program'])
  if (!scheme) return null
  const { program, nama, anggaran } = scheme
  const month = periodeOf(act.now)
  const known = (await findNear(act, scheme)).find(
    (one) => one.periode === typed['periode'] && one.kode_wilayah === typed['wilayah'],
  )
  const told = known
    ? [
        [say('wilayah'), known.nama],
        [say('buku.tahap'), formatPeriod(scheme, known.periode)],
        [say('jadwal_bayar.kapan'), formatDay(known)],
      ]
    : []
  const months = anggaran ? listRounds(anggaran).flat() : listMonthsFrom(addPeriode(month, -3), 5)
  return {
    title: nama,
    sections: [{ title: say('buku.tentang'), rows: [[say('program'), nama], ...told] }],
    beside: [],
    links: [],
    presets: [],
    values: { periode: periodOf(scheme, month)[0] ?? month },
    back: { href: programAddress(program), text: nama },
    chosen: { program, ...(known && { periode: known.periode, wilayah: known.kode_wilayah }) },
    choices: {
      periode: listPeriods(scheme, months).map((value) => ({ value, text: formatPeriod(scheme, value) })),
    },
  }
}

async function findAnnounced(act: Act, program: unknown): Promise<Scheme | null> {
  if (typeof program !== 'string' || !ANNOUNCERS.some((one) => one === act.actor.peran)) return null
  const scheme = await findScheme(act, ownKabkota(act), program)
  if (!scheme?.anggaran) return scheme
  return scheme.anggaran.ditetapkan && mayName(act.actor, scheme.anggaran) ? scheme : null
}

/** With the name of each region. */
async function findNear(act: Act, { kode_kabkota, program }: Scheme): Promise<(Jadwal & { nama: string })[]> {
  const isNear = (kode: string): boolean =>
    act.actor.tugas.some((own) => own.startsWith(kode) || kode.startsWith(own))
  const list = (await findJadwal(act, kode_kabkota)).filter(
    (one) => one.program === program && isNear(one.kode_wilayah),
  )
  if (list.length === 0) return []
  const { rows } = await sql<{ kode: string; nama: string }>`
    select kode, nama from wilayah where kode = any (${list.map((one) => one.kode_wilayah)}::text[])`.execute(
    act.tx,
  )
  const names = new Map(rows.map(({ kode, nama }) => [kode, nama]))
  return list.map((one) => ({ ...one, nama: names.get(one.kode_wilayah) ?? one.kode_wilayah }))
}

function formatDay({ tanggal, tempat }: Jadwal): string {
  return `${formatTanggal(tanggal)}, ${tempat}`
}
