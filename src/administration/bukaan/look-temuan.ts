import { sql } from 'kysely'
import { Value } from 'typebox/value'
import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { formatTanggal } from '../../core/periode/calendar.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { dateOf } from '../../core/periode/wib.ts'
import { Uuid } from '../../core/perkara/fields.ts'
import type { Cell, Choice, Look } from '../../core/perkara/look.ts'
import type { OfficeSection } from '../../core/petugas/home.ts'
import { PERAN_CARI } from '../../core/petugas/petugas.ts'
import { formatMinute } from '../../core/periode/clock.ts'
import { findAsked } from './find-bukaan.ts'
import { closeTemuanBukaan } from './temuan-acts.ts'
import { type Work, defineWork } from '../../core/work/work.ts'

interface Temuan {
  temuan_bukaan_id: string
  nama: string
  temuan: string
  hari: string
  lihat_id: string | null
  pemilik: string
  tenggat: string
  penutup: string | null
  ditutup_pada: Date | null
  hasil: string | null
  dasar: string | null
}

const PAGE = '/petugas/temuan_bukaan'
const MOST = 200

export const TEMUAN_SECTION: OfficeSection = {
  path: PAGE,
  nama: 'noun.temuan_bukaan',
  keterangan: 'noun.temuan_bukaan.petunjuk',
  peran: [...closeTemuanBukaan.oleh, 'auditor'],
  isDerived: true,
  isRare: true,
}

/** The findings that this officer may read: the open ones with owner and last day, and what came of the others. */
export async function lookTemuanBukaan(act: Act): Promise<Look> {
  const all = await findTemuan(act)
  const asked = await findAsked(
    act,
    all.flatMap(({ lihat_id }) => lihat_id ?? []),
  )
  const tell = ({ nama, temuan, hari, lihat_id }: Temuan): Cell[] => {
    const person = asked.find((one) => one.lihat_id === lihat_id)
    const link = person && {
      text: say('temuan.orang', { hari: formatTanggal(hari) }),
      href: `/petugas/individu/${person.individu_id}`,
    }
    return [nama, say(`temuan_bukaan.${temuan}`), link && PERAN_CARI.includes(act.actor.peran) ? link : hari]
  }
  const columnsOf = (...more: string[]) =>
    ['tentang_id', 'temuan_bukaan', 'hari_bukaan', ...more].map((key) => say(key))
  const open = {
    title: say('temuan.terbuka'),
    columns: columnsOf('temuan.pemilik', 'kolom.tenggat', 'kolom.langkah'),
    rows: all.filter(({ hasil }) => hasil === null).map((one) => [...tell(one), ...tellOpen(act, one)]),
  }
  const closed = {
    title: say('temuan.ditutup'),
    columns: columnsOf('hasil_temuan', 'kolom.oleh', 'kolom.tanggal'),
    rows: all.flatMap((one) => {
      const { hasil, dasar, penutup, ditutup_pada } = one
      if (ditutup_pada === null) return []
      return [
        [...tell(one), `${say(`hasil_temuan.${hasil}`)} (${dasar})`, penutup ?? '', dateOf(ditutup_pada)],
      ]
    }),
  }
  return { sections: closed.rows.length > 0 ? [open, closed] : [open] }
}

function tellOpen(act: Act, { temuan_bukaan_id, pemilik, tenggat }: Temuan): Cell[] {
  const close = {
    text: say('closeTemuanBukaan'),
    href: `${PAGE}/closeTemuanBukaan?temuan_bukaan_id=${temuan_bukaan_id}`,
  }
  return [
    say(`peran.${pemilik}`),
    tenggat < todayOf(act) ? { text: tenggat, tag: say('temuan.terlambat'), tone: 'bad' } : tenggat,
    pemilik === act.actor.peran ? close : '',
  ]
}

/** The open ones by their last day, then the last closed. The database says who may read which. */
async function findTemuan({ tx }: Act): Promise<Temuan[]> {
  const { rows } = await sql<Temuan>`
    select t.temuan_bukaan_id, p.nama, t.temuan, t.hari, t.lihat_id, t.pemilik, t.tenggat, c.nama as penutup,
      t.ditutup_pada, t.hasil, t.dasar
    from temuan_bukaan t join petugas p on p.petugas_id = t.tentang_id left join petugas c on c.petugas_id = t.ditutup_oleh
    order by t.ditutup_pada desc nulls first, t.tenggat, t.temuan_bukaan_id limit ${MOST}`.execute(tx)
  return rows
}

/** The open findings that this officer's role must close. */
export async function chooseTemuanBukaan(act: Act): Promise<Choice[]> {
  return (await findTemuan(act))
    .filter(({ hasil, pemilik }) => hasil === null && pemilik === act.actor.peran)
    .map(({ temuan_bukaan_id: value, nama, temuan, hari }) => {
      return { value, text: `${nama}, ${formatTanggal(hari)}: ${say(`temuan_bukaan.${temuan}`)}` }
    })
}

/** The other officers of this regency, former ones too, and the one that a link has chosen. */
export async function chooseOpener({ tx, actor }: Act, chosen?: string): Promise<Choice[]> {
  const { rows } = await sql<Choice>`
    select p.petugas_id as value, p.nama as text from petugas p
    where p.petugas_id <> ${actor.petugas_id} and (p.petugas_id::text = ${chosen ?? ''} or p.petugas_id in (
      select petugas_id from penugasan where left(kode_wilayah, 4) = any (${actor.kabkota.split(',')}::text[])))
    order by p.nama, p.petugas_id`.execute(tx)
  return rows
}

/** The look-up from whose answer the form was opened. */
export async function chooseAsked(act: Act, chosen?: string): Promise<Choice[]> {
  const asked = Value.Check(Uuid, chosen) ? await findAsked(act, [chosen]) : []
  return asked
    .filter(({ petugas_id }) => petugas_id === act.actor.petugas_id)
    .map(({ lihat_id: value, waktu }) => ({
      value,
      text: say('temuan.dicari', { kapan: formatMinute(waktu) }),
    }))
}

export const breachesWork: Work = defineWork('temuan_bukaan', {
  cost: { kind: 'kantor', class: 'task', unit: 'office', minutes: 15 },
  owners: closeTemuanBukaan.oleh,
  whenLate: ['auditor'],
  href: PAGE,
  waiting: () => sql`
    select (tenggat + 1)::timestamp at time zone 'Asia/Jakarta' as due, waktu as since
    from temuan_bukaan where hasil is null`,
})
