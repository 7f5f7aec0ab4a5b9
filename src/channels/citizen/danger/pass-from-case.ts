import { withholdCase } from '../../../core/kabar/withheld.ts'
import { getRow } from '../../../core/perkara/perkara-store.ts'
import { openPertolongan } from '../../../intake/pertolongan/open-pertolongan.ts'
import { type ActDeps, runAct } from '../../../platform/audit/act.ts'
import { type Holder, holderActor } from '../../../administration/akses/ticket/holder.ts'
import type { Said } from './watch-form.tsx'

/**
 * Hands on a danger that a ticket's holder typed on the case's page. Anybody can hold a ticket about a person, so asking
 * for silence here keeps only this case's notices from her telephone; the officer can silence the number.
 */
export async function passFromCase(deps: ActDeps, holder: Holder, said: Said): Promise<boolean> {
  const { perkara_id, jenis, kode_desa } = await runAct(deps, holderActor(holder), async (act) => {
    const perkara = await getRow(act, holder.akar_id)
    const { individu_id } = perkara
    if (individu_id !== null && said.bahaya.includes('silence'))
      await withholdCase(act, { perkara_id: perkara.perkara_id, individu_id, nomor: null })
    return perkara
  })
  const { isPromised } = await openPertolongan(deps, {
    ...said,
    telepon: null,
    kode_wilayah: kode_desa,
    perkara_id,
    form_id: holder.tiket,
    pembaca: jenis === 'pengaduan' ? 'pengawas' : 'dinas',
  })
  return isPromised
}
