import { type Act, type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import type { Bahasa } from '../../../platform/lib/words/words.ts'
import { MAX_NAMA, squeeze } from '../../../core/form/read-fields.ts'
import { audienceOf } from '../../../core/perkara/citizen/audience.ts'
import { getRow, type PerkaraRow } from '../../../core/perkara/perkara-store.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { readAccess } from '../../../administration/akses/ticket/access.ts'
import { type Holder, holderActor } from '../../../administration/akses/ticket/holder.ts'
import { type CaseReading, findReadings } from '../../../fieldwork/pendamping/client/coordinate.ts'
import {
  findPendampingCode,
  giveConsent,
  listActivePendamping,
  renewOwnConsent,
} from '../../../fieldwork/pendamping/client/give-consent.ts'
import { notePendampingDay } from '../../../fieldwork/pendamping/client/limits-store.ts'
import {
  type ConsentOfCase,
  listConsentsOfCase,
} from '../../../fieldwork/pendamping/client/persetujuan-store.ts'
import { CONSENT_CHOICES, findConsentTerms } from '../../../fieldwork/pendamping/pendamping.ts'
import { sessionOf } from '../../../fieldwork/pendamping/run-pendamping.ts'

/** Who accompanies her, with which consent, and when a coordinator has read her case. */
export interface OwnPendamping
  extends Pick<
    ConsentOfCase,
    'pemegang_id' | 'nama' | 'lembaga' | 'waktu' | 'sampai' | 'keperluan' | 'cara'
  > {
  isShared: boolean
  /** She gave it here, with a ticket that a companion has held, so it opens no reason and no aid. */
  isUnproven: boolean
  readings: readonly CaseReading[]
}

/** Null without a consent in force, and for a neighbour who proposed her. */
export async function readOwnPendamping(
  act: Act,
  perkara: PerkaraRow,
  { pengusul }: Holder,
): Promise<OwnPendamping | null> {
  const last = pengusul === 'lain' ? undefined : (await listConsentsOfCase(act, perkara)).at(-1)
  if (!last?.isInForce) return null
  const { pemegang_id, nama, lembaga, waktu, sampai, keperluan, cara } = last
  const isShared = last.lembaga_id !== null
  const isUnproven = cara === 'tiket' && !last.didengar && keperluan.includes('menerima_kabar')
  const readings = isShared ? await findReadings(act, perkara) : []
  return { pemegang_id, nama, lembaga, waktu, sampai, keperluan, cara, isShared, isUnproven, readings }
}

/** The ticket is the person's own. Whether the village may know its PIN is another matter (`Access`). */
export function isOwnToConsent({ pengusul, key }: Holder): boolean {
  return pengusul !== 'lain' && pengusul !== 'keluarga' && key === undefined
}

export type TypedConsent = Readonly<
  Partial<Record<'kode' | 'keperluan' | 'nama' | 'sendiri' | 'perpanjang', string>>
>
export type ConsentFault = 'kode' | 'keperluan' | 'nama'

/**
 * She lets a companion follow her proposal, or renews what she gave here. Returns the fields to correct, or who
 * accompanies her now. Problems: perkara.tidak_ada for a ticket that may not, pendamping.belum_masuk.
 */
export async function consentOnOwnPage(
  deps: ActDeps,
  holder: Holder,
  typed: TypedConsent,
  bahasa: Bahasa,
): Promise<ConsentFault[] | OwnPendamping> {
  const run = <T>(fn: (act: Act) => Promise<T>): Promise<T> => runAct(deps, holderActor(holder), fn)
  const { perkara, present } = await run(async (act) => {
    const row = await getRow(act, holder.akar_id)
    const hasUsulan = audienceOf(row.jenis, holder).shows.includes('proposal')
    if (!hasUsulan || !isOwnToConsent(holder) || (await readAccess(act, row, holder)).isCard)
      throw new Problem('perkara.tidak_ada')
    return { perkara: row, present: await readOwnPendamping(act, row, holder) }
  })
  const kode = (typed.kode ?? '')
    .toUpperCase()
    .replace(/[\s-]/g, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1')
  const pendamping = (await listActivePendamping(deps.db, holder.kode_kabkota)).find(
    ({ pendamping_id, kecamatan }) =>
      kecamatan.includes(perkara.kode_desa.slice(0, 6)) &&
      (present
        ? pendamping_id === present.pemegang_id
        : findPendampingCode(deps.keystore, pendamping_id) === kode),
  )
  if (present && !(pendamping && typed.perpanjang)) return present
  const choice = CONSENT_CHOICES.find((one) => one === typed.keperluan)
  const nama = squeeze(typed.nama).slice(0, MAX_NAMA).toWellFormed()
  const faults = (['kode', 'nama', 'keperluan'] as const).filter((_, at) => ![pendamping, nama, choice][at])
  if (!pendamping || (!present && faults.length > 0)) return faults
  await notePendampingDay(deps.db, sessionOf(pendamping), pendamping.pendamping_id)
  await run(async (act) => {
    if (present || !choice) return renewOwnConsent(act, perkara)
    const terms = findConsentTerms(choice, dateOf(act.now))
    const isShared = terms.isShared && !typed.sendiri
    return giveConsent(act, perkara, { ...terms, isShared, pendamping, tiket: holder.tiket, nama, bahasa })
  })
  return (await run((act) => readOwnPendamping(act, perkara, holder))) ?? ['kode']
}
