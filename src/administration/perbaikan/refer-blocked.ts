import { Type } from 'typebox'
import { Value } from 'typebox/value'
import type { Act } from '../../platform/audit/act.ts'
import { ownKabkota } from '../../core/perkara/approval/usul-store.ts'
import { say } from '../../platform/lib/language.ts'
import { Problem } from '../../platform/lib/problem.ts'
import { uuidFrom } from '../../platform/lib/uuid.ts'
import { lockIndividuBulk } from '../../core/penduduk/open-individu.ts'
import { dateOf, lastOf } from '../../core/periode/wib.ts'
import { defineOfficeAct } from '../../core/perkara/act.ts'
import { KodeKabkota, Uuid } from '../../core/perkara/fields.ts'
import type { Cell, LookAbout } from '../../core/perkara/look.ts'
import { loadWilayah } from '../../core/wilayah/wilayah.ts'
import { openNames } from '../../intake/impor/mend/tell-ralat.ts'
import { countOpened, referPeople } from '../../records/padan/without-nik/refer-desa.ts'
import { BOARD } from './board-store.ts'
import { type BlockedPerson, findBlocked } from './find-blocked.ts'

/** Everybody whom the act would refer. Each name is logged. */
const aboutBlocked: LookAbout = async (act, { kode_kabkota: typed }) => {
  const kode_kabkota = Value.Check(KodeKabkota, typed) ? typed : ownKabkota(act)
  const people = await findReferable(act, kode_kabkota)
  const names = await openNames(act, idsOf(people))
  const rows = people.map(({ individu_id, kode_desa, href, due }): Cell[] => [
    { text: names.get(individu_id)?.nama_lengkap ?? '', href },
    loadWilayah().nama(kode_desa),
    dateOf(lastOf(due)),
  ])
  const title = say('terhalang.jumlah', { jumlah: people.length })
  return {
    title: loadWilayah().nama(kode_kabkota),
    sections: [{ title, columns: [say('kolom.nama'), say('label.desa'), say('kolom.tenggat')], rows }],
    beside: [],
    links: [],
    presets: [],
    values: {},
    back: { href: BOARD, text: say('menu.perbaiki') },
    chosen: { kode_kabkota, daftar_rujukan: digestOf(people) },
  }
}

/**
 * Opens a referral for each person in the officer's region whose missing NIK holds up aid. `daftar_rujukan` comes from the page that
 * names them, so that nobody else is referred. Problem rujukan.daftar_berubah.
 */
export const referTerhalang = defineOfficeAct('anomali', 'referTerhalang', {
  oleh: ['verifikator'],
  isFromRow: true,
  correction: { by: 'rujukan/closeRujukan' },
  about: aboutBlocked,
  fields: { kode_kabkota: KodeKabkota, daftar_rujukan: Uuid },
  hands: Type.Object({ dirujuk: Type.Integer() }),
  async run(act, { peristiwa_id, kode_kabkota, daftar_rujukan }) {
    // asked twice, because another officer may have referred them while this one waited for the lock
    await lockIndividuBulk(act, idsOf(await findReferable(act, kode_kabkota)))
    const dirujuk = await countOpened(act, peristiwa_id, kode_kabkota)
    if (dirujuk > 0) return { dirujuk }
    const people = await findReferable(act, kode_kabkota)
    if (digestOf(people) !== daftar_rujukan) throw new Problem('rujukan.daftar_berubah')
    for (const [kode_desa, own] of Map.groupBy(people, (one) => one.kode_desa))
      await referPeople(act, peristiwa_id, kode_desa, idsOf(own))
    return { dirujuk: people.length }
  },
})

/** By village. */
export async function findReferable(act: Act, kode_kabkota: string): Promise<BlockedPerson[]> {
  if (!act.actor.kabkota.split(',').includes(kode_kabkota)) throw new Problem('sesi.di_luar_wilayah')
  const blocked = await findBlocked(act, kode_kabkota)
  return blocked.filter((one) => one.needsReferral).toSorted((a, b) => a.kode_desa.localeCompare(b.kode_desa))
}

export function digestOf(people: readonly BlockedPerson[]): string {
  return uuidFrom('terhalang', idsOf(people).toSorted().join())
}

function idsOf(people: readonly BlockedPerson[]): string[] {
  return people.map((one) => one.individu_id)
}
