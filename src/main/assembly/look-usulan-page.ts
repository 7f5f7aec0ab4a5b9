import { declaredIn } from '../../channels/citizen/propose/declared-in.ts'
import { withoutReporter } from '../../channels/citizen/propose/reporter.ts'
import { tellStatement } from '../../channels/citizen/propose/tell-statement.ts'
import { lookGanda } from '../../records/ganda/look-ganda.ts'
import { lookHealth, lookKeluarga } from '../../records/individu/public.ts'
import { lookPemadanan } from '../../records/padan/public.ts'
import { type Lead, type LookCase, withLead } from '../../core/perkara/look.ts'
import { DECIDERS, describeTypedUsulan, lookTyping, lookUsulan, usulan } from '../../intake/usulan/public.ts'
import {
  lookAbsence,
  lookApproach,
  lookFamilyRefusal,
  lookTemuan,
  lookVerifikasi,
  visitToday,
} from '../../benefits/verifikasi/public.ts'
import { lookTugas } from '../../fieldwork/kiriman/tugas/look-tugas.ts'
import { lookRumah } from '../../measures/peta/look-houses.ts'
import { lookHeldFile } from '../../intake/impor/public.ts'
import { hidesPerson } from '../../core/perkara/secret.ts'
import { lookEmergency } from '../../intake/kejadian/emergency-store.ts'
import { say } from '../../platform/lib/language.ts'

const EVIDENCE: readonly Lead[] = ['finding', 'criteria', 'said', 'change']
const REQUEST: readonly Lead[] = ['person', 'said']

/** What those who decide need, by status. In any other status, only the person. */
const NEEDS: Readonly<Record<string, readonly Lead[]>> = {
  diajukan: REQUEST,
  perlu_dilengkapi: REQUEST,
  daftar_awal: REQUEST,
  daftar_akhir: REQUEST,
  terverifikasi_lapangan: EVIDENCE,
  perlu_verifikasi_ulang: EVIDENCE,
  usul_tidak_layak: EVIDENCE,
  tidak_layak: EVIDENCE,
  perlu_perbaikan: ['identity'],
  menunggu_nik: ['identity'],
}

/**
 * The page of a proposal, joined from several folders: the person and their statement, and the findings of officers
 * and the civil registry.
 */
export const lookUsulanPage: LookCase = async (act, perkara, wilayah) => {
  const { isReported, ...look } = await lookUsulan(act, perkara, {
    tell: (isi) => tellStatement(isi, wilayah),
    declaredIn,
    withoutReporter,
  })
  const [person, ...said] = look.sections
  const typed = [...(await describeTypedUsulan(act, [perkara])).values()]
  const holds = [
    ...typed.map((text) => ({ title: say('status.diketik'), rows: [[text]] })),
    ...lookTyping(act, perkara),
    ...(await lookApproach(act, perkara, isReported)),
    ...(await lookEmergency(act, perkara)),
    ...(await lookAbsence(act, perkara.individu_id)),
    ...(await lookFamilyRefusal(act, perkara)),
    ...(await lookHeldFile(act, perkara)),
  ]
  const found = [
    ...withLead('matter', holds),
    ...(await lookVerifikasi(act, usulan, perkara)),
    ...(await lookTemuan(act, hidesPerson(perkara) ? { ...perkara, keluarga_id: null } : perkara)),
    ...withLead('person', await lookRumah(act, perkara)),
    ...(await lookPemadanan(act, perkara)),
    ...withLead('matter', await lookGanda(act, perkara)),
    ...withLead('family', await lookKeluarga(act, perkara)),
  ]
  const isVisitor = act.actor.peran === 'petugas_lapangan'
  const visit = await lookTugas(act, perkara)
  const asked = isVisitor ? await lookHealth(act, perkara.individu_id) : []
  const sections = [...(person ? [person] : []), ...found, ...withLead('said', said), ...asked]
  const needs = DECIDERS.includes(act.actor.peran) ? (NEEDS[perkara.status] ?? ['person']) : REQUEST
  return { ...look, ...visit, values: isVisitor ? visitToday(act) : {}, sections, needs }
}
