import { type Matter, readMatters } from '../../../../src/administration/tugas/matters.ts'
import { confirmInsured, insureBeside } from '../../../../src/benefits/pbi/tempat.ts'
import { DECLARED } from '../../../../src/main/assembly/features.ts'
import { sumBy } from '../../../../src/platform/lib/sum.ts'
import { storeEarlier } from '../../aid/catatan-bantuan.ts'
import { act } from '../../regency.ts'
import { type Office, officersOf, signIn } from '../office.ts'
import { HOME, noteFault, type Person, REGENCIES, regencyOf } from '../story.ts'
import type { Tale } from './tale.ts'

const ABOUT_INSURANCE = /pbi|bpjs|peserta/i

function listInsured({ script, story }: Tale): Person[] {
  return script.isInsured ? story.people.slice(0, 1) : []
}

export async function insure(office: Office, tales: readonly Tale[]): Promise<void> {
  const ids = tales.flatMap(listInsured).map(({ individu_id }) => individu_id)
  const since = '2026-01-01'
  await act(office.regency, 'sistem', async (sistem) => {
    await insureBeside(
      sistem,
      HOME,
      'di_luar',
      ids.map((individu_id) => ({ individu_id, perkara_id: null })),
    )
    await confirmInsured(sistem, HOME, ids, since)
  })
  const said = { program: 'PBI', status: 'ikut', sumber: 'bpjs', tanggal_sumber: since, kode_kabkota: HOME }
  await storeEarlier(
    office.regency,
    ids.map((individu_id) => ({ ...said, individu_id, kepesertaan_id: office.newId() })),
  )
}

/** An insured person who has died or moved is in a file for BPJS, or is dated work until then. */
export async function judgeInsurance(office: Office, tales: readonly Tale[]): Promise<void> {
  if (tales.flatMap(listInsured).length === 0) return
  await office.passNight()
  const files = await readBpjsFiles(office)
  const work = await readInsuranceWork(office)
  // a batch names nobody, so it must be large enough
  let room = sumBy(work, ({ individu_id, jumlah }) => (individu_id ? 0 : (jumlah ?? 1)))
  for (const tale of tales)
    for (const { nama, isDead, isSealed, family } of listInsured(tale)) {
      const { story } = tale
      // a report on a sealed mover would help to find her
      const hasMoved = !isSealed && regencyOf(family) !== HOME
      // a move waits for her open cases, and nobody answers a complaint here
      const hasGone = isDead || (hasMoved && tale.complaints.length === 0)
      const isWork = work.some(({ individu_id }) => story.records.get(individu_id ?? '') === nama)
      const isUnnamed = hasGone && !isWork && !files.includes(nama)
      if (isUnnamed) room -= 1
      if (isUnnamed && room < 0)
        noteFault(
          story,
          `${nama} has ${isDead ? 'died' : 'moved'}: BPJS is not told, and it is nobody’s task`,
        )
      if (story.changedIn === '' && files.includes(nama))
        noteFault(story, `a file for BPJS names ${nama} without a cause`)
    }
}

async function readBpjsFiles(office: Office): Promise<string> {
  const files = await office.query<Record<'berkas_id' | 'kode_kabkota', string>>(
    `select berkas_id, kode_kabkota from bpjs_berkas where arah = 'kirim'`,
  )
  let text = ''
  for (const { berkas_id, kode_kabkota } of files) {
    const reader = office.hasMinistry ? 'ratna' : officersOf(kode_kabkota).head
    text += await office.get(reader, `/petugas/peserta/${berkas_id}.csv`)
  }
  return text
}

async function readInsuranceWork({ regency }: Office): Promise<Matter[]> {
  const matters: Matter[] = []
  for (const { verifier, head } of REGENCIES.map(officersOf))
    for (const nama of [verifier, head])
      matters.push(...(await act(regency, signIn(nama), (own) => readMatters(own, DECLARED))))
  return matters.filter(({ name, href, due }) => due !== null && ABOUT_INSURANCE.test(`${name} ${href}`))
}
