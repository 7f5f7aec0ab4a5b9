import type { Act } from '../../platform/audit/act.ts'
import { say } from '../../platform/lib/language.ts'
import { periodeOf } from '../../core/periode/wib.ts'
import { defineAct } from '../../core/perkara/act.ts'
import { findCatatan, recordCatatan } from '../../core/perkara/catatan.ts'
import { Kata, Uuid } from '../../core/perkara/fields.ts'
import type { Look } from '../../core/perkara/look.ts'
import type { Begun, Perkara } from '../../core/perkara/perkara-store.ts'
import { defineKind } from '../../core/perkara/steps.ts'
import { handTiketAs, TiketAndPin } from '../../core/perkara/citizen/tiket.ts'
import { person } from '../../core/perkara/citizen/audience.ts'
import { findFakta } from '../../core/penduduk/open-individu.ts'
import { findKeluarga } from './keluarga/enter-keluarga.ts'
import { findPerson, type Person } from './open-person.ts'
import { shownName } from '../../core/penduduk/individu.ts'

/** The citizens' page that names the ways in. A card's QR code leads there. */
export const WAY_IN = '/bantuan-saya'

/**
 * Somebody may see their own data (UU 27/2022 article 7), also when they have never asked for anything. Nothing waits in such a case: it
 * is what their ticket opens (docs/panduan/orang.md). The ticket comes from an officer, on a household's card, or for a code by SMS.
 */
export const akses = defineKind('akses', {
  jalur: ['umum', 'kartu', 'telepon'],
  subject: 'individu',
  work: { kind: 'jawab', minutes: 15 },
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
      // any member may hold it, and the officer who printed it
      pembuat: person(['related', 'pastAid', 'contestAid']),
    },
    hasCounterPin: true,
    isKeyOnly: true,
    read: (_act, { jalur }) => ({ isForADay: jalur === 'telepon' }),
  },
  // biome-ignore format: one row of the table, one line
  table: [
    { dari: ['belum_ada'], tindakan: 'openAkses', oleh: { operator_desa: 'pengisi', verifikator: 'pengisi' }, ke: { diserahkan: '' }, jalur: ['umum'] },
    { dari: ['belum_ada'], tindakan: 'issueKartu', oleh: { operator_desa: 'pengisi', verifikator: 'pengisi' }, ke: { diserahkan: '' }, jalur: ['kartu'] },
    { dari: ['belum_ada'], tindakan: 'openByCode', oleh: { sistem: 'sistem' }, ke: { diserahkan: '' }, jalur: ['telepon'] },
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
  begin: async (act, { individu_id }) =>
    beginAkses(act, await findPerson(act, individu_id), { jalur: 'umum', kanal: 'loket' }),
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

/** Somebody has typed the code that went to their telephone. The caller hands the ticket. */
export const openByCode = defineAct(akses, 'openByCode', {
  ke: { diserahkan: {} },
  fields: { individu_id: Uuid },
  begin: async (act, { individu_id }) =>
    beginAkses(act, await findPerson(act, individu_id), { jalur: 'telepon', kanal: 'web' }),
})

export async function beginAkses(
  act: Act,
  found: Person,
  way: Pick<Begun, 'jalur' | 'kanal'>,
): Promise<Begun> {
  const { individu_id, kode_desa } = found
  const keluarga_id = await findKeluarga(act, found)
  return { ...way, periode: periodeOf(act.now), individu_id, keluarga_id, kode_desa }
}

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
