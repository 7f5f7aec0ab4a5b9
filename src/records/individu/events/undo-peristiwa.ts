import type { Act } from '../../../platform/audit/act.ts'
import { tellPhone } from '../../../core/kabar/follow-phone.ts'
import { Problem } from '../../../platform/lib/problem.ts'
import { changeIndividu } from '../../../core/penduduk/change-individu.ts'
import { findMembers } from '../../../core/penduduk/keluarga/head-keluarga.ts'
import { faktaOf, type IndividuFakta } from '../../../core/penduduk/individu.ts'
import { HUBUNGAN } from '../../../core/penduduk/keluarga/keluarga.ts'
import { replaceCard } from '../../../core/penduduk/keluarga/keluarga-store.ts'
import { findFaktaRiwayat } from '../../../core/penduduk/open-individu.ts'
import { dateOf } from '../../../core/periode/wib.ts'
import { defineOfficeAct } from '../../../core/perkara/act.ts'
import { Kata, Uuid } from '../../../core/perkara/fields.ts'
import { returnTakenAid } from '../keluarga/share-aid.ts'
import { findPerson } from '../open-person.ts'
import {
  findPeristiwa,
  isSamePlace,
  mayRead,
  type Peristiwa,
  readStandings,
  recordPeristiwa,
  type Standing,
} from './peristiwa-penting.ts'
import { voidKelahiran } from './void-kelahiran.ts'
import { restorePlace } from '../../../core/penduduk/keluarga/restore-place.ts'

/**
 * An event was recorded by mistake: everybody stands again where they stood before it, and their facts are as they were. The event
 * stays on record, with who undid it and why. The village office undoes what it may read. Problems: peristiwa.tidak_ada;
 * peristiwa.sudah_berubah when something else has changed since, which has to be undone first.
 */
export const undoPeristiwa = defineOfficeAct('individu', 'undoPeristiwa', {
  correction: { final: 'pembatalan' },
  oleh: ['operator_desa', 'verifikator'],
  fields: { individu_id: Uuid, peristiwa_penting_id: Uuid, bukti: Kata },
  async run(act, { peristiwa_id, individu_id, peristiwa_penting_id, bukti }) {
    const person = await findPerson(act, individu_id)
    const event = (await findPeristiwa(act, person)).find(
      (one) => one.peristiwa_penting_id === peristiwa_penting_id,
    )
    if (!event || event.jenis === 'pembatalan' || !mayRead(act, event))
      throw new Problem('peristiwa.tidak_ada')
    if (event.dibatalkan) return
    const said = { jenis: 'pembatalan', mulai: dateOf(act.now), bukti, rincian: event.jenis } as const
    const ids = { peristiwa_penting_id: peristiwa_id, membatalkan_id: peristiwa_penting_id }
    await recordPeristiwa(act, [person], { ...ids, ...said }, () =>
      restore(act, event, person.kode_kabkota, bukti),
    )
  },
})

async function restore(act: Act, event: Peristiwa, kode_kabkota: string, bukti: string): Promise<void> {
  const ids = event.sesudah.map(({ individu_id }) => individu_id)
  const now = await readStandings(act, ids, kode_kabkota)
  if (event.sesudah.some((one) => !isSamePlace(one, now.get(one.individu_id))))
    throw new Problem('peristiwa.sudah_berubah')
  const beforeOf = new Map(event.sebelum.map((one) => [one.individu_id, one]))
  for (const after of event.sesudah) {
    const before = beforeOf.get(after.individu_id)
    if (before && before.versi !== after.versi) await restoreFacts(act, before, after, bukti)
    await restorePlace(act, before, after, { mulai: event.mulai, kode_kabkota })
    if (!before) await voidKelahiran(act, event, after.individu_id, kode_kabkota)
    const [{ individu_id, keluarga_id }, asal_id] = [after, before?.keluarga_id]
    if (isHead(after) && keluarga_id && asal_id && keluarga_id !== asal_id)
      await returnTakenAid(act, { individu_id, asal_id, keluarga_id, kode_kabkota })
  }
  if (event.kartu) await replaceCard(act, { ...event.kartu, kode_kabkota })
  await requireOneHead(act, event, kode_kabkota)
}

/** Somebody has joined a family since, a newborn for example, who would stay behind without its head; or it has another head by now. */
async function requireOneHead(
  act: Act,
  { sebelum, sesudah }: Peristiwa,
  kode_kabkota: string,
): Promise<void> {
  const headsOf = (list: readonly Standing[]) => list.flatMap((one) => (isHead(one) && one.keluarga_id) || [])
  const made = headsOf(sesudah).filter((id) => sebelum.every(({ keluarga_id }) => keluarga_id !== id))
  for (const keluarga_id of [...made, ...headsOf(sebelum)]) {
    const members = await findMembers(act, keluarga_id, kode_kabkota)
    if (members.length > 0 && members.filter(isHead).length !== 1)
      throw new Problem('peristiwa.sudah_berubah')
  }
}

function isHead({ hubungan_keluarga }: Pick<Standing, 'hubungan_keluarga'>): boolean {
  return hubungan_keluarga === HUBUNGAN.kepala_keluarga
}

/** What the event changed is again as before, in a new version; other facts that changed since stay. */
async function restoreFacts(
  act: Act,
  { individu_id, versi }: Standing,
  after: Standing,
  bukti: string,
): Promise<void> {
  const versions = await findFaktaRiwayat(act, individu_id)
  const old = versions.find((one) => one.versi === versi)
  const changed = versions.find((one) => one.versi === after.versi)
  const [newest] = versions
  if (!old || !changed || !newest) throw new Problem('peristiwa.tidak_ada')
  const [was, then, is] = [faktaOf(old), faktaOf(changed), faktaOf(newest)]
  const differ = (name: keyof IndividuFakta, one: IndividuFakta, other: IndividuFakta) =>
    JSON.stringify(one[name]) !== JSON.stringify(other[name])
  const names = (Object.keys({ ...was, ...then }) as (keyof IndividuFakta)[]).filter((name) =>
    differ(name, was, then),
  )
  if (names.some((name) => differ(name, then, is))) throw new Problem('peristiwa.sudah_berubah')
  const fakta: Partial<IndividuFakta> = Object.fromEntries(names.map((name) => [name, was[name]]))
  const { sumber, tanggal_sumber } = old
  await changeIndividu(act, { individu_id, fakta, sumber, tanggal_sumber, bukti })
  await tellPhone(act, individu_id, fakta)
}
