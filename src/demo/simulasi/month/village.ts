import { readFile } from 'node:fs/promises'
import { basename } from 'node:path'
import { forEachCase, type Officer, type Said } from './client.ts'
import { spreadFates } from './fate.ts'
import { fateOf, type Stage } from './stage.ts'

/** The villages upload their files. */
export async function sendFiles({ team, files }: Pick<Stage, 'team' | 'files'>): Promise<void> {
  for (const path of files) await team.operator.importFile(basename(path), await readFile(path))
}

/** The villages put the proposals on their first lists; some are incomplete, and one maker withdraws. */
export async function makeFirstLists(stage: Stage): Promise<void> {
  const { operator } = stage.team
  const cases = await operator.list('usulan', 'diajukan')
  for (const [id, fate] of spreadFates(cases.map(({ perkara_id }) => perkara_id))) stage.fates.set(id, fate)
  await operator.takeAll('usulan', 'listUsulan', cases)
  for (const { perkara_id } of cases) {
    const fate = fateOf(stage, perkara_id)
    if (fate === 'withdrawn') await operator.take(perkara_id, 'withdrawUsulan')
    if (fate !== 'incomplete' && fate !== 'completed') continue
    await askMore(operator, perkara_id)
    if (fate === 'completed') await complete(operator, perkara_id)
  }
}

/** Something is missing in a proposal that is on a village's first list. */
export async function askMore(operator: Officer, perkara_id: string): Promise<void> {
  const kata = 'Mohon tulis nama ibu kandung dan alamat tempat Anda biasa ditemui.'
  await operator.take(perkara_id, 'requestCompletion', { kata })
}

async function complete(operator: Officer, perkara_id: string): Promise<void> {
  const jawaban = 'Ditemui di warung Bu Imas, pagi hari.'
  await operator.take(perkara_id, 'completeUsulan', { ke: 'daftar_awal', jawaban })
}

/** People have told the village office what was missing. */
export async function completeAll({ team: { operator } }: Stage): Promise<void> {
  for (const { perkara_id } of await operator.list('usulan', 'perlu_dilengkapi'))
    await complete(operator, perkara_id)
}

/**
 * A meeting in each village with women, disabled people and old people, or with the reason why they are missing. So
 * many villages hold none yet.
 */
export async function holdMeetings(stage: Stage, without = 0): Promise<void> {
  const cases = await stage.team.operator.list('usulan', 'daftar_awal')
  const byVillage = [...Map.groupBy(cases, ({ kode_desa }) => kode_desa)].slice(without)
  const decisions: Said[] = []
  await forEachCase([...byVillage.entries()], async ([at, [kode_desa, own]]) => {
    const musyawarah_id = await meet(stage, kode_desa, at + 1)
    for (const { perkara_id } of own) {
      const result = fateOf(stage, perkara_id) === 'not_agreed' ? NOT_AGREED : { ke: 'daftar_akhir' }
      decisions.push({ perkara_id, musyawarah_id, ...result })
    }
  })
  await stage.team.operator.takeEach('decideMusyawarah', decisions)
}

const NOT_AGREED = {
  ke: 'tidak_disepakati',
  alasan: 'mampu',
  kata: 'Musyawarah menilai keluarga ini punya penghasilan tetap. Anda boleh mengajukan keberatan.',
}

/** A meeting that waits for the camat, left for the visitors of the demo. */
export async function meetWithoutQuorum(stage: Stage): Promise<void> {
  const kode_desa = stage.residents[0]?.kode_desa
  if (kode_desa) await recordMeeting(stage, kode_desa, 100, false)
}

/** Returns the id of the meeting. */
async function meet(stage: Stage, kode_desa: string, number: number): Promise<string> {
  const { team } = stage
  // one meeting in ten has no quorum: its list continues only with the permission of the camat, who gives a reason
  const isFull = number % 10 !== 0
  const { musyawarah_id } = await recordMeeting(stage, kode_desa, number, isFull)
  if (!isFull) {
    const keterangan = 'Jalan desa terputus banjir; musyawarah susulan diadakan bulan depan.'
    await team.camat.act('musyawarah', 'allowMusyawarah', musyawarah_id, { musyawarah_id, keterangan })
  }
  return musyawarah_id
}

function recordMeeting({ team, hari: tanggal }: Stage, kode_desa: string, number: number, isFull: boolean) {
  const nomor = `140/${number}/${tanggal}`
  return team.operator.act<{ musyawarah_id: string }>(
    'musyawarah',
    'recordMusyawarah',
    `${kode_desa} ${nomor}`,
    {
      kode_desa,
      dasar: 'berita_acara',
      nomor,
      tanggal,
      hadir_perempuan: isFull ? 11 : 4,
      hadir_laki_laki: 19,
      kehadiran: attendance(isFull),
    },
  )
}

/** The groups at a meeting; without `isFull` two of them are missing. */
export function attendance(isFull: boolean) {
  const absent = 'diundang dengan surat; tidak ada angkutan'
  return [
    { kelompok: 'perempuan', hadir: true, keterangan: 'PKK dan kader posyandu' },
    { kelompok: 'disabilitas', hadir: isFull, keterangan: isFull ? 'dua warga dan pendampingnya' : absent },
    { kelompok: 'lansia', hadir: true, keterangan: 'karang werda' },
    { kelompok: 'ormas', hadir: isFull, keterangan: isFull ? 'karang taruna' : absent },
  ]
}
