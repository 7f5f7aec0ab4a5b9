import assert from 'node:assert/strict'
import { HUBUNGAN } from '../../../src/core/penduduk/keluarga/keluarga.ts'
import { addPeriode } from '../../../src/core/periode/wib.ts'
import { WELL_OFF } from '../cases.ts'
import { handLetter, signLetter } from '../aid/kelayakan.ts'
import { BUKTI, type LifeEvent, record, rehouse, type Scene, split } from './life-events.ts'
import type { Office } from './office.ts'
import { familiesOf, type Person, type Story } from './story.ts'

/** Officers' mistakes and tricks, and how they are put right. */
export const MISHAPS = {
  'the operator joins her to his family': (scene) => join(scene, scene.she, suitorOf(scene)),
  'the operator joins him to her family': (scene) => join(scene, suitorOf(scene), scene.she),
  'the operator splits off each child': async (scene) => {
    for (const child of [...scene.adults, ...scene.children]) await split(scene, 'leaveKeluarga', child, [])
  },
  'the operator takes it back': ({ story }) => story.undo?.() ?? false,
  'she turns out to be alive': revive,
  'her Sembako is ended': (scene) => proposeEnd(scene, scene.she),
  'his Sembako is ended': (scene) => proposeEnd(scene, suitorOf(scene)),
  'she contests it and wins': contest,
} satisfies Record<string, LifeEvent>

const suitorOf = ({ story }: Scene): Person => story.suitors[0] ?? assert.fail('no suitor')

async function join(scene: Scene, guest: Person, host: Person): Promise<void> {
  const said = { nomor_anggota: host.nik, hubungan_keluarga: HUBUNGAN.famili_lain }
  await record(scene, 'joinKeluarga', guest, said)
  rehouse(scene.story, [guest], host.family)
}

async function revive(scene: Scene): Promise<void> {
  const { office, she } = scene
  const said = { individu_id: she.individu_id, arah: 'hidup', sumber: 'keluarga', bukti: BUKTI }
  await office.post('rina', 'individu/tellKematian', said)
  she.isDead = false
  restore(scene)
}

/** The places come back, and each month without them is owed. */
function restore({ office, story }: Scene): void {
  for (const { place, periode: first } of story.ended.splice(0)) {
    story.places.push(place)
    for (let periode = first; periode < office.periode; periode = addPeriode(periode, 1))
      story.debts.push({ place, periode })
  }
}

async function proposeEnd({ office, story }: Scene, { individu_id, family }: Person): Promise<void> {
  const perkara_id = office.newId()
  const seen = { individu_id, program: 'BPNT', sumber_kelayakan: 'lapangan', bukti: BUKTI }
  await office.post('rina', `perkara/${perkara_id}/openKelayakan`, seen)
  await office.post('budi', `perkara/${perkara_id}/assessKelayakan`, {
    ke: 'diusulkan_tidak_layak',
    ...WELL_OFF,
  })
  await handLetter(office.regency, perkara_id)
  story.perkara_id = perkara_id
  family.excludedFrom = addPeriode(office.periode, 1)
}

/** When the time to answer is over, the head confirms this month's endings, and the regent signs them. */
export async function signEndings(office: Office, stories: readonly Story[]): Promise<void> {
  const next = addPeriode(office.periode, 1)
  const due = stories.filter((story) => familiesOf(story).some(({ excludedFrom }) => excludedFrom === next))
  for (const { perkara_id } of due)
    await office.post('hendra', `perkara/${perkara_id}/confirmKelayakan`, { ke: 'disetujui', ...WELL_OFF })
  if (due.length > 0) await signLetter(office.regency, office.periode, office.today)
}

async function contest(scene: Scene): Promise<void> {
  const { office, story, she } = scene
  const path = `perkara/${office.newId()}`
  const said = { akar_id: story.perkara_id, kanal: 'loket', isi: 'Itu mobil majikan saya.' }
  await office.post('rina', `${path}/submitKeberatan`, said)
  await office.post('sri', `${path}/reviewKeberatan`, { alasan: 'kabul' })
  await office.post('nurul', `${path}/decideKeberatan`, {
    ke: 'dikabulkan',
    kata: 'Mobil itu milik majikannya.',
  })
  she.family.excludedFrom = undefined
  restore(scene)
}
