import type { Handover } from '../../../core/kepesertaan/payee/kuasa.ts'
import { findNeeds } from '../../../core/penduduk/akomodasi/akomodasi-store.ts'
import { formatInstructions } from '../../../core/penduduk/akomodasi/instructions.ts'
import { type IndividuVersi, shownName } from '../../../core/penduduk/individu.ts'
import { findFakta } from '../../../core/penduduk/open-individu.ts'
import type { Cell, Section } from '../../../core/perkara/look.ts'
import { defineWork, type Work, type WorkItem } from '../../../core/work/work.ts'
import type { Act } from '../../../platform/audit/act.ts'
import { say } from '../../../platform/lib/language.ts'
import { findRecordBulk, mayOpen, openPerson } from '../open-person.ts'
import { findKuasaMatters, type KuasaMatter } from './find-kuasa-matters.ts'
import { canCollect } from './record-kuasa.ts'

const READERS: readonly string[] = ['verifikator', 'kepala_opd']
const PAGE = '/petugas/individu'
const MOST_SHOWN = 20

/** Without it, money waits at a bank for somebody who cannot come, or goes to a relative who keeps it. */
export const kuasaWork: Work = defineWork('kuasa', {
  cost: { kind: 'pembayaran', class: 'task', unit: 'family', minutes: 6 },
  owners: ['verifikator'],
  whenLate: ['kepala_opd'],
  href: PAGE,
  async waiting(act, reader) {
    const items: WorkItem[] = []
    for (const one of await findOwn(act)) {
      if (reader === 'owner' && !(await mayOpen(act, one.person))) continue
      // for the other causes, the list first says what to ask her
      const href = reader === 'owner' && one.sebab === 'antar' ? addressOfMatter(one) : PAGE
      items.push({ due: one.due, individu_id: one.person.individu_id, href })
    }
    return items
  },
})

/** The handovers that wait, each with how to meet the person and a link to the filled-in form. */
export async function lookKuasaWork(act: Act): Promise<Section[]> {
  const all = READERS.includes(act.actor.peran) ? await findOwn(act) : []
  if (all.length === 0) return []
  const shown: KuasaMatter[] = []
  for (const one of all) if (shown.length < MOST_SHOWN && (await mayOpen(act, one.person))) shown.push(one)
  const needs = await findNeeds(
    act,
    shown.map(({ person }) => person.individu_id),
  )
  const rows: Cell[][] = []
  for (const one of shown) {
    const { individu_id } = await openPerson(act, one.person.individu_id, 'diperiksa')
    const fakta = await findFakta(act, individu_id)
    const step = await suggestStep(act, one, fakta)
    rows.push([
      { text: shownName(fakta), href: `/petugas/individu/${individu_id}` },
      [say(`kuasa.sebab.${one.sebab}`), ...formatInstructions(act, needs.of(individu_id))].join(' '),
      act.actor.peran === 'verifikator' ? step : step.text,
    ])
  }
  if (all.length > shown.length)
    rows.push([say('catatan_bantuan.lainnya', { jumlah: all.length - shown.length }), '', ''])
  const columns = [say('nama'), say('label.keadaan'), say('label.selanjutnya')]
  return [{ title: say('tugas.kuasa'), columns, rows, isWordy: true }]
}

/** Suggests her as the family's collector only if `recordKuasa` would take her. */
async function suggestStep(
  act: Act,
  matter: KuasaMatter,
  fakta: IndividuVersi,
): Promise<{ text: string; href: string }> {
  const { sebab, person, other_id } = matter
  if (sebab === 'keluarga' && other_id) {
    const [payee] = await findRecordBulk(act, [other_id])
    if (!payee || !(await canCollect(act, payee, person, fakta)))
      return { text: say('kuasa.langkah.bukan_pengambil'), href: kuasaAddress(person.individu_id) }
  }
  return { text: say(`kuasa.langkah.${sebab}`), href: addressOfMatter(matter) }
}

/** The form of `recordKuasa`, filled in. */
export function kuasaAddress(individu_id: string, cara_terima?: Handover, wakil_id?: string): string {
  const values = { individu_id, ...(cara_terima && { cara_terima }), ...(wakil_id && { wakil_id }) }
  return `/petugas/individu/recordKuasa?${new URLSearchParams(values)}`
}

function addressOfMatter({ sebab, person: { individu_id }, other_id, held }: KuasaMatter): string {
  switch (sebab) {
    case 'ditunda':
      return kuasaAddress(individu_id, held?.isi.cara_terima, other_id)
    case 'antar':
      return kuasaAddress(individu_id, 'diantar')
    case 'sendirian':
      return kuasaAddress(individu_id)
    case 'keluarga':
      return kuasaAddress(other_id ?? individu_id, 'diambilkan', individu_id)
    case 'tanya':
      return kuasaAddress(individu_id, 'diambilkan', other_id)
  }
}

async function findOwn(act: Act): Promise<KuasaMatter[]> {
  const found: KuasaMatter[] = []
  for (const kode_kabkota of act.actor.kabkota.split(','))
    found.push(...(await findKuasaMatters(act, kode_kabkota)))
  return found
}
