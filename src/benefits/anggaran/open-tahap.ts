import { Type } from 'typebox'
import type { Act } from '../../platform/audit/act.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { todayOf } from '../../core/periode/local-day.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { requireConfirmed } from '../../core/perkara/approval/approval.ts'
import { Tanggal, Uuid } from '../../core/perkara/fields.ts'
import { NomorTahap } from './add-penerima.ts'
import { openRounds } from './book-rounds.ts'
import { aboutAnggaran, listOpenable } from './look-anggaran.ts'
import { lockState, recordChange, refuse, type State } from './own-anggaran.ts'

const FIELDS = { anggaran_id: Uuid, nomor_tahap: NomorTahap, batas_bayar: Type.Optional(Tanggal) }

interface Asked {
  anggaran_id: string
  nomor_tahap: number
  batas_bayar?: string
}

/** Two officers open a regency's next round, for the names that its decrees have signed. Problems: anggaran.belum_ditetapkan, masukan.tidak_sah. */
export const openTahap = defineOfficeAct('anggaran', 'openTahap', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'changePenerima' },
  kedua: 'verifikator',
  oleh: ['kepala_opd'],
  fields: FIELDS,
  async check(act, input) {
    if (input.batas_bayar && input.batas_bayar < todayOf(act))
      throw refuse('batas_bayar', 'galat.tempo_lewat')
    if (listAsked(await lockState(act, input.anggaran_id), input).length === 0)
      throw refuse('nomor_tahap', 'galat.tahap_berikut')
  },
  run: open,
})

/** A village's operator opens up to three rounds alone, since two officers have fixed names, amounts and months. Problems as above. */
export const openTahapDesa = defineOfficeAct('anggaran', 'openTahapDesa', {
  isFromRow: true,
  about: aboutAnggaran,
  correction: { by: 'changePenerima' },
  oleh: ['operator_desa'],
  fields: FIELDS,
  async run(act, input) {
    requireConfirmed(act)
    if (input.batas_bayar && input.batas_bayar < todayOf(act))
      throw refuse('batas_bayar', 'galat.tempo_lewat')
    await open(act, input)
  },
})

async function open(act: Act, asked: Asked): Promise<void> {
  const state = await lockState(act, asked.anggaran_id)
  const numbers = listAsked(state, asked)
  if (numbers.length === 0) return
  await openRounds(act, state, numbers, asked.batas_bayar)
  await recordChange(act, state.anggaran, 'open_tahap', {
    tahap: numbers,
    sidik: state.signed.at(-1)?.sidik ?? null,
  })
}

/** The rounds up to the one that is asked. None, if it is open already. */
function listAsked(state: State, { nomor_tahap }: Asked): number[] {
  if (state.anggaran.mendadak) throw refuse('anggaran_id', 'galat.anggaran_mendadak')
  if (state.signed.length === 0) throw new Problem('anggaran.belum_ditetapkan')
  if (nomor_tahap <= state.opened.length) return []
  const numbers = listOpenable(state)
  if (!numbers.includes(nomor_tahap)) throw refuse('nomor_tahap', 'galat.tahap_berikut')
  return numbers.filter((nomor) => nomor <= nomor_tahap)
}
