import { sql } from 'kysely'
import { type Audience, outsider, person } from '../../core/perkara/citizen/audience.ts'
import type { CitizenPage } from '../../core/perkara/citizen/citizen.ts'
import { standsSql } from '../../core/perkara/undo/standing.ts'
import { readJanji, readVisited } from './pertemuan/read-janji.ts'

const PERSON = person(['related', 'notes', 'reason', 'aid', 'contestAid', 'death', 'proposal', 'services'], {
  usul_tidak_layak: 'terverifikasi_lapangan',
})

const PROPOSER: Audience = {
  ...PERSON,
  // in an outage, and without a NIK, nothing was matched
  hears: (step) =>
    PERSON.hears(step) &&
    !(step.tindakan === 'recordPemadanan' && ['dikirim', 'menunggu_nik'].includes(step.ke)),
  async isKnown({ tx }, { perkara_id, kode_kabkota }) {
    const { rows } = await sql`
      select from peristiwa e
      where perkara_id = ${perkara_id} and kode_kabkota = ${kode_kabkota} and ke = 'layak' and ${standsSql()} limit 1`.execute(
      tx,
    )
    return rows.length > 0
  },
}

const NEIGHBOUR_ACTS = ['submitUsulan', 'submitLapangan', 'requestCompletion', 'completeUsulan']

/**
 * Somebody who proposed another person sees that the proposal was received, waits for their answer, or was withdrawn.
 * Everything else is only for the person.
 */
const NEIGHBOUR: Audience = {
  ...outsider(['notes', 'proposal', 'services'], NEIGHBOUR_ACTS, (status) =>
    status === 'perlu_dilengkapi' || status === 'ditarik' ? status : 'diajukan',
  ),
  takes: NEIGHBOUR_ACTS,
}

const BEFORE_VISIT = ['diajukan', 'daftar_awal', 'daftar_akhir', 'perlu_verifikasi_ulang']

export const citizen: CitizenPage = {
  title: 'kasus.hasilJudul',
  statusTexts: ['kasus.statusKata', 'kasus.penyerahan'],
  historyTexts: 'bulan.langkahKata',
  smsTexts: 'sms.status',
  audiences: { pembuat: PROPOSER, lain: NEIGHBOUR },
  toldTo: 'family',
  hasCounterPin: true,
  showsMissedDate: true,
  read(act, perkara, { pengusul }) {
    if (pengusul === 'lain') return {}
    if (['terverifikasi_lapangan', 'usul_tidak_layak'].includes(perkara.status))
      return readVisited(act, perkara)
    return BEFORE_VISIT.includes(perkara.status) ? readJanji(act, perkara) : {}
  },
}

/** The statuses at which page and letter say that a proposal was not approved. */
export const REFUSED: readonly string[] = [
  'tidak_disepakati',
  'tidak_layak',
  'tidak_ditetapkan',
  'tidak_ditetapkan_daerah',
]
