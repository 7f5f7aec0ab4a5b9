import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { findCatatan, recordCatatan } from '../../core/perkara/catatan.ts'
import { Kata, Uuid } from '../../core/perkara/fields.ts'
import type { Look } from '../../core/perkara/look.ts'
import type { Perkara } from '../../core/perkara/perkara-store.ts'
import { defineKind } from '../../core/perkara/steps.ts'
import { handTiketAs, TiketAndPin } from '../../core/perkara/tiket.ts'
import { person } from '../../core/perkara/audience.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { findKeluarga } from './enter-keluarga.ts'
import { findPerson } from './open-person.ts'
import { shownName } from '../../core/penduduk/individu.ts'

/**
 * Somebody may see their own data (UU 27/2022 article 7), also when they have never asked for anything. Nothing waits in such a case: it
 * is what their ticket opens (docs/panduan/orang.md).
 */
export const akses = defineKind('akses', {
  jalur: ['umum'],
  subject: 'individu',
  details: async (_act, ids) => new Map(ids.map((id) => [id, null])),
  tempo: {},
  citizen: {
    title: 'kasus.perkara.aksesJudul',
    statusTexts: ['kasus.perkara.akses'],
    historyTexts: 'bulan.langkahKata',
    audiences: {
      subjek: {
        ...person(['related', 'pastAid', 'contestAid', 'death', 'recorded', 'services']),
        isKnown: () => true,
      },
    },
    hasCounterPin: true,
  },
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'openAkses', oleh: { operator_desa: 'pengisi', verifikator: 'pengisi' }, ke: { diserahkan: '' } },
  ],
})

/**
 * Hands a ticket to a person of the register whom the officer knows or whose papers they saw. `dikenal`: how they made sure. Problem
 * individu.tidak_ada.
 */
export const openAkses = defineAct(akses, 'openAkses', {
  correction: { by: 'givePin' },
  ke: { diserahkan: {} },
  fields: { individu_id: Uuid, dikenal: Kata },
  hands: TiketAndPin,
  async begin(act, { individu_id: asked }) {
    const found = await findPerson(act, asked)
    const { individu_id, kode_desa } = found
    const keluarga_id = await findKeluarga(act, found)
    const periode = periodeOf(act.now)
    return { jalur: 'umum', kanal: 'loket', periode, individu_id, keluarga_id, kode_desa }
  },
  write: (act, cases) =>
    recordCatatan(
      act,
      akses,
      cases.map(({ perkara, input: { peristiwa_id: catatan_id, dikenal: isi } }) => {
        return { catatan_id, perkara, jenis: 'pernyataan' as const, isi }
      }),
    ),
  hand: handTiketAs('subjek'),
})

/** To whom the ticket was given, and how the officer knew them. */
export async function lookAkses(act: Act, perkara: Perkara): Promise<Look> {
  const individu_id = perkara.individu_id ?? ''
  const title = shownName(await findFakta(act, individu_id))
  const said = await findCatatan(act, akses, perkara)
  const rows = [
    [{ text: say('lihat_individu.buka_halaman_orangnya'), href: `/petugas/individu/${individu_id}` }],
    ...said.map(({ isi }) => [say('lihat_individu.dikenali_karena'), isi]),
  ]
  return { title, sections: [{ title: say('lihat_individu.tiket_akses'), rows }] }
}
