import type { Act } from '../../../platform/audit/act.ts'
import { bahasaShown, say } from '../../../platform/lib/language.ts'
import { formatAngka } from '../../../platform/lib/words/format.ts'
import { type LocalAid, mayName, pickRound } from '../../../core/kepesertaan/local-aid.ts'
import { formatPeriode } from '../../../core/periode/calendar.ts'
import { periodeOf } from '../../../core/periode/wib.ts'
import type { Cell } from '../../../core/perkara/look.ts'
import { type Deceased, formatAidState, hasEnded } from './aid-state.ts'

/** The programme's name, as far as this officer may read it. */
export function formatLocalName({ actor }: Act, { anggaran }: LocalAid): string {
  return mayName(actor, anggaran) ? anggaran.nama : say('setempat.nama')
}

/** Whether it goes on, what it gives and until when. */
export function formatLocalState(act: Act, aid: LocalAid, deceased?: Deceased): Cell {
  const { anggaran, rounds, isReceiving, isTwice } = aid
  if (hasEnded(deceased, anggaran.unit === 'individu' ? aid.individu_id : null))
    return formatAidState('berakhir')
  const tag = say(isReceiving ? 'keadaan_bantuan.ikut' : 'setempat.selesai')
  const tone = isReceiving ? 'good' : 'info'
  if (!mayName(act.actor, anggaran)) return { text: '', tag, tone }
  const jumlah = pickRound(aid, periodeOf(act.now))?.jumlah ?? 0
  const text = say('setempat.tiap_tahap', {
    isi: anggaran.barang ?? `Rp${formatAngka(bahasaShown(), jumlah)}`,
    bulan: formatPeriode(rounds.at(-1)?.months.at(-1) ?? anggaran.mulai),
  })
  return isTwice ? { text, tag: say('setempat.dua_kali'), tone: 'warn' } : { text, tag, tone }
}
