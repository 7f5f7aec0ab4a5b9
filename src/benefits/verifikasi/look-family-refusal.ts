import type { Act } from '../../platform/audit/act.ts'
import { phrase } from '../../platform/lib/language.ts'
import { linkCases } from '../../core/perkara/case-names.ts'
import type { Section } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { getAlasan } from '../../intake/usulan/alasan.ts'
import { DECIDERS } from '../../intake/usulan/look-usulan.ts'
import { findFamilyRefusals, type FamilyRefusal, wasHeld } from './family-refusals.ts'

/** On the page of a proposal: the relative's refusal that holds it, and how it is released. */
export async function lookFamilyRefusal(act: Act, { perkara_id, status }: Perkara): Promise<Section[]> {
  if (!DECIDERS.includes(act.actor.peran)) return []
  const refusal = (await findFamilyRefusals(act, [perkara_id])).get(perkara_id)
  if (!refusal) return []
  const caseOf = await linkCases(act, [refusal], 'keluarga')
  const next = (await wasHeld(act, perkara_id))
    ? phrase('Tolak juga, atau nyatakan layak dan tulis di Bukti mengapa sebab itu tidak berlaku.')
    : status === 'menunggu_pengesahan'
      ? phrase('Daftarnya sudah dibekukan. Kepala dinas bisa membubarkannya sebelum suratnya disahkan.')
      : phrase('Bila dinyatakan layak, usulan ini ditahan dan kembali ke verifikator untuk dilihat lagi.')
  const rows = [
    [phrase('Siapa'), caseOf(refusal.perkara_id)],
    [
      phrase('Sebab'),
      { text: `${formatReason(refusal)} `, tag: formatStage(refusal), tone: 'warn' as const },
    ],
    [phrase('Berikutnya'), next],
  ]
  return [{ title: phrase('Ada penolakan yang menyangkut seluruh keluarga'), rows }]
}

export function formatReason({ alasan }: FamilyRefusal): string {
  return phrase(getAlasan(alasan).kata)
}

function formatStage({ status }: FamilyRefusal): string {
  if (status === 'tidak_disepakati') return phrase('oleh musyawarah')
  return status === 'tidak_layak' ? phrase('sudah ditegaskan') : phrase('belum ditegaskan')
}
