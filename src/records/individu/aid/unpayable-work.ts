import { findUnresolved, type Penahanan } from '../../../core/kepesertaan/payee/unpayable.ts'
import { findFaktaBulk } from '../../../core/penduduk/open-individu.ts'
import { shownName } from '../../../core/penduduk/individu.ts'
import { dateOf, periodeOf, addPeriode, endOfDate } from '../../../core/periode/wib.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { defineWork, type Work } from '../../../core/work/work.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { recordAuditBulk } from '../../../platform/audit/audit-store.ts'
import { say } from '../../../platform/lib/language.ts'
import { formatBantuan } from './look-catatan-bantuan.ts'
import { findRecordBulk, mayOpen, type Person } from '../open-person.ts'
import { addDays } from '../../../platform/lib/date.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'

const OWNERS: readonly string[] = ['verifikator', 'kepala_opd']
const GUARDIAN_DAYS = 7
const MOST_SHOWN = 20

export const unpayableWork: Work = defineWork('penahanan', {
  cost: { kind: 'bahaya', class: 'task', unit: 'family', minutes: 6 },
  owners: OWNERS,
  whenLate: [],
  href: '/petugas/individu',
  isUrgent: true,
  waiting: async (act) =>
    (await findOwn(act)).map((one) => ({ due: endOfDate(lastDayOf(one)), individu_id: one.individu_id })),
})

/** The payees whom no list may pay, with what became of their month and what to do. */
export async function lookUnpayable(act: Act): Promise<Section[]> {
  const all = OWNERS.includes(act.actor.peran) ? await findOwn(act) : []
  if (all.length === 0) return []
  // children first: only for them can an officer act at once
  const shown = all
    .toSorted((a, b) => a.sebab.localeCompare(b.sebab) || a.hasil.localeCompare(b.hasil))
    .slice(0, MOST_SHOWN)
  const open: Person[] = []
  for (const person of await findRecordBulk(
    act,
    shown.map((one) => one.individu_id),
  ))
    if (await mayOpen(act, person)) open.push(person)
  const facts = await findFaktaBulk(
    act,
    open.flatMap(({ records }) => records),
  )
  const openings = open
    .filter(({ individu_id }) => facts.has(individu_id))
    .map(({ individu_id, kode_kabkota }) => ({
      jenis: 'individu.open',
      kode_kabkota,
      subject_id: individu_id,
      isi: { keperluan: 'diperiksa' },
    }))
  await recordAuditBulk(act, openings)
  const rows = shown.map((one): Cell[] => {
    const { individu_id, sebab } = one
    const fakta = facts.get(individu_id)
    const text = say(`penahanan.langkah.${sebab}`)
    const mayName = fakta && sebab === 'anak' && act.actor.peran === 'verifikator'
    return [
      fakta
        ? { text: shownName(fakta), href: `/petugas/individu/${individu_id}` }
        : say('catatan_bantuan.tanpa_nama'),
      `${formatBantuan(one.program)}, ${formatPeriode(one.periode)}`,
      formatPenahanan(one),
      mayName ? { text, href: `/petugas/individu/recordKuasa?individu_id=${individu_id}` } : text,
    ]
  })
  if (all.length > shown.length)
    rows.push([say('catatan_bantuan.lainnya', { jumlah: all.length - shown.length }), '', '', ''])
  const columns = [say('nama'), say('label.program'), say('label.keadaan'), say('label.selanjutnya')]
  return [{ title: say('penahanan.judul'), columns, rows }]
}

export function formatPenahanan({ sebab, hasil }: Pick<Penahanan, 'sebab' | 'hasil'>): string {
  return `${say(`penahanan.sebab.${sebab}`)} ${say(`penahanan.hasil.${hasil}`)}`
}

async function findOwn(act: Act): Promise<Penahanan[]> {
  const found: Penahanan[] = []
  for (const kode_kabkota of act.actor.kabkota.split(','))
    found.push(...(await findUnresolved(act, kode_kabkota)))
  return found
}

/** Only a list names a successor, so a death has until the next month's is due. */
function lastDayOf({ sebab, waktu }: Penahanan): string {
  return sebab === 'anak' ? addDays(dateOf(waktu), GUARDIAN_DAYS) : `${addPeriode(periodeOf(waktu), 2)}-07`
}
