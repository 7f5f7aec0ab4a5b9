import { findBundles } from '../../../src/benefits/pembayaran/catatan/catatan-store.ts'
import { addDays } from '../../../src/platform/lib/date.ts'
import { PINDAH_JOB } from '../../../src/records/individu/pindah/move-regency.ts'
import { IZIN } from '../aid/mitra.ts'
import { act } from '../regency.ts'
import { type Office, officersOf, signIn } from './office.ts'
import type { Partner } from './read-month.ts'
import { copyPeople, type Program, PROGRAMS, REGENCIES, type Story } from './story.ts'

/** Each head confirms or refuses what waits, as its story says. `others`: what becomes of the notes of no story. */
export async function decideNotes(
  office: Office,
  stories: readonly Story[],
  others: Story['verdict'] = 'confirm',
): Promise<void> {
  const notes = await office.query<{ bundel_id: string; individu_id: string }>(
    'select bundel_id, individu_id from catatan_bantuan where individu_id is not null',
  )
  const personOf = new Map(notes.map((one) => [one.bundel_id, one.individu_id]))
  const storyOf = (id: string): Story | undefined =>
    stories.find(({ records }) => records.has(personOf.get(id) ?? ''))
  for (const kode of REGENCIES) {
    const { head } = officersOf(kode)
    const waiting = await act(office.regency, signIn(head), (own) => findBundles(own, 1000))
    for (const id of waiting)
      storyOf(id)?.diary.push(`${office.today} a note for the head of ${kode}: ${storyOf(id)?.verdict}`)
    for (const story of waiting.flatMap((id) => storyOf(id) ?? []))
      if (story.verdict === 'confirm' && story.unseen?.family === story.people[0]?.family)
        story.unseen = undefined
    for (const [verdict, catatan_dipilih] of Map.groupBy(waiting, (id) => storyOf(id)?.verdict ?? others))
      if (verdict !== 'wait')
        await office.post(head, `catatan_bantuan/${verdict}Catatan`, { catatan_dipilih })
    await office.work()
  }
  // moves that have waited for the head
  if (stories.some(({ hasMoved, changedIn }) => hasMoved && changedIn === office.periode))
    await office.work(PINDAH_JOB)
  for (const story of stories.filter(({ verdict }) => verdict === 'confirm')) {
    const { changedIn, confirmed } = story
    const periode = changedIn === confirmed.changedIn ? confirmed.periode : office.periode
    story.confirmed = { people: copyPeople(story), changedIn, periode }
  }
}

/** The ministry's month, from the promise of its seed to the lists. */
export async function decideMonth(office: Office): Promise<void> {
  const { periode } = office
  const seed = { periode, benih: `padi ${periode}` }
  await office.post('ratna', 'benih/promiseBenih', seed)
  await office.setDay(20)
  await office.post('ratna', 'benih/openBenih', seed)
  const decree = { peristiwa_id: office.newId(), periode, dasar: 'Kepmensos 210/HUK/2026' }
  await office.post('ratna', 'penetapan/determineMonth', decree)
  await office.post('lestari', 'penetapan/determineMonth', decree)
  await office.work()
}

/** A bank for each regency, for a year. */
export async function admitPartners(office: Office): Promise<Partner[]> {
  const partners: Partner[] = []
  for (const kode of REGENCIES)
    partners.push(await admitPartner(office, `bank-${kode}-${office.periode}`, [kode]))
  return partners
}

/** The regions lie in one regency. */
export async function admitPartner(
  office: Office,
  sender_id: string,
  regions: readonly string[],
): Promise<Partner> {
  const { verifier, head } = officersOf(regions[0]?.slice(0, 4) ?? '')
  const izin = {
    ...IZIN,
    peristiwa_id: office.newId(),
    kode_mitra: sender_id,
    membayar: 'ya',
    program_mitra: PROGRAMS,
    wilayah_mitra: regions.join('\n'),
    hari_terakhir: addDays(office.today, 365),
  }
  await office.post(office.hasMinistry ? 'ratna' : verifier, 'mitra/recordMitra', izin)
  const { hasil } = await office.post(office.hasMinistry ? 'joko' : head, 'mitra/recordMitra', izin)
  return { sender_id, kunci: hasil.kunci_mitra }
}

export async function recordKuota(
  office: Office,
  kode_kabkota: string,
  program: Program,
  jumlah: number,
): Promise<void> {
  const decree = { program, kode_kabkota, periode: office.periode, jumlah, dasar: 'SK 9/2026' }
  await office.post('ratna', 'kuota/recordKuota', decree)
}
